/**
 * A test harness for a user's robot program: sends it the commands that a member would send, and
 * records its reports.
 */

import { CROSSING_MS, DockStateTracker } from '../../../hardware/program/dock-state-tracker.ts';
import { FunctionProgram } from '../../../hardware/program/function-program.ts';
import type { ProgramConnection, ProgramLinkPorts } from '../../../hardware/program/link.ts';
import type {
  BadField,
  LibraryOrder,
  ProgramFields,
  RobotFields,
  RobotOrder,
} from '../../../hardware/program/messages.ts';
import { usesLibrary } from '../../../hardware/program/node-runtime.ts';
import { Program } from '../../../hardware/program/program.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import { Reported } from '../../../hardware/program/reported.ts';
import type { DockState } from '../../../src/roles/index.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';
import { NO_TURNS, type Turns, type Waiting } from '../turn/turns.ts';
import { LIBRARY_WORDING, LINE_WORDING, type Wording } from './wording.ts';

export interface HarnessOptions {
  readonly connection: ProgramConnection;
  readonly ports: Pick<ProgramLinkPorts, 'clock' | 'makeTimer'>;
  /** Time allowed for leaving a pad, unless the program reports its own. */
  readonly leaveMs: number;
  readonly turns?: Turns;
  /** A notice for the user, from Roost or from the program's log output. */
  onNotice(text: string): void;
  onStderr(text: string): void;
  /** Says what a slow step is waiting for. */
  onProgress?(text: string): void;
  /** Called for each line that differs from the previous one. */
  onLine?(line: string): void;
  /** Called when the program exits or hangs. It is then restarted. */
  onLost?(reason: string): void;
  /** Called with the latest exception in one of the program's functions, perhaps repeatedly. */
  onException?(text: string): void;
}

/** Start-up allowance for the program, plus 2 s for an Arduino behind it. */
export const START_MS = 15_000;

/** The time for a requested report. */
const CONFIRM_MS = 1500;

/** The program exited or hung. */
export class ProgramLost extends Error {}

export class ProgramHarness {
  /** Lines received since the last command. */
  lines: string[] = [];
  /** Dock states reported since the last command. */
  dockStates: DockState[] = [];
  /** Work was reported as running since the last command, however briefly. */
  hasWorked = false;
  /** The time from a command to the latest change of the dock state. */
  moveMs = 0;
  private sentAtMs = 0;
  private readonly options: HarnessOptions;
  private readonly turns: Turns;
  private readonly watch: PlaceWatch;
  private readonly functions: FunctionProgram;
  private hasEnded = false;
  private reported = new Reported<RobotFields>();
  private program: Program<LibraryOrder, ProgramFields> | null = null;
  private lostBy: string | null = null;
  private lastStderr = '';
  private lastLine = '';
  private changed = Promise.withResolvers<void>();

  constructor(options: HarnessOptions) {
    this.options = options;
    this.turns = options.turns ?? NO_TURNS;
    this.watch = new PlaceWatch(this.turns.wasAtPad, options.ports, () =>
      this.program?.send({ do: 'report' }),
    );
    this.functions = new FunctionProgram({
      ...options.ports,
      send: (order) => this.program?.send(order),
      onChange: (values, bad) => this.onReport(values, JSON.stringify(values), bad),
      onNotice: options.onNotice,
      onSteps: ({ exception }) => exception && options.onException?.(exception.text),
    });
    this.turns.onLost(() => this.program && this.send({ do: 'leave' }));
  }

  /** All reports of the running program, merged. */
  get state(): RobotFields {
    return this.reported.values;
  }

  get dockState(): DockState | null {
    return this.state.place ?? null;
  }

  /** Unlike `dockState`, this does not trust a program that may have forgotten its position. */
  get isClear(): boolean {
    return this.watch.place === 'away';
  }

  private get usesLibrary(): boolean {
    const { connection } = this.options;
    return connection.kind === 'program' && usesLibrary(connection);
  }

