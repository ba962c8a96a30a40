/**
 * Wipes a secret from an SD card: overwrite, sync, remove.
 *
 * The flash controller writes the new content to other cells, so the old data may still be
 * recoverable from the bare chip. Wiping does protect against reading the card in a computer.
 */

import { closeSync, fsyncSync, openSync, rmSync, statSync, writeSync } from 'node:fs';

/** The shell function `wipe FILE`. A missing file is not an error. */
export const WIPE = `# Overwrites and removes a file. Old data may remain in the flash chip, but a card reader cannot access it.
wipe() {
  [ -f "$1" ] || return 0
  wipe_blocks=$(($(stat -c %s "$1") / 4096 + 1))
  dd if=/dev/zero of="$1" bs=4096 count="$wipe_blocks" conv=notrunc,fsync 2>/dev/null || true
  rm -f "$1"
  sync -f "$(dirname "$1")" || sync
}
`;

/** Does nothing if the file is missing. Throws the system error. */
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
