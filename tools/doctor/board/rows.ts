/** Runs all checks of the local board. Checks that the machine has no data for are omitted. */

import { execFileSync } from 'node:child_process';
import type { Row } from '../row.ts';
import { diskRow, rootRow } from './disk.ts';
import type { QueryProgram } from './files.ts';
import { releaseRow, runningRow } from './installed.ts';
import { modelRow } from './model.ts';
import { gpioRow, i2cRow } from './pins.ts';
import { powerRow } from './power.ts';
import { temperatureRow } from './temperature.ts';
import { timeRow } from './time.ts';

interface BoardCheckContext {
  /** `/`, or another folder in tests. */
  readonly root: string;
  readonly ask: QueryProgram;
  readonly nowMs: number;
  /** The absolute path of the state folder, or of its nearest existing ancestor. */
  readonly state: string;
  /** True if this machine's member uses the GPIO pins. */
  readonly needsGpio: boolean;
}

export function boardRows({ root, ask, nowMs, state, needsGpio }: BoardCheckContext): Row[] {
  const rows = [
    modelRow(root),
    releaseRow(root),
    runningRow(root),
    powerRow(root, ask),
    temperatureRow(root),
    timeRow(nowMs, ask),
    diskRow(root, state),
    rootRow(root, state),
    gpioRow(root, needsGpio),
    i2cRow(root),
  ];
  return rows.filter((row) => row !== null);
}

const PROGRAM_TIMEOUT_MS = 2000;

export const queryProgram: QueryProgram = (program, args) => {
  try {
    const stdio = ['ignore', 'pipe', 'ignore'] as const;
    return execFileSync(program, args, {
      encoding: 'utf8',
      timeout: PROGRAM_TIMEOUT_MS,
      stdio: [...stdio],
    });
  } catch {
    return null; // not installed, or not permitted
  }
};
