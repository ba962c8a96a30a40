/** A firmware in the pages in which a boot loader takes it. */

import { FLASH_BYTES, flashOf } from '../../../hardware/board/intel-hex.ts';

/** Of an ATmega328P. */
export const PAGE_BYTES = 128;

/** The whole pages of a firmware from address 0 on: what no line of the file says is 0xFF, as after erasing. */
export type Image = Uint8Array;

/** Of the text of an Intel HEX file. Throws what is wrong with it in plain words. */
export function imageOf(hex: string): Image {
  const flash = flashOf(hex);
  const used = flash.findLastIndex((byte) => byte !== 0xff) + 1;
  if (used === 0) throw new Error('the firmware is empty');
  return flash.subarray(0, Math.min(FLASH_BYTES, Math.ceil(used / PAGE_BYTES) * PAGE_BYTES));
}
