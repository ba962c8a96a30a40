import { expect, test } from 'vitest';
import { calibrateWork, parseTypedCommand } from '../../../tools/bench/manual-test.ts';

const PADS = ['p1', 'p2'];
const WAIT = { do: 'wait', pad: 'p2', ahead: 1 };

test('next lets a robot that can make way line up, and wait does not', () => {
  const typed = (name: string) => parseTypedCommand([name, 'p2'], PADS, { roostWay: 'unmade' });
  expect(typed('next')).toEqual({ ...WAIT, makeWay: 'p2', next: true });
  expect(typed('wait')).toEqual({ ...WAIT, makeWay: 'p2' });
});

test('next is a plain wait for a robot that cannot make way', () => {
  expect(parseTypedCommand(['next', 'p2'], PADS, {})).toEqual(WAIT);
});

test('next rejects an unknown pad', () => {
  expect(parseTypedCommand(['next', 'p3'], PADS, {})).toBe('usage: next [p1|p2]');
});

test.each([
  ['suggests the reported voltage', { place: 'away', roostVolts: 7.9 }, 0, /working_volts=7\.9 /],
  ['needs a program that reports a voltage', { place: 'away' }, 2, /roostVolts/],
  ['starts no work on a pad', { place: 'docked', roostVolts: 8.3 }, 2, /type leave/],
] as const)('calibrate work %s', async (_, state, code, text) => {
  const [sent, said]: [object[], string[]] = [[], []];
  const trial = {
    state,
    dockState: state.place,
    send: (order: object) => void sent.push(order),
    until: async (isSo: () => boolean) => isSo(),
  };
  const waiting = { say: (line: string) => void said.push(line), isCanceled: () => false };
  expect(await calibrateWork(trial, waiting)).toBe(code);
  expect(said.at(-1)).toMatch(text);
  expect(sent).toEqual(code === 0 ? [{ do: 'work' }] : []);
});
