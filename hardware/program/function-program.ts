/**
 * Applies the docking rules to a program that consists of functions, as with `runRobot` and the
 * Python module. To Roost, the two together are an ordinary program. Any other program's commands
 * and reports pass through.
 */

import {
  Docking,
  type DockState,
  type Move,
  type Readings,
  type Step,
  type StepReport,
} from '../../src/roles/index.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';
import type { BadField, LibraryOrder, ProgramFields, RobotFields, RobotOrder } from './messages.ts';
import { joinProblems } from './reported.ts';

interface FunctionPorts {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
  /** Sends a command to the program. */
  send(order: LibraryOrder): void;
  /** Receives a report that has changed without one from the program, never from within `obey`. */
  onChange(values: RobotFields, bad: readonly BadField[]): void;
  onNotice(text: string): void;
}

export class FunctionProgram {
  private readonly ports: FunctionPorts;
  private readonly timer: Timer;
  private readonly warnings = new Set<string>();
  private run: Run | null = null;
  private bad: readonly BadField[] = [];
  private isHung = false;

  constructor(ports: FunctionPorts) {
    this.ports = ports;
    this.timer = ports.makeTimer(() => {
      if (this.run && !this.isHung) ports.onChange(this.advance(this.run), this.bad);
    });
  }

  /** Null unless the running program has reported its functions. */
  get docking(): Docking | null {
    return this.run?.docking ?? null;
  }

  obey(order: RobotOrder): void {
    const { run, ports } = this;
    if (run === null || order.do === 'report') ports.send(order);
    else {
      run.obey(order, ports.clock.nowMs());
      this.timer.set(ports.clock.nowMs());
    }
  }

  /** Returns what the program's report means to Roost. */
  hear({ roostMoves, ...values }: ProgramFields, bad: readonly BadField[]): RobotFields {
    const { clock, send } = this.ports;
    this.isHung = false;
    if (!roostMoves) return this.run ? {} : values;
    this.bad = bad;
    this.run ??= new Run(values, roostMoves, clock.nowMs(), send, (text) => this.warnOnce(text));
    this.run.hear(values, roostMoves, clock.nowMs());
    return this.advance(this.run);
  }

  /** Unless the program is only hung, its successor starts from what it has saved. */
  lost({ isHung = false } = {}): void {
    this.isHung = isHung;
    if (!isHung) this.run = null;
    this.timer.set(null);
  }

  private advance(run: Run): RobotFields {
    const nowMs = this.ports.clock.nowMs();
    run.advance(nowMs);
    const dueMs = run.docking.dueMs(nowMs);
    this.timer.set(Number.isFinite(dueMs) ? dueMs : null);
    return run.report(nowMs);
  }

  private warnOnce(text: string): void {
    if (!this.warnings.has(text)) this.ports.onNotice(text);
    this.warnings.add(text);
  }
}

type Order = Exclude<RobotOrder, { do: 'report' }>;

/** One run of the program: turns the rules' decisions into steps, and their completion into input. */
class Run {
  readonly docking: Docking;
  private readonly send: (order: LibraryOrder) => void;
  private values: RobotFields;
  private order: Order = { do: 'stop' };
  private step: Step;
  /** The library has completed `step`. */
  private isComplete = true;
  /** The library's place, unless the program has reported another. */
  private knownPlace: DockState;
  private call: { readonly move: Move; readonly sinceMs: number } | null = null;
  /** The library may be running a function. */
  private mayDrive = false;
  /** The library has yet to get `order`, if that is to work, wait or stop. */
  private isOrderDue = false;
  /** A check of the lane sensor has been answered, which the next step tells the library. */
  private checked: { readonly verdict: boolean | null } | null = null;

  constructor(
    values: RobotFields,
    report: StepReport,
    nowMs: number,
    send: (order: LibraryOrder) => void,
    warn: (text: string) => void,
  ) {
    const readings = readingsOf(values, report);
    const { place, setbacks } = readings;
    this.docking = new Docking(readings, nowMs, warn);
    this.send = send;
    this.values = values;
    this.knownPlace = place;
    this.step = { id: report.step, place, setbacks, isPaused: false, lane: null, verdict: null };
  }

