/**
 * A program with dock() and undock(), as the Python module runs it, behind the firmware's real
 * adapter. Its place comes from tracked-docking.ts, and never from the body's true position.
 */
import { commandOf, type RobotOrder } from '../../hardware/program/messages.ts';
import type { OwnRobot } from '../../hardware/program/own-robot.ts';
import type { BodyCommand, BodyReport } from '../../src/roles/index.ts';
import type { ProgramKind } from './fleet.ts';
import { fieldsOf, makeAdapter, type Program, type ProgramPorts } from './program.ts';
import { type Move, TrackedDocking } from './tracked-docking.ts';

type Order = Exclude<RobotOrder, { do: 'report' }>;

const STOP: Order = { do: 'stop' };
const PAUSE = 'the robot pauses between attempts to undock; check it, and run roost resume';
/** undock() gives up after this multiple of its usual time. dock() never does. */
const UNDOCK_PATIENCE = 2;
/** Added to each wake-up time so that rounding never wakes the program early. */
const EPSILON_MS = 1e-3;
const NEVER = Number.POSITIVE_INFINITY;

/** A real call takes time, so one that fails at once and is repeated must not stop the clock. */
const MAX_INSTANT_CALLS = 10;
const CALL_MS = 100;

export class TrackedProgram implements Program {
  private calledAtMs = -1;
  private instantCalls = 0;
  readonly adapter: OwnRobot;
  private readonly ports: ProgramPorts;
  private readonly kind: ProgramKind;
  private docking: TrackedDocking;
  private order: Order = STOP;
  /** The function that is running. It has no result before the body has reacted to it. */
  private call: { readonly move: Move; readonly sinceMs: number; hasBegun: boolean } | null = null;
  /** What the motors were last told outside a call. */
  private resting: Order | null = null;
  private report: BodyReport;
  private wakeAtMs = NEVER;

  constructor(ports: ProgramPorts, kind: ProgramKind) {
    this.ports = ports;
    this.kind = kind;
    this.report = ports.body.report();
    this.docking = this.load();
    this.adapter = makeAdapter(ports, (order) => this.obey(order));
    this.step();
    ports.body.isOutOfControl ||= this.isLost;
  }

  get isUnsure(): boolean {
    return this.docking.isGuess && this.docking.place === 'away' && !this.has('lane');
  }

  get isLost(): boolean {
    const { body } = this.ports;
    if (body.dockState === 'away') return false;
    return this.docking.place === 'away' || (body.isUnbidden && !this.has('contacts'));
  }

  get seemsDocked(): boolean {
    const { body } = this.ports;
    if (body.dockState !== 'away') return false;
    if (this.call?.move === 'undock' && !body.defects.isJammed) return false;
    // With a lane sensor, only the attempt to dock may keep the pad.
    if (this.has('lane')) return this.docking.move === 'dock' || body.defects.dockInverted;
    return this.docking.place !== 'away' && this.adapter.report().place !== 'away';
  }

  get sensesPad(): boolean {
    const { body } = this.ports;
    return this.contacts === true || (this.has('lane') && body.dockState !== 'away');
  }

  get hasNoSensor(): boolean {
    return !this.has('contacts') && !this.has('lane');
  }

  get isPaused(): boolean {
    return this.docking.isPaused(this.bodyMs);
  }

  hear(report: BodyReport): void {
    this.report = report;
    this.step();
  }

  /** A deployment restarts the program, but not the member. */
  replace(): void {
    this.adapter.awaitSuccessor();
    this.docking = this.load();
    this.order = STOP;
    this.step();
  }

  private has(sensor: ProgramKind['sensors'][number]): boolean {
    return this.kind.sensors.includes(sensor);
  }

  private get bodyMs(): number {
    return this.ports.schedule.nowMs * this.ports.speed;
  }

  private get contacts(): boolean | null {
    const { onPad, defects } = this.ports.body;
    return this.has('contacts') ? (onPad !== null) !== defects.dockInverted : null;
  }

  /** A body that has set out may stop anywhere, so its lane begins there. */
  private get lane(): boolean | null {
    return this.has('lane') ? this.ports.body.dockState !== 'away' : null;
  }

  private load(): TrackedDocking {
    const { disk } = this.ports;
    // A file that cannot be written may be out of date.
    return new TrackedDocking(disk.hasFailed ? 'leaving' : disk.programPlace, () => ({
      contacts: this.contacts,
      lane: this.kind.ignoresMoved ? null : this.lane,
    }));
  }

