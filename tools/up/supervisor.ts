/**
 * Keeps members running, and restarts a crashed one with exponential backoff. Stops robots before
 * pads, because a robot needs the pad's controller to leave.
 */

import { spawn } from 'node:child_process';
import { closeSync, fstatSync, mkdirSync, openSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath } from '../../firmware/config/index.ts';

export interface Member {
  readonly id: string;
  readonly role: 'robot' | 'pad';
}

/** How a process exited. */
export interface ProcessExit {
  /** The process stopped on request, and must not be restarted. */
  readonly isGraceful: boolean;
  readonly why: string;
}

interface MemberProcess {
  /** Never rejects. */
  readonly gone: Promise<ProcessExit>;
  /** A second SIGTERM makes a member exit immediately. */
  kill(signal: 'SIGTERM' | 'SIGKILL'): void;
}

interface SupervisorOptions<Kind extends Member> {
  readonly members: readonly Kind[];
  launch(member: Kind): MemberProcess;
  /** Receives messages for the operator. */
  report(text: string): void;
  /** Called when no member is running or waiting for a restart. */
  onAllGone(): void;
}

const FIRST_WAIT_MS = 1000;
const MAX_WAIT_MS = 60_000;
/** A member that ran this long resets its backoff. */
const STABLE_AFTER_MS = 60_000;
/** A real-time robot needs half a minute to leave its pad, and gives up soon after that. */
const STOP_TIMEOUT_MS = 60_000;

interface Supervised<Kind> {
  readonly member: Kind;
  process: MemberProcess | null;
  startedAtMs: number;
  /** Crashes since the backoff was last reset. */
  crashes: number;
  again: NodeJS.Timeout | null;
}

export class Supervisor<Kind extends Member> {
  /** How often each member was restarted. */
  readonly restarts = new Map<string, number>();
  private readonly options: SupervisorOptions<Kind>;
  private readonly entries: readonly Supervised<Kind>[];
  private stopping = false;

  constructor(options: SupervisorOptions<Kind>) {
    this.options = options;
    this.entries = options.members.map((member) => {
      return { member, process: null, startedAtMs: 0, crashes: 0, again: null };
    });
    for (const entry of this.entries) this.start(entry);
  }

  /** Stops all members gracefully, and resolves when all have exited. */
  async stop(): Promise<void> {
    this.stopping = true;
    for (const { again } of this.entries) if (again) clearTimeout(again);
    await this.end('robot');
    await this.end('pad');
  }

  /** Makes stopping members exit immediately. */
  hurry(): void {
    for (const { process } of this.entries) process?.kill('SIGTERM');
  }

  private start(entry: Supervised<Kind>): void {
    entry.again = null;
    entry.startedAtMs = performance.now();
    const process = this.options.launch(entry.member);
    entry.process = process;
    void process.gone.then((end) => {
      entry.process = null;
      if (!this.stopping) this.onGone(entry, end);
    });
  }

  private onGone(entry: Supervised<Kind>, { isGraceful, why }: ProcessExit): void {
    const { report, onAllGone } = this.options;
    const { id } = entry.member;
    if (isGraceful) {
      report(`${id} has exited (${why})`);
      if (this.entries.every(({ process, again }) => process === null && again === null)) {
        onAllGone();
      }
      return;
    }
    if (performance.now() - entry.startedAtMs > STABLE_AFTER_MS) entry.crashes = 0;
    const waitMs = Math.min(MAX_WAIT_MS, FIRST_WAIT_MS * 2 ** entry.crashes);
    entry.crashes += 1;
    report(`${id} crashed: ${why}; restarting in ${waitMs / 1000} s`);
    entry.again = setTimeout(() => {
      this.restarts.set(id, (this.restarts.get(id) ?? 0) + 1);
      this.start(entry);
    }, waitMs);
  }

  private async end(role: Member['role']): Promise<void> {
    const ending = this.entries.flatMap(({ member, process }) =>
      member.role === role && process !== null ? [process] : [],
    );
    for (const process of ending) process.kill('SIGTERM');
    const killer = setTimeout(() => {
      for (const process of ending) process.kill('SIGKILL');
    }, STOP_TIMEOUT_MS);
    await Promise.all(ending.map(({ gone }) => gone));
    clearTimeout(killer);
  }
}

export interface Launched extends Member {
  /** The arguments after `roost robot` or `roost pad`. */
  readonly args: readonly string[];
  /** Added to the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
}

/**
 * Launches each member as a separate process, as it would run on its own board. `main` is the script
 * that runs a member. Each gets a new log file in `folder`, which restarts append to.
 */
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
