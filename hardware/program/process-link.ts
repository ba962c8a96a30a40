/**
 * Runs a user's program as a child process, and restarts it with exponential backoff.
 *
 * The child has its own process group, for two reasons: Ctrl-C reaches only Roost, so the robot can
 * leave its pad gracefully, and the program's own children can be killed with it. End of input
 * tells the program that Roost has exited.
 */

import type { ChildProcessWithoutNullStreams as Child } from 'node:child_process';
import type { Timer } from '../../src/runtime/ports.ts';
import { Retry } from '../link/retry.ts';
import { launch } from './launch.ts';
import { MAX_UNREAD_BYTES, readInSlices } from './line-reader.ts';
import type {
  ProgramConnection,
  ProgramCrash,
  ProgramLink,
  ProgramLinkListener,
  ProgramLinkPorts,
} from './link.ts';
import { StderrLog } from './stderr-log.ts';

const MAX_NAME_CHARACTERS = 60;
export const RETRY_POLICY = { maxDelayMs: 60_000, settledMs: 10_000 };
/** Time for the program to stop its motors and exit after its input has closed. */
const END_WITHIN_MS = 2000;
/** A program that waits for a stalled SD card recovers. Its member has a fault meanwhile. */
export const KILL_AFTER_MS = 8000;

export class ProcessLink implements ProgramLink {
  readonly waitsFor: string;
  private readonly command: ProgramConnection & { kind: 'program' };
  private readonly ports: ProgramLinkPorts;
  private readonly listener: ProgramLinkListener;
  private readonly retry: Retry;
  private readonly killTimer: Timer;
  private readonly stderr: StderrLog;
  private child: Child | null = null;
  private hasHung = false;
  private isOpen = true;
  private readonly endedAfterClose = Promise.withResolvers<void>();

  constructor(
    command: ProgramConnection & { kind: 'program' },
    ports: ProgramLinkPorts,
    listener: ProgramLinkListener,
  ) {
    this.command = command;
    this.ports = ports;
    this.listener = listener;
    this.waitsFor = `${this.name} has not responded yet`;
    this.retry = new Retry(ports.clock, ports.makeTimer, () => this.start(), RETRY_POLICY);
    this.killTimer = ports.makeTimer(() => this.signal('SIGKILL'));
    this.stderr = new StderrLog(ports);
    // Deferred: the listener may not be ready before this returns.
    this.retry.scheduleNow();
  }

  write(text: string): void {
    const { child } = this;
    if (child !== null && child.stdin.writableLength < MAX_UNREAD_BYTES) child.stdin.write(text);
  }

  answered(): void {
    if (!this.hasHung || !this.isOpen) return;
    this.hasHung = false;
    this.killTimer.set(null);
  }

  hung(): void {
    if (!this.isOpen) return;
    this.hasHung = true;
    this.killTimer.set(this.ports.clock.nowMs() + KILL_AFTER_MS);
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.retry.stop();
    if (this.child !== null) {
      this.child.stdin.end();
      this.killTimer.set(this.ports.clock.nowMs() + END_WITHIN_MS);
      await this.endedAfterClose.promise;
    }
    this.stderr.close();
  }

  /** Signals the program and its children. */
  signal(name: NodeJS.Signals): void {
    if (this.child !== null) signalGroup(this.child, name);
  }

  private get name(): string {
    const { name, program } = this.command;
    const line = program.join(' ');
    // A long command would push the cause out of a message. A shell's line ends with the program.
    return (
      name ??
      (line.length > MAX_NAME_CHARACTERS ? `...${line.slice(3 - MAX_NAME_CHARACTERS)}` : line)
    );
  }

  private start(): void {
    const child = launch(this.command);
    this.child = child;
    this.hasHung = false;
    const log = this.stderr.newReader();
    // A broken stdin is handled when the program exits.
    child.stdin.on('error', () => {});
    const backlogs = [
      readInSlices(child.stdout, (slice) => this.child === child && this.listener.onBytes(slice)),
      readInSlices(child.stderr, (slice) => log.hear(slice)),
    ];
    child.stderr.once('end', () => log.end());
    child.once('error', (error: NodeJS.ErrnoException) => this.ended(child, this.whyNot(error)));
    child.once('exit', (code, signal) => {
      // The program's children must not keep driving, or hold its output open.
      signalGroup(child, 'SIGKILL');
      const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
      const why = this.hasHung ? 'stopped responding and was killed' : `exited (${how})`;
      void Promise.all(backlogs.map((drain) => drain())).then(() => {
        const exception = code ? this.stderr.recentException : null;
        const exit = `${this.name} ${why}`;
        if (exception) this.ended(child, `${exit}: ${exception}`, { exit, exception });
        else this.ended(child, exit);
      });
    });
    if (child.pid === undefined) return;
    this.retry.succeeded();
    this.ports.onOutput?.(`${this.name} started`, 'start');
    this.listener.onUp();
  }

  private ended(child: Child, reason: string, crash?: ProgramCrash): void {
    if (this.child !== child) return;
    this.child = null;
    this.killTimer.set(null);
    if (!this.isOpen) {
      this.endedAfterClose.resolve();
      return;
    }
    this.stderr.reportDropped();
    this.ports.onOutput?.(reason, 'exit');
    this.listener.onDown(reason, crash);
    this.retry.schedule();
  }

  private whyNot({ code, message }: NodeJS.ErrnoException): string {
    const [file] = this.command.program;
    if (code === 'EACCES') return `${file} is not executable; run chmod +x ${file}`;
    if (code === 'ENOENT')
      return `${file} not found (working directory: ${this.command.folder}); correct the program setting in the swarm file`;
    return `cannot start ${this.name}: ${message}`;
  }
}

function signalGroup({ pid }: Child, name: NodeJS.Signals): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, name);
  } catch {
    // The whole group has already exited.
  }
}
