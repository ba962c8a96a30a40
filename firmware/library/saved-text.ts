/** A small file that outlasts a restart of the program, but may be lost. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorMessage } from '../../src/common/format.ts';
import { systemDisk } from '../store/disk.ts';
import { replaceFile } from '../store/replace-file.ts';

export interface SavedText {
  /** As it was at the start. */
  readonly text: string;
  save(text: string): void;
}

/** A damaged file counts as zero. */
export function countIn({ text }: SavedText): number {
  return /^\d{1,6}$/.test(text) ? Number(text) : 0;
}

/** A failed disk or a damaged file must not keep a robot from charging. */
export async function openSavedText(
  folder: string | null,
  file: string,
  warn: (text: string) => void,
): Promise<SavedText> {
  if (folder === null) return { text: '', save() {} };
  const path = join(folder, file);
  let latest = await readFile(path, 'utf8').catch(() => '');
  let saved = Promise.resolve();
  return {
    text: latest,
    save(text) {
      if (text === latest) return;
      latest = text;
      saved = saved
        .then(() => replaceFile(folder, file, Buffer.from(text), systemDisk))
        .catch((error) => warn(`cannot save ${path}: ${errorMessage(error)}; check ROOST_DATA`));
    },
  };
}