  private obey(given: RobotOrder): void {
    if (given.do === 'report') return;
    const { body, pads } = this.ports;
    body.announce(commandOf(given, pads));
    const isIgnored = given.do === 'stop' && given.moved && this.kind.ignoresMoved;
    const order = isIgnored ? STOP : given;
    const isRedirected = 'pad' in order && 'pad' in this.order && order.pad !== this.order.pad;
    if (isRedirected) this.call = null;
    this.order = order;
    this.resting = null;
    this.docking.hear(order);
    this.drive();
    this.stepAfterBody();
  }

  private step(): void {
    const { docking, ports } = this;
    this.collect();
    docking.update(this.bodyMs, this.fault !== null);
    this.drive();
    this.setTimer();
    const { place, alarm } = docking;
    const { onPad } = ports.body;
    this.adapter.hear({
      ...fieldsOf(this.report),
      place,
      fault: this.fault,
      alarm: alarm ?? this.report.alarm,
      roostDockSensor: this.has('contacts'),
      ...(this.has('pad') && {
        pad: place === 'docked' ? (ports.pads[onPad ?? -1] ?? null) : null,
      }),
      ...(this.has('lane') && { roostInLane: this.lane }),
    });
  }

  private get fault(): string | null {
    return this.report.fault ?? (this.isPaused ? PAUSE : null);
  }

  /** Ends the running call if it has a result. */
  private collect(): void {
    const { call, ports } = this;
    if (!call?.hasBegun) return;
    const { dockState, defects } = ports.body;
    const isDone = dockState === (call.move === 'dock' ? 'docked' : 'away');
    const hasSucceeded = isDone && !defects.isJammed;
    const hasMissed = dockState !== 'approaching' && !defects.isJammed;
    const hasFailed = call.move === 'dock' ? hasMissed : ports.schedule.nowMs >= this.givesUpAtMs;
    if (!hasSucceeded && !hasFailed) return;
    this.call = null;
    this.docking.finish(call.move, hasSucceeded, this.bodyMs);
  }

  private get givesUpAtMs(): number {
    const { call, ports } = this;
    return call?.move === 'undock' ? call.sinceMs + UNDOCK_PATIENCE * ports.body.undockMs : NEVER;
  }

  /** Starts or cancels the function that should be running. */
  private drive(): void {
    const { docking, order } = this;
    const { body, disk, pads, schedule } = this.ports;
    const move = this.fault === null ? docking.move : null;
    if (move === null) {
      const mayRun = order.do === 'stop' || (docking.place === 'away' && this.fault === null);
      const resting = mayRun && order.do !== 'approach' && order.do !== 'leave' ? order : STOP;
      if (resting !== this.resting) body.drive(commandOf(resting, pads));
      [this.call, this.resting] = [null, resting];
    } else if (move !== this.call?.move) {
      this.instantCalls = this.calledAtMs === schedule.nowMs ? this.instantCalls + 1 : 0;
      this.calledAtMs = schedule.nowMs;
      if (this.instantCalls > MAX_INSTANT_CALLS) {
        this.stepAfterBody(CALL_MS);
        return;
      }
      const call = { move, sinceMs: schedule.nowMs, hasBegun: false };
      [this.call, this.resting] = [call, null];
      docking.prepare();
      const leave: BodyCommand = { do: 'leave' };
      body.drive(move === 'dock' ? commandOf(order, pads) : leave);
      schedule.after(0, () => {
        call.hasBegun = true;
      });
      this.stepAfterBody();
    }
    if (!disk.hasFailed)
      disk.programPlace = docking.memory === 'approaching' ? 'leaving' : docking.memory;
  }

  private stepAfterBody(delayMs = 0): void {
    this.ports.schedule.after(delayMs, () => this.ports.act(() => this.step()));
  }

  private setTimer(): void {
    const { schedule, speed, act } = this.ports;
    const dueMs = Math.min(this.docking.dueMs(this.bodyMs) / speed, this.givesUpAtMs);
    if (dueMs >= this.wakeAtMs) return;
    this.wakeAtMs = dueMs;
    schedule.at(Math.max(dueMs, schedule.nowMs) + EPSILON_MS, () => {
      if (this.wakeAtMs !== dueMs) return;
      this.wakeAtMs = NEVER;
      act(() => this.step());
    });
  }
}
