/** Keeps a swarm's secrets out of version control. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const GITIGNORE_HEADER =
  '# Roost: keys and passwords are secret, and state is specific to one machine.';
const GITIGNORE_LINES = ['*.key', '*.master', '*.password', '*.passwd', 'state/', 'mosquitto.db'];

/**
 * Adds missing lines to the folder's .gitignore. Returns its path, or null if none were missing.
 */
export function ignoreSecrets(folder: string, more: readonly string[]): string | null {
  const path = join(folder, '.gitignore');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const known = present.split(/\r?\n/).map((line) => line.trim());
  const missing = [...GITIGNORE_LINES, ...more].filter((line) => !known.includes(line));
  if (missing.length === 0) return null;
  const gap = present === '' ? '' : present.endsWith('\n') ? '\n' : '\n\n';
  writeFileSync(path, `${gap}${[GITIGNORE_HEADER, ...missing].join('\n')}\n`, { flag: 'a' });
  return path;
}
