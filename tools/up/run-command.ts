/**
 * Starts the `run` command of a member with `board: own`. As on a board, `node` is Roost's runtime
 * and the package `roost` is Roost's own library, so the program needs no `npm install` first.
 */

import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { dataFolder } from '../../firmware/body/index.ts';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { runtimeEnvironment } from '../../hardware/program/node-runtime.ts';

export interface RunCommand {
  readonly command: readonly string[];
  readonly folder: string;
  /** The defaults of `joinSwarm`, and the program's data folder. */
  readonly env: NodeJS.ProcessEnv;
}

/** Only the first Node.js process watches its parent: the channels of its own children are not ours. */
const WATCH_PARENT = `if (process.connected && !process.env.ROOST_PARENT_WATCHED) {
  process.env.ROOST_PARENT_WATCHED = '1';
  process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  process.channel.unref();
}`;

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
  output: number | 'pipe',
): ChildProcess {
  const stdio: StdioOptions = ['ignore', output, output, 'ipc'];
  const child = spawn(file!, args, {
    cwd: folder,
    stdio,
    detached: true,
    env: { ...process.env, ...env, ...runtimeEnvironment('run', WATCH_PARENT) },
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

/** The line of Node.js's crash report that names the error, or null if the output is no such report. */
export function uncaughtError(lines: readonly string[]): string | null {
  if (!/^Node\.js v\d/.test(lines.at(-1) ?? '')) return null;
  const isError = (line: string) => /^[A-Z]\w*(?: \[\w+\])?: /.test(line);
  return lines.findLast(isError) ?? null;
}
