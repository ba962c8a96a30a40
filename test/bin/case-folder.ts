/** Commands that are typed in an empty folder, which is new for each test. */

import { mkdtempSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { roostHere } from './roost-here.ts';
import type { Outcome } from './run-roost.ts';

/** Call it where tests are described. */
export function caseFolder() {
  const scratch = scratchFolder();
  let cwd: string;
  beforeEach(() => {
    cwd = mkdtempSync(join(scratch, 'case'));
  });
  const at = (...path: string[]): string => join(cwd, ...path);
  return {
    at,
    here: (...args: string[]): Promise<Outcome> => roostHere(args, { cwd }),
    textOf: (name: string): string => readFileSync(at(name), 'utf8'),
    modeOf: (name: string): number => statSync(at(name)).mode & 0o777,
  };
}

/** As a terminal shows it. */
export const shown = ({ code, stdout, stderr }: Outcome): string =>
  `\n${stdout}${stderr}exit ${code}\n`;
