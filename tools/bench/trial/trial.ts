/** A robot's own program on the bench: it is told what a swarm would tell it, and all that it says is noted. */

import type { ProgramConnection, ProgramLinkPorts } from '../../../hardware/program/link.ts';
import { Program } from '../../../hardware/program/program.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import { Reported } from '../../../hardware/program/reported.ts';
import type { BadField, RobotOrder, RobotWords } from '../../../hardware/program/words.ts';
import type { Place } from '../../../src/roles/body.ts';

export interface TrialOptions {
  readonly connection: ProgramConnection;
  readonly ports: Pick<ProgramLinkPorts, 'clock' | 'makeAlarm'>;
  /** How long it may take to leave a pad, where it does not say that itself. */
  readonly leaveMs: number;
  /** Something that a person should know, in plain words: of Roost, or a line of the program's own for the log. */
  onNotice(text: string): void;
  onStderr(text: string): void;
  /** Each line that says something new. */
  onLine?(line: string): void;
  /** It has ended or hung; it is started again. */
  onLost?(reason: string): void;
}

/** Programs need a moment to start, and an Arduino behind one two seconds more. */
export const START_MS = 15_000;

/** The program has ended, or hung. */
export class ProgramLost extends Error {}

export class Trial {
  /** The lines since the last order. */
  lines: string[] = [];
  /** Where it said that it was since the last order. */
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

  /** All that the running program has reported, put together. */
  get words(): RobotWords {
    return this.reported.words;
  }

  get place(): Place | null {
    return this.words.place ?? null;
  }

  get leaveMs(): number {
    return this.words.leaveMs ?? this.options.leaveMs;
  }

  /** Rejects in plain words when no program can ever be reached. */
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

  /** By hand: whatever it answers is shown, also when nothing has changed. */
  tell(order: RobotOrder): void {
    this.lastLine = '';
    this.say(order);
  }

  /** Has it say everything anew. */
  ask(): void {
    this.program!.say({ do: 'report' });
  }

  /**
   * Whether something became so within this time. Rejects with ProgramLost when the program is lost meanwhile; from then on it is waited
   * for anew.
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

  /** Lets it go, as when Roost ends. Returns how long it took to end. */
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
    // As in a swarm, a bad place leaves the last one standing.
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