  get wording(): Wording {
    return this.usesLibrary ? LIBRARY_WORDING : LINE_WORDING;
  }

  /** Whether the harness starts the program, and can therefore restart it. */
  get canRestart(): boolean {
    return this.options.connection.kind === 'program';
  }

  /** Whether `approaching` means that the drive has begun. The library reports it earlier. */
  get confirmsApproach(): boolean {
    return !this.usesLibrary;
  }

  get leaveMs(): number {
    return this.state.leaveMs ?? this.options.leaveMs;
  }

  /** Rejects with a user-readable error if the program can never be reached. */
  async open(): Promise<void> {
    this.throwIfEnded();
    const { connection, ports, onNotice } = this.options;
    const onStderr = (line: string): void => {
      if (line.trim() !== '') this.lastStderr = line.trim();
      this.options.onStderr(line);
    };
    this.program = await Program.open<LibraryOrder, ProgramFields>(
      connection,
      readRobotLine,
      { ...ports, onNotice, onStderr },
      this.functions.translating({
        onUp: () => {
          this.reported = new Reported();
          this.watch.noteRestart();
        },
        onReport: (values, line, bad) =>
          this.onReport(values, this.functions.docking ? JSON.stringify(values) : line, bad),
        onLost: (reason, loss, crash) => {
          const last = this.lastStderr === '' ? '' : `; last line on stderr: ${this.lastStderr}`;
          if (loss === 'hung' && this.usesLibrary) this.onLost(this.wording.noAnswer);
          else this.onLost(crash?.exception === this.lastStderr ? crash.exit : reason, last);
        },
      }),
    );
  }

  showProgress(text: string): void {
    this.options.onProgress?.(text);
  }

  /** Must precede every `approach`. Rejects with TurnCanceled. */
  takeTurn(pad: string, waiting?: Partial<Waiting>): Promise<void> {
    return this.turns.take([pad], waiting);
  }

  /** Waits until a last `away`, which may have crossed the command, is confirmed. */
  async confirmClear(): Promise<void> {
    if (this.dockState === 'away' && this.watch.place === 'leaving')
      await this.until(() => this.isClear, this.leaveMs + CONFIRM_MS);
  }

  send(order: RobotOrder): void {
    this.throwIfEnded();
    this.lines = [];
    this.dockStates = [];
    this.hasWorked = false;
    this.sentAtMs = this.options.ports.clock.nowMs();
    this.watch.noteOrder(order);
    this.reportPlace();
    this.functions.obey(order);
  }

  /** Sends a typed command. The answer is shown even if it repeats the previous line. */
  sendAndEcho(order: RobotOrder): void {
    this.lastLine = '';
    this.send(order);
  }

  /** Requests a full report. */
  requestReport(): void {
    this.program!.send({ do: 'report' });
  }

  /**
   * Resolves to whether the condition holds within `withinMs`. Rejects with ProgramLost if the
   * program is lost meanwhile; the next call then waits for the restarted program.
   */
  async until(isSo: () => boolean, withinMs: number): Promise<boolean> {
    const { clock } = this.options.ports;
    const endMs = clock.nowMs() + withinMs;
    const over = Promise.withResolvers<void>();
    const timer = this.options.ports.makeTimer(() => over.resolve());
    timer.set(endMs);
    try {
      for (;;) {
        this.throwIfEnded();
        const { lostBy } = this;
        this.lostBy = null;
        if (lostBy !== null) throw new ProgramLost(lostBy);
        if (isSo()) return true;
        if (clock.nowMs() >= endMs) return false;
        await Promise.race([this.changed.promise, over.promise]);
      }
    } finally {
      timer.set(null);
    }
  }

