/**
 * Starts the `run` command of a member with `board: own`. As on a board, `node` is Roost's runtime
 * and the package `roost` is Roost's own library, so the program needs no `npm install` first.
 */

import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { dataFolder } from '../../firmware/body/index.ts';
import type { SwarmConfig } from '../../firmware/config/index.ts';

export interface RunCommand {
  readonly command: readonly string[];
  readonly folder: string;
  /** The defaults of `joinSwarm`, and the program's data folder. */
  readonly env: NodeJS.ProcessEnv;
}

/** Null unless the member has `run`. `set` are the overrides given with `--set`. */
export function runCommandOf(
  config: SwarmConfig,
  id: string,
  set: readonly string[],
): RunCommand | null {
  const board = config.boards.get(id);
  if (board?.kind !== 'own' || board.run === undefined) return null;
  const env = {
    ROOST_CONFIG: config.file,
    ROOST_ID: id,
    ROOST_DATA: dataFolder(config, id),
    ROOST_SET: JSON.stringify(set),
    // A relative ROOST_STATE would mean another folder in the program's working folder.
    ...(process.env.ROOST_STATE && { ROOST_STATE: config.state }),
  };
  return { command: board.run, folder: board.folder, env };
}

/**
 * Starts the command in its own process group, which is killed when the command exits. `output` is
 * for stdout and stderr. The program receives SIGTERM if this process dies.
 */
export function spawnRunCommand(
  { command: [file, ...args], folder, env }: RunCommand,
  library: URL,
  output: number | 'pipe',
): ChildProcess {
  const { PATH = '', NODE_OPTIONS = '' } = process.env;
  const preload = `--import=data:text/javascript,${encodeURIComponent(preloadSource(library))}`;
  const stdio: StdioOptions = ['ignore', output, output, 'ipc'];
  const child = spawn(file!, args, {
    cwd: folder,
    stdio,
    detached: true,
    env: {
      ...process.env,
      ...env,
      PATH: [dirname(process.execPath), PATH].join(delimiter),
      NODE_OPTIONS: `${NODE_OPTIONS} ${preload}`.trim(),
    },
  });
  child.once('exit', () => {
    try {
      // The program's children must not keep driving.
      process.kill(-child.pid!, 'SIGKILL');
    } catch {
      // The whole group has already exited.
    }
  });
  return child;
}

/** Describes the `error` event of a command that could not be started. */
export function startFailure(
  { command: [file] }: RunCommand,
  error: NodeJS.ErrnoException,
): string {
  if (error.code === 'ENOENT')
    return `${file} was not found; check the run setting in the swarm file`;
  if (error.code === 'EACCES') return `${file} is not executable; run chmod +x on it`;
  return error.message;
}

/**
 * A module that every Node.js process of the command loads first. Only the first one watches its
 * parent: the channels of the program's own children are not ours.
 */
function preloadSource(library: URL): string {
  return `import module from 'node:module';
module.registerHooks?.({
  resolve: (name, context, next) => next(name === 'roost' ? ${JSON.stringify(library.href)} : name, context),
});
if (process.connected && !process.env.ROOST_PARENT_WATCHED) {
  process.env.ROOST_PARENT_WATCHED = '1';
  process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  process.channel.unref();
}`;
}

/** The line of Node.js's crash report that names the error, or null if the output is no such report. */
export function uncaughtError(lines: readonly string[]): string | null {
  if (!/^Node\.js v\d/.test(lines.at(-1) ?? '')) return null;
  const isError = (line: string) => /^[A-Z]\w*(?: \[\w+\])?: /.test(line);
  return lines.findLast(isError) ?? null;
}
