/** Runs a Node.js program in virtual time, and restarts it as a member does. Each run has a thread. */

import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
} from 'node:worker_threads';
import { Retry } from '../../hardware/link/retry.ts';
import type {
  ProgramLink,
  ProgramLinkListener,
  ProgramLinkPorts,
} from '../../hardware/program/link.ts';
import { KILL_AFTER_MS, RETRY_POLICY } from '../../hardware/program/process-link.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { STEP_MS } from '../floor/request.ts';
import type { Rover } from '../floor/rover.ts';
import { RAYS } from '../floor/sensors.ts';
import {
  type FromProgram,
  SLOT,
  type ThreadData,
  type ToProgram,
  TURN,
} from './thread/messages.ts';

export interface ThreadPorts extends Pick<ProgramLinkPorts, 'clock' | 'makeTimer' | 'onOutput'> {
  readonly name: string;
  readonly rover: Rover;
  readonly env: NodeJS.ProcessEnv;
  /** Options for Node.js itself. */
  readonly execArgv: readonly string[];
  /** For the next run. */
  threadData(): Omit<ThreadData, 'port' | 'turn' | 'slots'>;
  /** The program has used the floor for the first time in this run. */
  onUse(): void;
  onSerial(bytes: readonly number[]): void;
  /** The program has done something that a test cannot run. */
  onRefused(text: string): void;
}

interface Run extends Pick<ThreadData, 'turn' | 'slots'> {
  readonly worker: Worker;
  readonly port: MessagePort;
  readonly pads: readonly string[];
  hasMail: boolean;
  isLoaded: boolean;
}

/** Real time for one step. Both must pass, so that a busy computer does not blame the program. */
const STUCK = { wallMs: 10_000, cpuMs: 5000, loadingMs: 120_000 } as const;

export class ThreadLink implements ProgramLink {
  readonly waitsFor: string;
  private readonly ports: ThreadPorts;
  private readonly listener: ProgramLinkListener;
  private readonly retry: Retry;
  private readonly killTimer: Timer;
  private run: Run | null = null;
  private busy: Run | null = null;
  private isStopped = false;

  constructor(ports: ThreadPorts, listener: ProgramLinkListener) {
    this.ports = ports;
    this.listener = listener;
    this.waitsFor = `${ports.name} has not responded yet`;
    this.retry = new Retry(ports.clock, ports.makeTimer, () => this.start(), RETRY_POLICY);
    this.killTimer = ports.makeTimer(() => this.end('stopped responding and was killed'));
    this.retry.scheduleNow();
  }

  write(text: string): void {
    this.post({ stdin: text });
  }

  post(message: ToProgram): void {
    if (!this.run) return;
    this.run.port.postMessage(message);
    this.run.hasMail = true;
  }

  answered(): void {
    this.killTimer.set(null);
  }

  hung(): void {
    this.killTimer.set(this.ports.clock.nowMs() + KILL_AFTER_MS);
  }

  signal(name: NodeJS.Signals): void {
    this.isStopped = name === 'SIGSTOP';
  }

  async close(): Promise<void> {
    this.retry.stop();
    this.kill();
  }

  /** Lets the program run the step that begins at `nowMs`, if it has anything to do. */
  beginStep(nowMs: number): void {
    const { run } = this;
    if (!run || this.isStopped) return;
    if (!run.hasMail && run.slots[SLOT.dueMs]! >= nowMs + STEP_MS) return;
    run.hasMail = false;
    run.slots[SLOT.nowMs] = nowMs;
    this.writeReadings(run);
    Atomics.store(run.turn, 0, TURN.program);
    Atomics.notify(run.turn, 0);
    this.busy = run;
  }

  /** Separate, so that all programs run at once. */
  endStep(): void {
    if (this.busy) this.finishTurn(this.busy);
    this.busy = null;
  }

