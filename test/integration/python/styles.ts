/** The programs in styles/, each written in a way that is common among robot owners. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = join(import.meta.dirname, 'styles');

export const STYLES = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.py') && file !== 'rig.py')
  .map((file) => ({
    name: file.slice(0, -3).replace('_', ' '),
    program: ['python3', '-B', join(FOLDER, file)],
  }));

/** What the wheels of a robot have done, with times of CLOCK_MONOTONIC. */
export function readJournal(folder: string, id: string): { motion: string; atMs: number }[] {
  const path = join(folder, `${id}.journal`);
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
  return lines
    .map((line) => line.split(' '))
    .map(([motion, atMs]) => ({ motion: motion!, atMs: Number(atMs) }));
}
