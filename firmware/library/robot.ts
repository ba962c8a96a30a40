/**
 * The robot behind `joinSwarm`: turns the member's commands into calls of the program's handlers,
 * and runs one turn on a pad at a time.
 */

import type { BadField, RobotFields, RobotOrder } from '../../hardware/program/messages.ts';
import { truncateText } from '../../hardware/program/report-text.ts';
import { joinProblems, Reported } from '../../hardware/program/reported.ts';
import { errorMessage } from '../../src/common/format.ts';
import { MAX_CRASHES, placeFrom } from '../../src/roles/index.ts';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { JoinEnd, JoinedMember } from './member-link.ts';
import { robotReportReader, throwIfMistake } from './reports.ts';
import { SilenceWatch } from './silence-watch.ts';

/** A turn on a pad: from the call to approach until the robot is clear of the pad. */
export interface Turn {
  /** Id of the pad. */
  readonly pad: string;
  /** Aborted if the turn is lost before the robot has docked. */
  readonly signal: AbortSignal;
  /**
   * Resolves when the robot must leave: it is charged, another robot needs the pad more, or an
   * operator requests it.
   */
  readonly over: Promise<void>;
  /** Reports that the robot is on the pad. */
  docked(): void;
}

/** What a robot does away from the pads: work, or wait in the queue for a pad. */
export type RobotTask = RobotOrder & { readonly do: 'work' | 'wait' };

/** Motors off, until the next task, turn or departure. */
export interface RobotStop {
  /** An operator has checked the robot, so the program may clear a latched fault. */
  readonly resume: boolean;
  /** The robot is clear of the pads, wherever it last drove, unless its sensors show otherwise. */
  readonly moved?: true;
  /** A robot that reports `roostWay` may first clear the lane of this pad. */
  readonly makeWay?: string;
}

export interface SwarmRobot {
  /**
   * Reports what has changed. Valid fields always count, and a bad one becomes unknown. Throws a
   * TypeError for a programming error, but not for a sensor value such as NaN. An invalid `paused`,
   * `activity` or `need` is logged, and counts as null.
   */
  report(values: RobotFields): void;
  /** `take` drives to the pad and off it again. When it returns, the robot is clear of the pad. */
  onTurn(take: (turn: Turn) => unknown): void;
  /**
   * `begin` is called with what the robot should do between turns. After `report({ need })`, start
   * the job when `begin` gets `work` with `ready`.
   */
  onTask(begin: (task: RobotTask) => void): void;
  /** Called when the robot must stand still: in a fault, when it parks, or to charge where it has docked by itself. */
  onStop(halt: (stop: RobotStop) => void): void;
  /** Resolves when the robot has left the swarm, whether or not `close` was called. */
  readonly ended: Promise<JoinEnd>;
  /** Leaves the pad first. */
  close(): Promise<void>;
}

interface ReportSink {
  hear(values: RobotFields, bad?: readonly BadField[]): void;
}

interface RunningTurn {
  /** Aborts the approach. */
  stop(): void;
  /** Signals that the robot must leave. */
  end(): void;
}

const CLEAR_BY_HAND = "move it off the pad, and call report({ place: 'away', fault: null })";
const NO_GET_CLEAR =
  "the robot docked outside its turn and must leave; pass getClear to joinSwarm, or move it off the pad and call report({ place: 'away' })";

function stopOf({ resume, moved, makeWay }: RobotOrder & { do: 'stop' }): RobotStop {
  return {
    resume: resume === true,
    ...(moved && { moved }),
    ...(makeWay !== undefined && { makeWay }),
  };
}

