/** Firmware files: what is read of them, and what is wrong with those that are none. */

import { expect, it } from 'vitest';
import { flashOf } from '../../../hardware/board/intel-hex.ts';
import { firmwareHex } from '../../../sim/emulators/board/mcu/firmware.ts';
import { hexOf } from '../arduino/hex-of.ts';

const END = ':00000001FF';

it('puts bytes at their addresses, and leaves the rest erased', () => {
  const flash = flashOf(`:0400100001020304E2\r\n:020000040000FA\n${END}\n`);
  expect([...flash.subarray(14, 22)]).toEqual([0xff, 0xff, 1, 2, 3, 4, 0xff, 0xff]);
});

it('reads what hexOf has written', () => {
  const flash = flashOf(firmwareHex('roost'));
  expect(flashOf(hexOf(flash))).toEqual(flash);
});

it.each([
  '',
  ':0400100001020304E2',
  `:0400100001020305E2\n${END}`,
  `\n:04001000010203E6\n${END}`,
  `hello\n${END}`,
  `:020000041000EA\n${END}`,
  `:01800000007F\n${END}`,
  `:0000000BF5\n${END}`,
])('refuses %j', (text) => {
  expect(() => flashOf(text)).toThrowErrorMatchingSnapshot();
});
