/** A member as a process of its own, as it would be on a board of its own. */

import { spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath } from '../../firmware/config/shown-path.ts';
import type { End, Member, MemberProcess } from './supervisor.ts';

export interface Launched extends Member {
  /** What follows `roost robot` or `roost pad`. */
  readonly words: readonly string[];
  /** Over the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
}

/** `main` is the program that lives a member. Gives each a new log file in `folder`, which takes in all its lives. */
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
    // A process group of its own, so that Ctrl-C reaches only this process, which ends them in order; and a channel
    // whose end tells them if this process itself dies. They write their logs themselves: nothing waits for a reader.
    const child = spawn(process.execPath, [main, member.role, ...member.words], {
      stdio: ['ignore', 'ignore', log, 'ipc'],
      detached: true,
      env: { ...process.env, ...member.env },
    });
    closeSync(log);
    const gone = new Promise<End>((resolve) => {
      child.once('error', ({ message }) => resolve({ inOrder: false, why: message }));
      child.once('exit', (code, signal) => {
        const words = lastWords(logOf(member));
        const why = signal === null ? words : `killed by ${signal}`;
        resolve({ inOrder: code === 0, why: why ?? `see ${shownPath(logOf(member))}` });
      });
    });
    return { gone, kill: (signal) => void child.kill(signal) };
  };
}

/** Of a log that may have grown for months. */
const END_BYTES = 4096;

/** The last line of a log, or null. A member's own are JSON, and what ends it before it has a log is text. */
function lastWords(path: string): string | null {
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
