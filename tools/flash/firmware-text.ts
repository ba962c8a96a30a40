/** Loads Arduino firmware as Intel HEX text, by name or by path. */

import { PLAIN, readBytes, textOf } from '../../firmware/config/index.ts';
import { flashOf } from '../../hardware/board/intel-hex.ts';
import { FIRMWARES, firmwareHex } from '../../sim/emulators/board/index.ts';

/** The flash of a Mega needs 720 KB. */
const MAX_HEX_BYTES = 1024 * 1024;

/** `name` is `roost`, `standard` or a file. Throws an error that can be shown to the user. */
export function firmwareText(name: string): string {
  const known = FIRMWARES.find((firmware) => firmware === name);
  return known === undefined
    ? hexFile(name, `use ${FIRMWARES.join(', ')} or the path of a HEX file`)
    : firmwareHex(known);
}

/** Reads and validates an Intel HEX file for an Uno. `hint` is appended to a read error. */
export function hexFile(path: string, hint: string): string {
  const hints = { what: PLAIN, missing: hint, folder: hint };
  const text = textOf(
    readBytes(path, MAX_HEX_BYTES, hints, `firmware ${path}`).bytes,
    `firmware ${path}`,
  );
  try {
    flashOf(text);
  } catch (error) {
    throw new Error(`firmware ${path}: ${(error as Error).message}`);
  }
  return text;
}
