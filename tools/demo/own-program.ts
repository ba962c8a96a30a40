/** Starts the user's program once, before a demo depends on it. */

import { clockTimer, monotonicClock, quoted } from '../../firmware/index.ts';
import { libraryScript } from '../../hardware/program/node-runtime.ts';
import { ProgramHarness, ProgramLost, START_MS } from '../bench/trial/harness.ts';
import { EXIT, ExitError } from '../cli/errors.ts';

/** Paths in the command are relative to the user's directory, not the demo's folder. */
export function shellProgram(command: string, variables: readonly string[] = []): string[] {
  const exports = variables.map((assignment) => `export ${assignment}`);
  const line = [`cd ${quoted(process.cwd())}`, ...exports, `exec ${command}`].join(' && ');
  // The shell takes the last word as its own name. There, the member finds a script that needs the library.
  return ['sh', '-c', line, libraryScript([command], process.cwd()) ?? 'sh'];
}

/**
 * Returns how long the program's robot takes to leave a pad, on which the leases depend, or else
 * `leaveMs`. Throws an ExitError if the program does not answer.
 */
export async function tryProgram(
  command: string,
  program: readonly string[],
  leaveMs: number,
): Promise<number> {
  const clock = monotonicClock();
  const notices: string[] = [];
  const trial = new ProgramHarness({
    // The user has not typed the shell's part of the command.
    connection: { kind: 'program', program, folder: process.cwd(), name: 'it' },
    ports: { clock, makeTimer: (fire) => clockTimer(clock, fire) },
    leaveMs,
    onNotice: (text) => void notices.push(text),
    onStderr: () => {},
  });
  await trial.open();
  try {
    if (await trial.until(() => trial.dockState !== null, START_MS))
      return Math.ceil(trial.leaveMs);
    notices.push(
      'it did not report the position of its robot: reply to {"do":"report"} with {"place":"away"}',
    );
  } catch (error) {
    if (!(error instanceof ProgramLost)) throw error;
    notices.push(error.message);
  } finally {
    await trial.close();
  }
  throw new ExitError(unusableProgramText(command, notices), EXIT.unreachable);
}

export function unusableProgramText(command: string, notices: readonly string[]): string {
  return `cannot use the robot program "${command}": ${notices.join('; ')}`;
}
