import { expect, test } from 'vitest';
import { oneLine } from '../../../monitor/notify/notification.ts';

const FARMER = '👩🏽\u200d🌾';
const SCOTLAND = '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}';

test.each([FARMER, '🏳\ufe0f\u200d🌈', '👨\u200d👩\u200d👧', SCOTLAND, '🇳🇴', 'क्\u200dष'])(
  'a notification keeps %s whole, also where it is shortened',
  (character) => {
    expect(oneLine(`Rover ${character}`)).toBe(`Rover ${character}`);
    for (let padding = 0; padding < 30; padding += 1) {
      const start = ' '.repeat(padding);
      expect(oneLine(start + character.repeat(99)).replaceAll(character, '')).toBe(`${start}…`);
    }
  },
);

test('invisible characters that shape nothing are dropped or escaped', () => {
  expect(oneLine('r\u200d1 🌾\u200d\u202e \u{e0067}')).toBe('r1 🌾\\u{202e} \\u{e0067}');
});