  report(nowMs: number): RobotFields {
    const { docking, values } = this;
    return {
      ...values,
      place: docking.place,
      fault: joinProblems([docking.setbacks.fault(nowMs), values.fault]),
      alarm: joinProblems([docking.alarm, values.alarm]),
      roostDockSensor: docking.isSensed,
      roostInLane: docking.inLane ?? values.roostInLane ?? null,
    };
  }

  obey(order: Order, nowMs: number): void {
    const before = this.order;
    this.order = order;
    this.isOrderDue = true;
    this.docking.obey(order);
    if ('pad' in order && 'pad' in before && order.pad !== before.pad) this.abandon(nowMs);
    // The Python module measures an undocking against Roost's repetition.
    if (order.do === 'leave' && before.do === 'leave' && this.call?.move === 'undock')
      this.send({ do: 'leave', roostStep: this.step });
    this.advance(nowMs);
  }

  hear(values: RobotFields, report: StepReport, nowMs: number): void {
    const { docking, step, call } = this;
    const readings = readingsOf(values, report);
    this.values = values;
    docking.sense(readings);
    this.isComplete = report.step === step.id;
    if (!this.isComplete) return;
    if (call) {
      if (report.result) docking.finish(report.result, nowMs);
      else this.abandon(nowMs);
      this.call = null;
      this.mayDrive = false;
    } else if (readings.place !== this.knownPlace) docking.adopt(readings.place, nowMs);
    this.knownPlace = readings.place;
    if (call || step.lane !== docking.laneQuestion) return;
    const verdict = step.lane && docking.hearLane(report.inLane, nowMs);
    if (step.lane === 'check') this.checked = { verdict };
    else docking.weighStatement(nowMs);
  }

  advance(nowMs: number): void {
    const { docking, order } = this;
    docking.update(nowMs, this.mayDrive);
    if (this.call?.move !== docking.move) this.abandon(nowMs);
    if (this.call) return;
    const { move, laneQuestion } = docking;
    const isAnswered =
      laneQuestion === null || (this.isComplete && this.step.lane === laneQuestion);
    if (move && isAnswered && docking.mayBegin(nowMs)) {
      docking.begin();
      this.call = { move, sinceMs: nowMs };
      this.mayDrive = true;
      this.direct(move === 'dock' ? order : { do: 'leave' }, nowMs);
    } else this.rest(nowMs);
  }

  /** Only a robot that is clear of the pads may work or make way. */
  private rest(nowMs: number): void {
    const { docking, order, step, mayDrive: couldDrive } = this;
    const isTask = order.do === 'work' || order.do === 'wait' || 'makeWay' in order;
    const isPaused = docking.setbacks.fault(nowMs) !== null;
    const isNew = this.isOrderDue && (isTask || order.do === 'stop');
    const resume = isNew && 'resume' in order && { resume: order.resume };
    this.isOrderDue = false;
    this.mayDrive = isTask && docking.place === 'away' && !isPaused;
    if (isNew || this.mayDrive !== couldDrive)
      this.direct(this.mayDrive ? order : { do: 'stop', ...resume }, nowMs);
    else if (
      this.checked ||
      docking.memory !== this.knownPlace ||
      docking.setbacks.count !== step.setbacks ||
      isPaused !== step.isPaused ||
      docking.laneQuestion !== step.lane
    )
      this.direct({ do: 'report' }, nowMs);
  }

  private abandon(nowMs: number): void {
    if (this.call) this.docking.abandon(this.call.move, nowMs - this.call.sinceMs);
    this.call = null;
  }

  private direct(order: RobotOrder, nowMs: number): void {
    const { memory, setbacks, laneQuestion } = this.docking;
    this.step = {
      id: this.step.id + 1,
      place: memory,
      setbacks: setbacks.count,
      isPaused: setbacks.fault(nowMs) !== null,
      lane: this.call ? null : laneQuestion,
      verdict: this.checked?.verdict ?? null,
    };
    this.checked = null;
    this.isComplete = false;
    this.knownPlace = memory;
    this.send({ ...order, roostStep: this.step });
  }
}

function readingsOf(values: RobotFields, report: StepReport): Readings {
  return {
    ...report,
    place: values.place ?? 'leaving',
    percent: values.battery ?? null,
    isCharging: values.charging === true,
    hasFault: values.fault != null,
    isSensorStated: values.roostDockSensor ?? null,
    isInLaneStated: values.roostInLane ?? null,
  };
}
