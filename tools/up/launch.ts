/** Launches a member as a separate process, as it would run on its own board. */

import { spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath } from '../../firmware/config/index.ts';
import type { Member, MemberProcess, ProcessExit } from './supervisor.ts';

export interface Launched extends Member {
  /** The arguments after `roost robot` or `roost pad`. */
  readonly args: readonly string[];
  /** Added to the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
}

/** `main` is the script that runs a member. Each gets a new log file in `folder`, which restarts append to. */
export function launcher(
  main: string,
  folder: string,
  members: readonly Launched[],
): (member: Launched) => MemberProcess {
  mkdirSync(folder, { recursive: true });
  const logOf = ({ id }: Launched): string => join(folder, `${id}.log`);
  for (const member of members) writeFileSync(logOf(member), '');
  return (member) => {
    const log = openSync(logOf(member), 'a');
    // A separate process group lets Ctrl-C reach only this process, which stops the members
    // gracefully. The IPC channel tells a member if this process dies. Members write their logs
    // directly, so they never wait for a reader.
    const child = spawn(process.execPath, [main, member.role, ...member.args], {
      stdio: ['ignore', 'ignore', log, 'ipc'],
      detached: true,
      env: { ...process.env, ...member.env },
    });
    closeSync(log);
    const gone = new Promise<ProcessExit>((resolve) => {
      child.once('error', (error) => resolve({ isGraceful: false, why: error.message }));
      child.once('exit', (code, signal) => {
        const lastMessage = lastLogMessage(logOf(member));
        const why = signal === null ? lastMessage : `killed by ${signal}`;
        resolve({ isGraceful: code === 0, why: why ?? `see ${shownPath(logOf(member))}` });
      });
    });
    return { gone, kill: (signal) => void child.kill(signal) };
  };
}

/** Read only the tail, because a log may have grown for months. */
const END_BYTES = 4096;

/**
 * The last line of a log, or null. Log lines are JSON, but an error before logging starts is plain
 * text.
 */
function lastLogMessage(path: string): string | null {
  const log = openSync(path, 'r');
  const end = Buffer.alloc(END_BYTES);
  const length = readSync(log, end, 0, END_BYTES, Math.max(0, fstatSync(log).size - END_BYTES));
  closeSync(log);
  const line = end.toString('utf8', 0, length).trimEnd().split('\n').at(-1)!;
  try {
    return String(JSON.parse(line).msg);
  } catch {
    return line.replace(/^roost: /, '') || null;
  }
}