  /** Closes the program, as when Roost exits. Returns how long the program took to exit. */
  async close(): Promise<number> {
    const { clock } = this.options.ports;
    const fromMs = clock.nowMs();
    this.functions.lost();
    await this.program?.close();
    this.program = null;
    this.lostBy = null;
    this.reported = new Reported();
    return clock.nowMs() - fromMs;
  }

  /** Closes the program permanently, so that an interrupted test cannot move the robot again. */
  async end(): Promise<void> {
    this.hasEnded = true;
    await this.close();
  }

  private throwIfEnded(): void {
    if (this.hasEnded) throw new Error('the test was interrupted');
  }

  private reportPlace(): void {
    const { place, isGuess: isPlaceGuessed } = this.watch;
    const { pad, battery = null } = this.state;
    const batteryPercent = battery === null ? null : Math.round(battery);
    if (place !== null) this.turns.report({ place, pad, isPlaceGuessed, batteryPercent });
  }

  private onLost(reason: string, detail = ''): void {
    this.lostBy ??= `${reason}${detail}`;
    this.options.onLost?.(reason);
    this.change();
  }

  private onReport(update: RobotFields, line: string, bad: readonly BadField[]): void {
    // The bench has no member to stop, so the program need not wait.
    if (update.roostClose) this.program?.send({ do: 'stop', ended: 'closed' });
    if (update.place && update.place !== this.dockState)
      this.moveMs = this.options.ports.clock.nowMs() - this.sentAtMs;
    // As in a swarm, an invalid `place` leaves the previous value in effect.
    this.reported.update(
      update,
      bad.filter(({ key }) => key !== 'place'),
    );
    this.watch.noteReport(update.place);
    this.reportPlace();
    this.lines.push(line);
    this.hasWorked ||= update.roostWorking === true;
    if (update.place !== undefined) this.dockStates.push(update.place);
    if (line !== this.lastLine) this.options.onLine?.(line);
    this.lastLine = line;
    this.change();
  }

  private change(): void {
    this.changed.resolve();
    this.changed = Promise.withResolvers();
  }
}

/** Follows where a robot under test may be. It trusts the program even less than a member does. */
class PlaceWatch {
  private readonly tracker: DockStateTracker;
  private readonly clock: Clock;
  private readonly timer: Timer;
  private isKnown = false;
  /** A faulty program reports `away` while it drives, so only `leave` ends an approach. */
  private isSentToPad = false;

  /** `requestReport` is called if a report may have crossed a command. */
  constructor(
    wasAtPad: boolean,
    { clock, makeTimer }: Pick<ProgramLinkPorts, 'clock' | 'makeTimer'>,
    requestReport: () => void,
  ) {
    this.tracker = new DockStateTracker(wasAtPad, CROSSING_MS);
    this.clock = clock;
    this.timer = makeTimer(requestReport);
  }

  /** Null before the first report or approach. */
  get place(): DockState | null {
    const { place } = this.tracker;
    if (!this.isKnown) return null;
    return this.isSentToPad && place === 'away' ? 'approaching' : place;
  }

  get isGuess(): boolean {
    return this.tracker.isGuess && !this.isSentToPad;
  }

  noteOrder(order: RobotOrder): void {
    if (order.do === 'approach') {
      this.tracker.approach(this.clock.nowMs());
      this.isSentToPad = true;
      this.isKnown = true;
    } else if (order.do === 'leave' && this.place !== 'away') {
      this.tracker.leave(this.clock.nowMs());
      this.isSentToPad = false;
    }
  }

  /** A report without a place confirms the one that may have crossed a command. */
  noteReport(reported: DockState | undefined): void {
    const { tracker } = this;
    const place = reported ?? tracker.ignored;
    if (place === null) return;
    this.isKnown = true;
    tracker.tick(this.clock.nowMs());
    tracker.hear(place);
    this.timer.set(this.isSentToPad ? null : tracker.askAtMs);
  }

  /** The program has started again, and may have forgotten its position. */
  noteRestart(): void {
    if (this.isKnown) this.tracker.lost();
  }
}
