/**
 * A test harness for a user's robot program: sends it the commands that a member would send, and
 * records its reports.
 */

import type { ProgramConnection, ProgramLinkPorts } from '../../../hardware/program/link.ts';
import { Program } from '../../../hardware/program/program.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import { Reported } from '../../../hardware/program/reported.ts';
import type { BadField, RobotOrder, RobotWords } from '../../../hardware/program/words.ts';
import type { Place } from '../../../src/roles/body.ts';

export interface TrialOptions {
  readonly connection: ProgramConnection;
  readonly ports: Pick<ProgramLinkPorts, 'clock' | 'makeAlarm'>;
  /** Time allowed for leaving a pad, unless the program reports its own. */
  readonly leaveMs: number;
  /** A notice for the user, from Roost or from the program's log output. */
  onNotice(text: string): void;
  onStderr(text: string): void;
  /** Called for each line that differs from the previous one. */
  onLine?(line: string): void;
  /** Called when the program exits or hangs. It is then restarted. */
  onLost?(reason: string): void;
}

/** Start-up allowance for the program, plus 2 s for an Arduino behind it. */
export const START_MS = 15_000;

/** The program exited or hung. */
export class ProgramLost extends Error {}

export class Trial {
  /** Lines received since the last command. */
  lines: string[] = [];
  /** Dock states reported since the last command. */
  places: Place[] = [];
  private readonly options: TrialOptions;
  private reported = new Reported<RobotWords>();
  private program: Program<RobotOrder, RobotWords> | null = null;
  private lostBy: string | null = null;
  private lastStderr = '';
  private lastLine = '';
  private changed = Promise.withResolvers<void>();

  constructor(options: TrialOptions) {
    this.options = options;
  }

  /** All reports of the running program, merged. */
  get words(): RobotWords {
    return this.reported.words;
  }

  get place(): Place | null {
    return this.words.place ?? null;
  }

  get leaveMs(): number {
    return this.words.leaveMs ?? this.options.leaveMs;
  }

  /** Rejects with a user-readable error if the program can never be reached. */
  async open(): Promise<void> {
    const { connection, ports, onNotice } = this.options;
    const onStderr = (line: string): void => {
      if (line.trim() !== '') this.lastStderr = line.trim();
      this.options.onStderr(line);
    };
    this.program = await Program.open<RobotOrder, RobotWords>(
      connection,
      readRobotLine,
      { ...ports, onNotice, onStderr },
      {
        onUp: () => {
          this.reported = new Reported();
        },
        onWords: (words, line, bad) => this.hear(words, line, bad),
        onLost: (reason) => {
          const last = this.lastStderr === '' ? '' : `; its last words: ${this.lastStderr}`;
          this.lostBy ??= `${reason}${last}`;
          this.options.onLost?.(reason);
          this.change();
        },
      },
    );
  }

  say(order: RobotOrder): void {
    this.lines = [];
    this.places = [];
    this.program!.say(order);
  }

  /** Sends a typed command. The answer is shown even if it repeats the previous line. */
  tell(order: RobotOrder): void {
    this.lastLine = '';
    this.say(order);
  }

  /** Requests a full report. */
  ask(): void {
    this.program!.say({ do: 'report' });
  }

  /**
   * Resolves to whether the condition holds within `withinMs`. Rejects with ProgramLost if the
   * program is lost meanwhile; the next call then waits for the restarted program.
   */
  async until(isSo: () => boolean, withinMs: number): Promise<boolean> {
    const { clock } = this.options.ports;
    const endMs = clock.nowMs() + withinMs;
    const over = Promise.withResolvers<void>();
    const alarm = this.options.ports.makeAlarm(() => over.resolve());
    alarm.set(endMs);
    try {
      for (;;) {
        const { lostBy } = this;
        this.lostBy = null;
        if (lostBy !== null) throw new ProgramLost(lostBy);
        if (isSo()) return true;
        if (clock.nowMs() >= endMs) return false;
        await Promise.race([this.changed.promise, over.promise]);
      }
    } finally {
      alarm.set(null);
    }
  }

  /** Closes the program, as when Roost exits. Returns how long the program took to exit. */
  async close(): Promise<number> {
    const { clock } = this.options.ports;
    const fromMs = clock.nowMs();
    await this.program?.close();
    this.program = null;
    this.lostBy = null;
    this.reported = new Reported();
    return clock.nowMs() - fromMs;
  }

  private hear(words: RobotWords, line: string, bad: readonly BadField[]): void {
    // As in a swarm, an invalid `place` leaves the previous value in effect.
    this.reported.update(
      words,
      bad.filter(({ key }) => key !== 'place'),
    );
    this.lines.push(line);
    if (words.place !== undefined) this.places.push(words.place);
    if (line !== this.lastLine) this.options.onLine?.(line);
    this.lastLine = line;
    this.change();
  }

  private change(): void {
    this.changed.resolve();
    this.changed = Promise.withResolvers();
  }
}
