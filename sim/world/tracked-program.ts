/**
 * A program with dock() and undock(), as a library runs it, behind the firmware's real adapter and
 * docking rules. Its place never comes from the body's true position.
 */
import { FunctionProgram } from '../../hardware/program/function-program.ts';
import { commandOf, type LibraryOrder, type RobotOrder } from '../../hardware/program/messages.ts';
import type { OwnRobot } from '../../hardware/program/own-robot.ts';
import type {
  BodyReport,
  Docking,
  DockState,
  Move,
  MoveResult,
  Step,
  StepReport,
} from '../../src/roles/index.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import type { ProgramKind } from './fleet.ts';
import { fieldsOf, makeAdapter, type Program, type ProgramPorts } from './program.ts';

const STOP = { do: 'stop' } as const;
/** undock() gives up after this multiple of its usual time. dock() never does. */
const UNDOCK_PATIENCE = 2;
/** Added to each wake-up time so that rounding never wakes the program early. */
const EPSILON_MS = 1e-3;
/** In body time. A real call takes time, so one that fails at once and is repeated must not stop the clock. */
const CALL_MS = 10;

export class TrackedProgram implements Program {
  readonly adapter: OwnRobot;
  private readonly ports: ProgramPorts;
  private readonly kind: ProgramKind;
  private readonly functions: FunctionProgram;
  /** Looks at the result of the running call. */
  private readonly callTimer: Timer;
  private report: BodyReport;
  private place: DockState;
  private step: Step | null = null;
  private done: Pick<StepReport, 'step' | 'result'> = { step: 0, result: null };
  private call: { readonly move: Move; readonly sinceMs: number } | null = null;
  private isLaneRefuted = false;

  constructor(ports: ProgramPorts, kind: ProgramKind) {
    const { body, disk, pads } = ports;
    this.ports = ports;
    this.kind = kind;
    this.report = body.report();
    // A file that cannot be written may be out of date.
    this.place = disk.hasFailed ? 'leaving' : disk.programPlace;
    this.callTimer = this.makeTimer(() => this.send());
    this.functions = new FunctionProgram({
      clock: { nowMs: () => this.bodyMs },
      makeTimer: (fire) => this.makeTimer(fire),
      send: (order) => this.obey(order),
      onChange: (values) => this.adapter.hear({ ...values, ...this.statedLane }),
      onNotice() {},
    });
    this.adapter = makeAdapter(ports, (order: RobotOrder) => {
      if (order.do === 'report') return;
      body.announce(commandOf(order, pads));
      this.functions.obey(kind.ignoresMoved && 'moved' in order ? STOP : order);
    });
    this.send();
    body.isOutOfControl ||= this.isLost;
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
    return this.contacts === true || this.lane === true;
  }

  get hasNoSensor(): boolean {
    return !this.has('contacts') && !this.has('lane');
  }

  get isPaused(): boolean {
    return this.docking.setbacks.fault(this.bodyMs) !== null;
  }

  hear(report: BodyReport): void {
    this.report = report;
    this.send();
  }

  /** A deployment restarts the program, but not the member. */
  replace(): void {
    const { disk } = this.ports;
    this.adapter.awaitSuccessor();
    this.functions.lost();
    this.obey(STOP);
    this.place = disk.hasFailed ? 'leaving' : disk.programPlace;
    this.send();
  }

  private get docking(): Docking {
    return this.functions.docking!;
  }

  private has(sensor: ProgramKind['sensors'][number]): boolean {
    return this.kind.sensors.includes(sensor) && !(sensor === 'lane' && this.isLaneRefuted);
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

  /** A program that ignores its lane sensor only reports it. */
  private get statedLane(): { roostInLane?: boolean | null } {
    return this.kind.ignoresMoved ? { roostInLane: this.lane } : {};
  }

  private obey({ roostStep: step, ...order }: LibraryOrder): void {
    if (step?.id === this.step?.id) return;
    const { body, pads } = this.ports;
    const move = order.do === 'approach' ? 'dock' : order.do === 'leave' ? 'undock' : null;
    this.step = step ?? null;
    this.isLaneRefuted ||= step?.verdict === false;
    this.call = move && { move, sinceMs: this.bodyMs };
    this.save(move ? 'leaving' : (step?.place ?? this.place));
    if (order.do !== 'report') body.drive(commandOf(order as typeof STOP, pads));
    this.callTimer.set(this.bodyMs + (move ? CALL_MS : 0));
  }

  private save(place: DockState): void {
    const { disk } = this.ports;
    this.place = place;
    if (!disk.hasFailed) disk.programPlace = place === 'approaching' ? 'leaving' : place;
  }

  /** Completes the step, unless its call is still running. */
  private collect(): void {
    const { call, ports, step } = this;
    if (step === null || step.id === this.done.step) return;
    const isCut = call === null || this.report.fault !== null;
    const result = isCut ? null : this.resultOf(call.move, this.bodyMs - call.sinceMs);
    if (call && !isCut && result === null) return;
    this.call = null;
    this.done = { step: step.id, result };
    if (call) ports.body.drive(STOP);
    if (result?.failure === null) this.save(call!.move === 'dock' ? 'docked' : 'away');
  }

  /** Null while the function runs. */
  private resultOf(move: Move, tookMs: number): MoveResult | null {
    if (tookMs < CALL_MS) return null;
    const { body, speed } = this.ports;
    const { dockState, defects } = body;
    if (dockState === (move === 'dock' ? 'docked' : 'away') && !defects.isJammed)
      return { failure: null, tookMs };
    const leftMs = UNDOCK_PATIENCE * body.undockMs * speed - tookMs;
    const hasMissed = dockState !== 'approaching' && !defects.isJammed;
    if (move === 'dock' ? hasMissed : leftMs <= 0)
      return { failure: `${move}() returned False`, tookMs };
    if (move === 'undock') this.callTimer.set(this.bodyMs + leftMs);
    return null;
  }

  private send(): void {
    this.collect();
    const { ports, place, contacts, step } = this;
    const hasLane = this.has('lane') && !this.kind.ignoresMoved;
    const isDocked = contacts ?? place === 'docked';
    const roostMoves: StepReport = {
      ...this.done,
      names: { dock: 'dock', undock: 'undock', docked: this.has('contacts') ? 'docked' : null },
      contacts,
      trustsContacts: true,
      lane: hasLane ? 'proven' : null,
      inLane: step?.lane ? this.lane : null,
      setbacks: step?.setbacks ?? 0,
    };
    const pad = isDocked ? (ports.pads[ports.body.onPad ?? -1] ?? null) : null;
    const report = { ...fieldsOf(this.report), place, roostMoves, ...(this.has('pad') && { pad }) };
    this.adapter.hear({ ...this.functions.hear(report, []), ...this.statedLane });
  }

  /** A timer in body time. */
  private makeTimer(fire: () => void): Timer {
    const { schedule, speed, act } = this.ports;
    let dueMs: number | null = null;
    return {
      set(atMs) {
        if (atMs === dueMs) return;
        dueMs = atMs;
        if (atMs === null) return;
        schedule.at(Math.max(atMs / speed, schedule.nowMs) + EPSILON_MS, () => {
          if (dueMs !== atMs) return;
          dueMs = null;
          act(fire);
        });
      },
    };
  }
}
