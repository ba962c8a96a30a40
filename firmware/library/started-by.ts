/**
 * Prepares the standard streams of a program that Roost has started. bin/index.ts includes this file,
 * which therefore imports nothing.
 */

/** The setting in the swarm file that has started this process, and that restarts it. */
export type StartedBy = 'program' | 'run' | null;

/** Must run before the program's own modules, which may print or open a REPL while they load. */
export function claimStandardStreams(): StartedBy {
  const { env } = process;
  // The script that starts `run` on a board may be older than this release.
  const startedBy = env.ROOST_STARTED_BY ?? (env.ROOST_RELEASE && env.ROOST_CONFIG ? 'run' : null);
  if (startedBy !== 'program' && startedBy !== 'run') return null;
  // The program's own children and threads are not the robot.
  delete env.ROOST_STARTED_BY;
  // johnny-five's REPL would evaluate Roost's commands, or exit at the end of an empty input.
  const { PassThrough } = process.getBuiltinModule('node:stream');
  Object.defineProperty(process, 'stdin', { value: new PassThrough(), configurable: true });
  if (startedBy === 'program') process.stdout.write = process.stderr.write.bind(process.stderr);
  return startedBy;
}

/** Writes to the real stdout, which only Roost reads. */
export function writeToRoost(text: string): void {
  Object.getPrototypeOf(process.stdout).write.call(process.stdout, text);
}
