/**
 * Parses Intel HEX firmware images: checksummed records of addresses and bytes, up to an
 * end-of-file record.
 */

/** The flash size of an ATmega328P. */
export const FLASH_BYTES = 32_768;

const DATA = 0;
const END = 1;
/** Record types for extended addresses (beyond 64 KB) and start addresses. */
const ADDRESSES = [2, 3, 4, 5];

/** The flash contents after programming. Bytes that the file omits read as 0xFF. */
export function flashOf(hex: string): Uint8Array {
  const flash = new Uint8Array(FLASH_BYTES).fill(0xff);
  let line = 0;
  for (const text of hex.split(/\r?\n/)) {
    line += 1;
    if (text.trim() === '') continue;
    const bytes = recordOf(text.trim(), line);
    const count = bytes[0]!;
    const at = (bytes[1]! << 8) | bytes[2]!;
    const kind = bytes[3]!;
    if (kind === END) return flash;
    if (ADDRESSES.includes(kind)) {
      if (bytes.subarray(4, 4 + count).some((byte) => byte !== 0) && kind !== 3 && kind !== 5) {
        throw new Error(
          `line ${line} has an address above 64 KB, so this firmware is not for an Arduino Uno`,
        );
      }
      continue;
    }
    if (kind !== DATA)
      throw new Error(`line ${line} has the unknown Intel HEX record type ${kind}`);
    if (at + count > FLASH_BYTES) {
      throw new Error(
        `line ${line} has data at address ${at} that does not fit in an Arduino Uno's 32 KB of flash`,
      );
    }
    flash.set(bytes.subarray(4, 4 + count), at);
  }
  throw new Error('the file is truncated: the end-of-file record (:00000001FF) is missing');
}

/** The bytes of one record: count, address, type, data and checksum. */
function recordOf(text: string, line: number): Uint8Array {
  if (!/^:(?:[0-9a-f]{2}){5,}$/i.test(text)) {
    throw new Error(`line ${line} is not valid Intel HEX: ${text.slice(0, 20)}`);
  }
  const bytes = Uint8Array.from(text.slice(1).match(/../g)!, (pair) => Number.parseInt(pair, 16));
  if (bytes.length !== bytes[0]! + 5) {
    throw new Error(`the length of line ${line} does not match its byte count`);
  }
  if ((bytes.reduce((sum, byte) => sum + byte, 0) & 0xff) !== 0) {
    throw new Error(`line ${line} has an invalid checksum`);
  }
  return bytes;
}
