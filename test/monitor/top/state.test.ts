/** The keys of `roost top`. */
import { describe, expect, test } from 'vitest';
import {
  applyKey,
  INITIAL_STATE,
  type KeyContext,
  type TopState,
} from '../../../monitor/top/state.ts';

const context: KeyContext = { zones: ['east', 'west'], robots: 30, page: 10 };

/** Letters are typed; words between angle brackets are named keys. */
function after(keys: string, look: TopState = INITIAL_STATE): TopState | null {
  let now: TopState | null = look;
  for (const [, name, letter] of keys.matchAll(/<(\w+)>|(.)/gs)) {
    if (now === null) break;
    now = applyKey(now, name ? { name } : { name: letter, text: letter }, context);
  }
  return now;
}

describe('keys', () => {
  test('q quits, and Ctrl-C quits even during text input', () => {
    expect(after('q')).toBeNull();
    expect(
      applyKey({ ...INITIAL_STATE, typing: true }, { name: 'c', ctrl: true }, context),
    ).toBeNull();
  });

  test('scrolling stays within the list of robots', () => {
    expect(after('<up>')?.scroll).toBe(0);
    expect(after('<down><down><pagedown>')?.scroll).toBe(12);
    expect(after('<end>')?.scroll).toBe(20);
    expect(after('<end><pagedown>')?.scroll).toBe(20);
    expect(after('<end><home>')?.scroll).toBe(0);
  });

  test('s and z cycle through their options', () => {
    expect(['s', 'ss', 'sss', 'ssss'].map((keys) => after(keys)?.sort)).toEqual([
      'name',
      'battery',
      'phase',
      'queue',
    ]);
    expect(['z', 'zz', 'zzz'].map((keys) => after(keys)?.zone)).toEqual(['east', 'west', null]);
  });

  test('a search accepts shortcut letters, but no control characters', () => {
    expect(after('/q1s')).toMatchObject({ search: 'q1s', typing: true });
    expect(after('/q1s<backspace><return>')).toMatchObject({ search: 'q1', typing: false });
    expect(after('/q1<escape>')).toMatchObject({ search: '', typing: false });
    expect(applyKey({ ...INITIAL_STATE, typing: true }, { text: '\x1b[2J' }, context)?.search).toBe(
      '[2J',
    );
    expect(after(`/${'x'.repeat(100)}`)?.search).toHaveLength(40);
  });

  test('any key closes the help', () => {
    expect(after('?')?.help).toBe(true);
    expect(after('?s')).toEqual(INITIAL_STATE);
  });
});
