/** A firmware image, padded to whole flash pages for the boot loader. */

import { FLASH_BYTES, flashOf } from '../../../hardware/board/intel-hex.ts';

/** Flash page size of an ATmega328P. */
export const PAGE_BYTES = 128;

/** Whole pages from address 0. Bytes that the HEX file omits are 0xFF, as in erased flash. */
export type Image = Uint8Array;

/** Parses an Intel HEX file. Throws a user-readable error if it is invalid. */
export function imageOf(hex: string): Image {
  const flash = flashOf(hex);
  const used = flash.findLastIndex((byte) => byte !== 0xff) + 1;
  if (used === 0) throw new Error('the firmware is empty');
  return flash.subarray(0, Math.min(FLASH_BYTES, Math.ceil(used / PAGE_BYTES) * PAGE_BYTES));
}
