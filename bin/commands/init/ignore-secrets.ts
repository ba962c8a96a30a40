/** What git must not take in of the folder of a swarm. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const HEAD =
  '# Of Roost: whoever has a key or a password can speak as a member, and state is that of one machine.';
const LINES = ['*.key', '*.master', '*.password', '*.passwd', 'state/', 'mosquitto.db'];

/** Adds what is missing to the .gitignore of the folder. Returns its path, or null when nothing was. */
export function ignoreSecrets(folder: string): string | null {
  const path = join(folder, '.gitignore');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const known = present.split(/\r?\n/).map((line) => line.trim());
  const missing = LINES.filter((line) => !known.includes(line));
  if (missing.length === 0) return null;
  const gap = present === '' ? '' : present.endsWith('\n') ? '\n' : '\n\n';
  writeFileSync(path, `${gap}${[HEAD, ...missing].join('\n')}\n`, { flag: 'a' });
  return path;
}
