/** Reads releases with a separate temporary directory, which shows what is left behind. */

import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, vi } from 'vitest';
import { readRelease } from '../../../tools/release/read-release.ts';

/** Returns a function that lists the unpacked releases. Call it where tests are described. */
export function watchUnpacking(scratch: string): () => string[] {
  const folder = join(scratch, 'tmp');
  mkdirSync(folder);
  beforeAll(() => void vi.stubEnv('TMPDIR', folder));
  afterAll(() => void vi.unstubAllEnvs());
  return () => readdirSync(folder).filter((name) => name.startsWith('roost-release-'));
}

export async function refusal(path: string): Promise<string> {
  try {
    await using _release = await readRelease(path);
    return 'was taken';
  } catch (error) {
    const { name, message } = error as Error;
    return `${name}: ${message}`;
  }
}