export class Robot {
  private readonly getClear: (() => unknown) | undefined;
  private readonly read: ReturnType<typeof robotReportReader>;
  private body: ReportSink | null = null;
  private readonly reported = new Reported<RobotFields>();
  private watch: SilenceWatch | null = null;
  private running: RunningTurn | null = null;
  private isClearing = false;
  /** The pad of a turn that arrived before the robot could take it. Turns never overlap. */
  private called: string | null = null;
  private take: ((turn: Turn) => unknown) | null = null;
  private begin: (task: RobotTask) => void = () => {};
  private task: RobotTask | null = null;
  private halt: (stop: RobotStop) => void = () => {};
  /** Set if the last command was `stop`, so that no turn or departure may start. */
  private stop: RobotStop | null = null;
  /** Where the program has reported the robot outside a turn, unless that is `away`. */
  private ownDockState: Pick<RobotFields, 'place' | 'pad'> | null = null;
  /** Why the last departure failed. It is an alarm, because a fault would prevent a retry. */
  private leaveError: string | null = null;
  /** The fault of a robot that cannot get clear by itself. */
  private blockingFault: string | null = null;
  /** The robot has reported `docked`, and either has a sensor or has not been told to move since. */
  private isDocked = false;
  /** The robot has been carried since it was last told to move. */
  private areMovesForgotten = false;
  /** Since the last docking. `getClear` hides these errors from the member, which sees only a miss. */
  private crashes = { count: 0, text: '' };

  constructor(getClear: (() => unknown) | undefined, warn: (text: string) => void = () => {}) {
    this.getClear = getClear;
    this.read = robotReportReader(warn);
  }

  /** Call it once, with what receives the robot's reports. */
  reportTo(body: ReportSink): void {
    this.body = body;
    body.hear({ place: 'away' });
  }

  /** Makes the battery unknown if its regular reports stop. The caller closes the watch. */
  watchBattery(ports: TimePorts): SilenceWatch {
    this.watch ??= new SilenceWatch('battery', ports, (field) => this.say({}, [field]));
    return this.watch;
  }

  joined({ ended, close }: JoinedMember): SwarmRobot {
    return {
      ended,
      close,
      report: (values) => this.report(values),
      onTurn: (take) => {
        this.take = take;
        this.driveIfCalled();
      },
      onTask: (begin) => {
        this.begin = begin;
        if (this.task !== null) begin(this.task);
      },
      onStop: (halt) => {
        this.halt = halt;
        if (this.stop) halt({ ...this.stop, resume: false });
      },
    };
  }

  private report(given: RobotFields): void {
    const { values, bad } = this.read(given);
    const { place, pad = this.ownDockState?.pad ?? null } = values;
    const isInTurn = this.running !== null && !this.areMovesForgotten;
    if (!isInTurn && place !== undefined) this.ownDockState = { place, pad };
    else if (this.ownDockState !== null) this.ownDockState = { ...this.ownDockState, pad };
    this.watch?.hear(values);
    // Turns keep the place current, so the TypeError is enough for a bad one.
    this.say(
      values,
      bad.filter(({ key }) => key !== 'place'),
    );
    throwIfMistake(bad);
  }

  private say(values: RobotFields, bad: readonly BadField[] = []): void {
    const { place, pad: _, ...lasting } = values;
    this.reported.update(lasting, bad);
    if (place !== undefined) this.isDocked = place === 'docked';
    if (place === 'away') {
      this.ownDockState = null;
      this.leaveError = null;
    }
    if (place === 'docked') this.crashes = { count: 0, text: '' };
    const crash = this.crashes.count >= MAX_CRASHES ? this.crashes.text : null;
    const alarm = joinProblems([this.leaveError, crash, this.reported.values.alarm]);
    this.body!.hear({ ...values, alarm }, bad);
  }

