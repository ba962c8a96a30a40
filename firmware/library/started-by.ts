/**
 * Prepares the standard streams of a program that Roost has started. bin/index.ts includes this file,
 * which therefore imports nothing.
 */

/**
 * Returns whether Roost has started this process. Must run before the program's own modules, which
 * may print or open a REPL while they load.
 */
export function claimStandardStreams(): boolean {
  const { env } = process;
  if (env.ROOST_STARTED_BY !== 'program') return false;
  // The program's own children and threads are not the robot.
  delete env.ROOST_STARTED_BY;
  // johnny-five's REPL would evaluate Roost's commands, or exit at the end of an empty input.
  const { PassThrough } = process.getBuiltinModule('node:stream');
  Object.defineProperty(process, 'stdin', { value: new PassThrough(), configurable: true });
  process.stdout.write = process.stderr.write.bind(process.stderr);
  return true;
}

/** Writes to the real stdout, which only Roost reads. */
export function writeToRoost(text: string): void {
  Object.getPrototypeOf(process.stdout).write.call(process.stdout, text);
}
