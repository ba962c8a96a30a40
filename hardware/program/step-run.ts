/**
 * One run of a library: turns the decisions of the docking rules into steps, and the library's
 * reports into their input. Pure.
 */

import {
  Docking,
  type DockState,
  type Move,
  type Readings,
  type Step,
  type StepReport,
} from '../../src/roles/index.ts';
import type { LibraryOrder, RobotFields, RobotOrder } from './messages.ts';
import { joinProblems } from './reported.ts';

type Order = Exclude<RobotOrder, { do: 'report' }>;

export class StepRun {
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