  obey(order: RobotOrder): void {
    if (order.do === 'report') return;
    this.watch?.commanded(order.do);
    const { running } = this;
    const wasCalled = this.called !== null;
    const isIdle = running === null && !this.isClearing;
    this.stop = order.do === 'stop' ? stopOf(order) : null;
    this.task = null;
    this.called = null;
    // Handlers run in a microtask, after the state has changed, because they may throw.
    switch (order.do) {
      case 'approach':
        this.called = order.pad;
        this.isDocked = false;
        // The handler of a forgotten turn may back off, so it has waited until the robot may drive.
        if (this.areMovesForgotten) running?.end();
        this.driveIfCalled();
        break;
      case 'leave':
        this.areMovesForgotten = false;
        this.isDocked &&= this.reported.values.roostDockSensor === true;
        if (!isIdle) running?.end();
        else if (wasCalled) this.isClear();
        // Without getClear, the robot cannot try, so only its current can keep the pads blocked.
        else if (order.undock && !this.getClear) queueMicrotask(() => this.isClear());
        else void this.clear(new Error('it had not left the pad when the program last exited'));
        break;
      case 'stop':
        running?.stop();
        if (isIdle && wasCalled) this.isClear();
        queueMicrotask(() => this.halt(stopOf(order)));
        if (order.moved) queueMicrotask(() => this.acceptMoved());
        break;
      case 'work':
      case 'wait':
        this.task = order;
        queueMicrotask(() => this.begin(order));
        break;
    }
  }

  private acceptMoved(): void {
    const { roostDockSensor, roostInLane = null, fault } = this.reported.values;
    const place = placeFrom({
      hasContact: this.isDocked && roostDockSensor !== false,
      isInLane: roostInLane,
      isMoved: true,
      remembered: 'leaving',
    });
    if (place !== 'away') return;
    this.areMovesForgotten = true;
    this.say({ place, ...(fault === this.blockingFault && { fault: null }) });
  }

  /** Returns whether a turn was started. */
  private driveIfCalled(): boolean {
    const { called, take, running, isClearing } = this;
    if (called === null || take === null || running !== null || isClearing) return false;
    this.drive(called);
    return true;
  }

  private drive(pad: string): void {
    this.called = null;
    this.areMovesForgotten = false;
    const abort = new AbortController();
    const over = Promise.withResolvers<void>();
    let isDocked = false;
    const running: RunningTurn = {
      stop() {
        if (!isDocked) abort.abort();
      },
      end() {
        running.stop();
        over.resolve();
      },
    };
    this.running = running;
    const turn: Turn = {
      pad,
      signal: abort.signal,
      over: over.promise,
      docked: () => {
        if (this.running !== running || abort.signal.aborted) return;
        isDocked = true;
        this.say({ place: 'docked' });
      },
    };
    const taken = (async () => this.take!(turn))();
    taken.then(
      () => this.isClear(),
      (error: unknown) => {
        if (!isDocked && !abort.signal.aborted && this.getClear) {
          const text = `onTurn keeps failing before the robot has docked: ${errorMessage(error)}`;
          this.crashes = { count: this.crashes.count + 1, text };
        }
        // A handler that honours the abort signal throws, and is clear of the pad by then.
        if (abort.signal.aborted && !isDocked && this.getClear === undefined) this.isClear();
        else void this.clear(error);
      },
    );
  }

  /** Gets the robot clear when it may be at a pad and no turn is driving it. */
  private async clear(why: unknown): Promise<void> {
    this.running = null;
    if (this.areMovesForgotten) return this.endForgottenMove();
    if (this.getClear === undefined) {
      this.called = null;
      if (this.ownDockState !== null) this.failToLeave(NO_GET_CLEAR);
      else {
        const fault = `the robot may be blocking a pad: ${errorMessage(why)}; ${CLEAR_BY_HAND}`;
        this.blockingFault = truncateText(fault);
        this.say({ fault: this.blockingFault });
      }
      return;
    }
    // The next `leave` runs getClear.
    if (this.stop) return;
    this.isClearing = true;
    try {
      await this.getClear();
      this.isClear();
    } catch (error) {
      this.isClearing = false;
      if (this.areMovesForgotten) return this.endForgottenMove();
      this.called = null;
      this.failToLeave(`the robot could not back off, and will try again: ${errorMessage(error)}`);
    }
  }

  private endForgottenMove(): void {
    if (this.ownDockState === null) this.isClear();
    else this.driveIfCalled();
  }

  private failToLeave(reason: string): void {
    this.leaveError = reason;
    this.say({});
  }

  private isClear(): void {
    this.running = null;
    this.isClearing = false;
    if (!this.driveIfCalled()) this.say({ place: 'away' });
  }
}
