/** Starts a user's program below the member in priority, with the environment that it needs. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import {
  accessSync,
  constants,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import type { ProgramConnection } from './link.ts';
import { runtimeEnvironment, usesLibrary } from './node-runtime.ts';

type Command = ProgramConnection & { kind: 'program' };

const OOM_SCORE = '/proc/self/oom_score_adj';
const KILLED_FIRST = '1000';
const PYTHON_MODULE_FOLDER = join(import.meta.dirname, '../../python/src');

export function launch(command: Command): ChildProcessWithoutNullStreams {
  const [file, ...args] = command.program;
  const options = { cwd: command.folder, env: environment(command), detached: true };
  const child = withOomScore(KILLED_FIRST, () => spawn(file!, args, options));
  const { pid } = child;
  if (pid !== undefined) succeeds(() => setPriority(pid, Math.max(getPriority(), 0) + 1));
  return child;
}

/** The program inherits the score. Setting it afterward would miss the children that it starts at once. */
function withOomScore<T>(score: string, start: () => T): T {
  let own = '';
  const isRaised = succeeds(() => {
    own = readFileSync(OOM_SCORE, 'utf8');
    writeFileSync(OOM_SCORE, score);
  });
  try {
    return start();
  } finally {
    if (isRaised) succeeds(() => writeFileSync(OOM_SCORE, own));
  }
}

/** Omits Roost's secrets and systemd variables, and supplies the Python module or the library. */
export function environment(command: Command): NodeJS.ProcessEnv {
  const { folder, hiddenVariables = [], id, dataFolder, mirrorFolder } = command;
  const own = /^(?:ROOST_|NOTIFY_SOCKET$|WATCHDOG_)/;
  const inherited = { ...process.env, ...command.variables };
  const others = Object.entries(inherited).filter(
    ([name]) => !own.test(name) && !hiddenVariables.includes(name),
  );
  // lgpio, which gpiozero and RPi.GPIO use, changes to the directory LG_WD and creates a pipe there.
  const isMirrored =
    mirrorFolder !== undefined &&
    !succeeds(() => accessSync(folder, constants.W_OK)) &&
    succeeds(() => mirror(folder, mirrorFolder));
  return {
    PYTHONUNBUFFERED: '1',
    ...(isMirrored && { LG_WD: mirrorFolder }),
    ...Object.fromEntries(others),
    // Last, so that the user's own modules take precedence.
    PYTHONPATH: [inherited.PYTHONPATH, PYTHON_MODULE_FOLDER].filter(Boolean).join(delimiter),
    ...(usesLibrary(command) && runtimeEnvironment()),
    ...(id && { ROOST_ID: id }),
    ...(dataFolder && { ROOST_DATA: dataFolder }),
  };
}

/** Links each entry of `from` into `to`, so relative paths work there. The program's own files stay. */
function mirror(from: string, to: string): void {
  mkdirSync(to, { recursive: true, mode: 0o700 });
  for (const entry of readdirSync(to, { withFileTypes: true }))
    if (entry.isSymbolicLink()) unlinkSync(join(to, entry.name));
  for (const name of readdirSync(from))
    succeeds(() => symlinkSync(resolve(from, name), join(to, name)));
}

/** A system may lack or forbid each of these measures, and the program must start regardless. */
function succeeds(attempt: () => void): boolean {
  try {
    attempt();
    return true;
  } catch {
    return false;
  }
}
