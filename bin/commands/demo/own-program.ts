/** A program of the user's own among the virtual robots of a demo. */

import { clockAlarm } from '../../../firmware/platform/alarm.ts';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { ProgramLost, START_MS, Trial } from '../../../tools/bench/trial/trial.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { quoted } from '../../terminal/shell.ts';

/** Of a program that does not say how long its robot takes to leave a pad. */
const USUAL_LEAVE_MS = 900;

export interface OwnProgram {
  /** As it is written in the swarm file. */
  readonly board: string;
  readonly leaveMs: number;
}

/**
 * What stands in the demo's swarm file for it, a command line. It is started once before, since leases follow from how long its robot takes
 * to leave a pad. Throws ExitError when it does not answer.
 */
export async function programBoard(command: string): Promise<OwnProgram> {
  // Paths in the command line count from where it was typed, and not from the folder of the demo.
  const program = ['sh', '-c', `cd ${quoted(process.cwd())} && exec ${command}`];
  const clock = monotonicClock();
  const notices: string[] = [];
  const trial = new Trial({
    connection: { kind: 'program', program, folder: process.cwd() },
    ports: { clock, makeAlarm: (ring) => clockAlarm(clock, ring) },
    leaveMs: USUAL_LEAVE_MS,
    onNotice: (text) => void notices.push(text),
    onStderr: () => {},
  });
  await trial.open();
  try {
    if (await trial.until(() => trial.place !== null, START_MS)) {
      const leaveMs = Math.ceil(trial.leaveMs);
      return { board: `{ program: ${JSON.stringify(program)}, leaveMs: ${leaveMs} }`, leaveMs };
    }
    notices.push(
      'it does not say where its robot is: answer {"do":"report"} with {"place":"away"}',
    );
  } catch (error) {
    if (!(error instanceof ProgramLost)) throw error;
    notices.push(error.message);
  } finally {
    await trial.close();
  }
  throw new ExitError(`${command} cannot take part: ${notices.join('; ')}`, EXIT.unreachable);
}
