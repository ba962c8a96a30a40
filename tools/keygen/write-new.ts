/** Writes a secret to a new file, and refuses to overwrite an existing one. */

import { writeNewSecret } from '../../firmware/config/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';

/** `hint` tells the user what else to do if the file exists. */
export function writeNew(path: string, text: string, hint: string): void {
  try {
    writeNewSecret(path, text);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw new ExitError(`${path} already exists; specify another file, or ${hint}`, EXIT.usage, {
      cause: error,
    });
  }
}
