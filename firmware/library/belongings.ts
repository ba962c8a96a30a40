/** Follows the timers, processes and workers that one of the program's functions has started. */

import { createHook } from 'node:async_hooks';
import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { getCallSites } from 'node:util';
import type { Worker } from 'node:worker_threads';
import { background, type Scope, scopes } from './scope.ts';

interface Started {
  readonly timer: NodeJS.Timeout & { readonly _destroyed?: boolean };
  /** Such as `motors.ts:12`. */
  readonly line: string;
}

/** The frames between a call of `setTimeout` and this file. */
const TIMER_CODE = /^$|^node:(internal\/(async_hooks|timers)|timers)\b/;
/** The virtual ones are those of `roost test`. */
const TIMER_TYPE = /^(Virtual)?(Timeout|Immediate)$/;
/** By the asynchronous ID of a timer or immediate. */
const owners = new Map<number, Belongings>();

export class Belongings implements Scope {
  uninterrupted = 0;
  /** Increases whenever the function begins anything asynchronous, or one of its timers fires. */
  activity = 0;
  readonly processes = new ChildProcesses();
  readonly workers = new Set<Worker>();
  /** By asynchronous ID. */
  readonly timers = new Map<number, Started>();
  readonly immediates = new Set<number>();
  private onCleared: ((line: string) => void) | null = null;

  run<Result>(call: () => Result): Result {
    hook.enable();
    return scopes.run(this, call);
  }

  /** Ends the timers and workers, and any timers that are started later. */
  clear(onCleared: (line: string) => void): void {
    this.onCleared = onCleared;
    for (const worker of this.workers) void worker.terminate();
    for (const { timer, line } of this.timers.values()) {
      // The hook reports the end of a timer only in the next turn of the event loop.
      if (!timer._destroyed) onCleared(line);
      clearTimeout(timer);
    }
    this.timers.clear();
  }

  noteResource(id: number, type: string, handle: object): void {
    this.activity += 1;
    if (!TIMER_TYPE.test(type)) return;
    const line = type.startsWith('Virtual') ? 'the program' : callerOfTimer();
    if (line === null) return;
    owners.set(id, this);
    // Libraries defer work with immediates, and would never recover from losing one.
    if (type.endsWith('Immediate')) this.immediates.add(id);
    else this.timers.set(id, { timer: handle as NodeJS.Timeout, line });
    const { onCleared } = this;
    if (onCleared) background(() => queueMicrotask(() => this.clear(onCleared)));
  }
}

/** The processes that one function has started. A mark in their environment also reveals daemons. */
class ChildProcesses {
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

/** Null for a timer of Node.js, which shares its own among callers, such as those of `fetch`. */
function callerOfTimer(): string | null {
  const caller = getCallSites(13)
    .slice(3)
    .find(({ scriptName }) => !TIMER_CODE.test(scriptName));
  if (caller?.scriptName.startsWith('node:')) return null;
  return `${basename(caller?.scriptName ?? '')}:${caller?.lineNumber}`;
}

function current(): Belongings | null {
  const scope = scopes.getStore();
  return scope instanceof Belongings ? scope : null;
}

const hook = createHook({
  trackPromises: false,
  init: (id, type, _trigger, handle) => current()?.noteResource(id, type, handle),
  before(id) {
    const owner = owners.get(id);
    if (owner) owner.activity += 1;
    owner?.immediates.delete(id);
  },
  destroy(id) {
    owners.get(id)?.timers.delete(id);
    owners.get(id)?.immediates.delete(id);
    owners.delete(id);
  },
});

subscribe('tracing:child_process.spawn:start', (message) => {
  const spawn = message as { process: ChildProcess; options: { envPairs: string[] } };
  current()?.processes.add(spawn.process, spawn.options.envPairs);
});

subscribe('worker_threads', (message) => {
  const { worker } = message as { worker: Worker };
  const workers = current()?.workers;
  workers?.add(worker.once('exit', () => workers.delete(worker)));
});
