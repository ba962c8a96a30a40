/** The processes that one function has started. A mark in their environment also reveals daemons. */

import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';

export class ChildProcesses {
  private readonly mark = `ROOST_FUNCTION_${randomUUID().replaceAll('-', '')}=1`;
  private readonly children = new Set<ChildProcess>();
  private readonly signaled = new Map<number, NodeJS.Signals>();
  private hasStarted = false;

  /** Call this before the child is spawned with `environment`. */
  add(child: ChildProcess, environment: string[]): void {
    environment.push(this.mark);
    this.hasStarted = true;
    child.once('spawn', () => this.children.add(child));
    child.once('exit', () => this.children.delete(child));
  }

  /** Sends the signal once to each process that is left, and returns whether there is any. */
  end(signal: 'SIGTERM' | 'SIGKILL'): boolean {
    if (!this.hasStarted) return false;
    const pids = [...[...this.children].map(({ pid }) => pid!), ...this.marked()];
    for (const pid of pids) {
      if (this.signaled.get(pid) !== signal) kill(pid, signal);
      this.signaled.set(pid, signal);
    }
    return pids.length > 0;
  }

  /** Empty without /proc, as on macOS. */
  private marked(): number[] {
    return globSync('[0-9]*', { cwd: '/proc' })
      .map(Number)
      .filter((pid) => environmentOf(pid).includes(this.mark));
  }
}

function environmentOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1');
  } catch {
    // It has exited, or belongs to another user.
    return '';
  }
}

function kill(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has just exited, or it belongs to another user and causes a fault.
  }
}