  private start(): void {
    const { ports } = this;
    const { port1, port2 } = new MessageChannel();
    const turn = new Int32Array(new SharedArrayBuffer(4)).fill(TURN.program);
    const slots = new Float64Array(new SharedArrayBuffer(8 * (SLOT.ranges + RAYS)));
    const workerData: ThreadData = { ...ports.threadData(), port: port2, turn, slots };
    const pads = Object.keys(workerData.plan.pads);
    this.writeReadings({ slots, pads });
    const worker = this.openThread(workerData);
    if (!worker) return;
    // The thread itself reports an uncaught error.
    worker.on('error', () => {}).unref();
    const run: Run = { worker, port: port1, turn, slots, pads, hasMail: false, isLoaded: false };
    this.run = run;
    this.isStopped = false;
    this.retry.succeeded();
    this.listener.onUp();
    this.finishTurn(run);
  }

  private openThread(workerData: ThreadData): Worker | null {
    const { env, execArgv, onRefused } = this.ports;
    try {
      return new Worker(new URL('./thread/main.ts', import.meta.url), {
        workerData,
        transferList: [workerData.port],
        env,
        // The threads share the processor's cache, which a larger nursery would flush at every step.
        resourceLimits: { maxYoungGenerationSizeMb: 3 },
        execArgv: [...execArgv],
      });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_INVALID_EXEC_ARGV') throw error;
      onRefused(
        `a thread cannot run with ${execArgv.join(' ')}; write each option as --name=value, or give only the script with --program`,
      );
      return null;
    }
  }

  private writeReadings({ slots, pads }: Pick<Run, 'slots' | 'pads'>): void {
    const { pose, ranges, pad, battery, charging } = this.ports.rover.sensors.read();
    slots[SLOT.drive] = Number.NaN;
    slots.set(pose, SLOT.pose);
    slots.set(ranges, SLOT.ranges);
    slots[SLOT.pad] = pads.indexOf(pad ?? '');
    slots[SLOT.battery] = battery ?? Number.NaN;
    slots[SLOT.charging] = Number(charging);
  }

  private finishTurn(run: Run): void {
    const isDone = waitForTurn(run);
    run.isLoaded = true;
    for (let got = receiveMessageOnPort(run.port); got && this.run === run;) {
      this.take(got.message);
      got = receiveMessageOnPort(run.port);
    }
    const speed = run.slots[SLOT.drive]!;
    if (!Number.isNaN(speed) && this.run === run)
      this.ports.rover.drive(speed, run.slots[SLOT.drive + 1]!);
    if (isDone) return;
    this.ports.onRefused('the program is in a loop that never waits; add await sleep(20) to it');
    this.end('blocked its event loop');
  }

  private take(message: FromProgram): void {
    const { ports } = this;
    if (message.kind === 'goTo') ports.rover.obey(message);
    else if (message.kind === 'use') ports.onUse();
    else if (message.kind === 'serial') ports.onSerial(message.bytes);
    else if (message.kind === 'exit')
      this.end(
        `exited (exit code ${message.code})${message.exception ? `: ${message.exception}` : ''}`,
      );
    else if (message.kind === 'stdout') this.listener.onBytes(Buffer.from(message.text));
    else if (message.kind === 'stderr') ports.onOutput?.(message.text.trimEnd(), 'print');
    else ports.onRefused(message.text);
  }

  private end(how: string): void {
    const reason = `${this.ports.name} ${how}`;
    this.kill();
    this.ports.onOutput?.(reason, 'exit');
    this.listener.onDown(reason);
    this.retry.schedule();
  }

  private kill(): void {
    this.killTimer.set(null);
    this.run?.port.close();
    void this.run?.worker.terminate();
    this.run = null;
  }
}

/** Returns false if the program is stuck. */
function waitForTurn({ turn, isLoaded }: Run): boolean {
  const waits = (ms: number): boolean => {
    while (Atomics.load(turn, 0) === TURN.program)
      if (Atomics.wait(turn, 0, TURN.program, ms) === 'timed-out') return true;
    return false;
  };
  if (!waits(100)) return true;
  const before = process.cpuUsage();
  for (let waitedMs = 0; waits(1000); waitedMs += 1000) {
    const isSpinning =
      waitedMs >= STUCK.wallMs && process.cpuUsage(before).user > 1000 * STUCK.cpuMs;
    if ((isLoaded && isSpinning) || waitedMs >= STUCK.loadingMs) return false;
  }
  return true;
}
