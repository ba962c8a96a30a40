/**
 * Follows the processes that a motion starts. On an abort, Node.js signals only the direct child,
 * and does not wait for it, so a script could drive on after its motion has returned.
 */

import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { type EventEmitter, errorMonitor } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';

const POLL_MS = 20;
/** The Python module waits as long before it restarts a program. */
const KILL_AFTER_MS = 20_000;

interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly session: string;
  /** Distinguishes a later process with the same ID. */
  readonly startTime: string;
}

/** A child that was running when the motion was interrupted. */
interface Family {
  readonly child: ChildProcess;
  readonly descendants: readonly ProcessEntry[];
  /** The child was started with the motion's signal. */
  isAborted: boolean;
}

export class ChildProcesses {
  private readonly running = new Set<ChildProcess>();
  private readonly families: Family[] = [];
  private readonly signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.signal = signal;
    subscribe('child_process', this.noteChild);
  }

  /** The motion function has returned, so later processes are not its own. */
  close(): void {
    unsubscribe('child_process', this.noteChild);
  }

  /**
   * Waits for the children that the interruption has killed, with their descendants, and resolves
   * to whether there were any. Any other child is background work, and is left alone.
   */
  async end(wait: (ms: number) => Promise<void>): Promise<boolean> {
    const killed = this.families.filter(
      ({ child, isAborted }) => isAborted || (child.killed && !this.running.has(child)),
    );
    await Promise.all(killed.map((family) => this.endFamily(family, wait)));
    return killed.length > 0;
  }

  /** Must precede `stop` and the abort, because a dead child's descendants cannot be found. */
  noteInterruption(): void {
    if (this.signal.aborted) return;
    const all = this.running.size > 0 ? listProcesses() : [];
    for (const child of this.running) {
      const entry = all.find(({ pid }) => pid === child.pid);
      const family = {
        child,
        descendants: entry ? descendantsOf(entry, all) : [],
        isAborted: false,
      };
      this.families.push(family);
      (child as EventEmitter).on(errorMonitor, (error: Error) => {
        family.isAborted ||= error.cause === this.signal.reason;
      });
    }
  }

  private async endFamily({ child, descendants }: Family, wait: (ms: number) => Promise<void>) {
    let hasSignaled = false;
    for (let ms = 0; this.running.has(child) || descendants.some(isAlive); ms += POLL_MS) {
      if (ms === KILL_AFTER_MS) {
        if (this.running.has(child)) kill(child.pid!, 'SIGKILL');
        for (const { pid } of descendants.filter(isAlive)) kill(pid, 'SIGKILL');
      } else if (!hasSignaled && !this.running.has(child)) {
        // Until now, the child could have ended them in its own order.
        for (const { pid } of descendants.filter(isAlive)) kill(pid, 'SIGTERM');
        hasSignaled = true;
      }
      await wait(POLL_MS);
    }
  }

  private readonly noteChild = (message: unknown): void => {
    const child = (message as { process: ChildProcess }).process;
    child.once('spawn', () => this.running.add(child));
    child.once('exit', () => this.running.delete(child));
  };
}

/** A process in another session is a daemon. */
function descendantsOf(root: ProcessEntry, all: readonly ProcessEntry[]): ProcessEntry[] {
  return all
    .filter(({ parent, session }) => parent === root.pid && session === root.session)
    .flatMap((child) => [child, ...descendantsOf(child, all)]);
}

/** Empty without /proc, as on macOS. */
function listProcesses(): ProcessEntry[] {
  try {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    return pids.flatMap((pid) => readProcess(pid) ?? []);
  } catch {
    return [];
  }
}

/** Null once the process has exited. proc_pid_stat(5) describes the fields. */
function readProcess(pid: number): ProcessEntry | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    if (fields[0] === 'Z') return null;
    return { pid, parent: Number(fields[1]), session: fields[3]!, startTime: fields[19]! };
  } catch {
    return null;
  }
}

function isAlive({ pid, startTime }: ProcessEntry): boolean {
  return readProcess(pid)?.startTime === startTime;
}

function kill(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has just exited, or it belongs to another user and causes a fault.
  }
}
