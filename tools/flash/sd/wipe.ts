/**
 * How a secret is taken from a card: overwritten, written through, removed.
 *
 * On flash memory the controller writes the new content elsewhere, so what was there may still be read from the chip itself by
 * whoever takes the card apart. What it does keep out is everybody who puts the card into a computer.
 */

import { closeSync, fsyncSync, openSync, rmSync, statSync, writeSync } from 'node:fs';

/** For a shell: `wipe FILE`. A file that isn't there is no error. */
export const WIPE = `# On flash memory the old content may stay in the chip, but no computer can read it any more.
wipe() {
  [ -f "$1" ] || return 0
  wipe_blocks=$(($(stat -c %s "$1") / 4096 + 1))
  dd if=/dev/zero of="$1" bs=4096 count="$wipe_blocks" conv=notrunc,fsync 2>/dev/null || true
  rm -f "$1"
  sync -f "$(dirname "$1")" || sync
}
`;

/** Does nothing where there is no such file. Throws the system's error. */
export function wipeFile(path: string): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size;
  if (size === undefined) return;
  const file = openSync(path, 'r+');
  try {
    writeSync(file, Buffer.alloc(size));
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  rmSync(path);
}
