/** Loads Arduino firmware as Intel HEX text, by name or by path. */

import { readFileSync } from 'node:fs';
import { FIRMWARES, firmwareHex } from '../../../emulators/board/index.ts';
import { cleanText, type TextFault } from '../../../firmware/config/index.ts';
import { flashOf } from '../../../hardware/board/intel-hex.ts';

/** `name` is `roost`, `standard` or a file. Throws an error that can be shown to the user. */
export function firmwareText(name: string): string {
  const known = FIRMWARES.find((firmware) => firmware === name);
  return known === undefined
    ? hexFile(name, `use ${FIRMWARES.join(', ')} or the path of a HEX file`)
    : firmwareHex(known);
}

/** Reads and validates an Intel HEX file for an Uno. `hint` is appended to a read error. */
export function hexFile(path: string, hint: string): string {
  let text: string | TextFault;
  try {
    text = cleanText(readFileSync(path));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why = code === 'ENOENT' ? 'file not found' : `cannot read the file (${code})`;
    throw new Error(`firmware ${path}: ${why}; ${hint}`);
  }
  if (typeof text !== 'string') throw new Error(`firmware ${path}: ${text.what}; ${hint}`);
  try {
    flashOf(text);
  } catch (error) {
    throw new Error(`firmware ${path}: ${(error as Error).message}`);
  }
  return text;
}
