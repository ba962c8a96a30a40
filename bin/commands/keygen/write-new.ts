/** A secret in a file of its own: never over one that is there. */

import { writeNewSecret } from '../../../firmware/config/key.ts';
import { EXIT, ExitError } from '../../errors.ts';

/** `mend`: what else can be done about a file that is there. */
export function writeNew(path: string, text: string, mend: string): void {
  try {
    writeNewSecret(path, text);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw new ExitError(
      `${path}: there is a file of that name; name another, or ${mend}`,
      EXIT.usage,
      { cause: error },
    );
  }
}
