/** Importing this makes each flush of the process take as much longer as one on an SD card might. */

import { open } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const FLUSH_MS = 10;

const file = await open(import.meta.filename);
const files = Object.getPrototypeOf(file) as typeof file;
await file.close();
const { sync } = files;
files.sync = async function (this: typeof file): Promise<void> {
  await sync.call(this);
  await sleep(FLUSH_MS);
};
