/**
 * A simulated robot's body. It outlives the member's process, stays in place while the process is
 * down or frozen, may have defects, and stops when its battery is empty.
 */
import {
  type BodyCommand,
  type BodyReport,
  type DockState,
  USUAL_PACE,
  VirtualBody,
  type VirtualBodyOptions,
  type WayState,
} from '../../src/roles/index.ts';
import { type SimulatedBattery, type Supply, WEAK_SHARE } from './battery.ts';
import { type Defects, distort, NO_DEFECTS } from './defects.ts';
import type { JobProgram } from './jobs.ts';
import { LostNavigation } from './lost-navigation.ts';
import type { Schedule } from './schedule.ts';

/** The host of a body, which receives the body's reports. */
export interface BodyOwner {
  readonly index: number;
  readonly name: string;
  readonly nowMs: number;
  readonly schedule: Schedule;
  onBody(report: BodyReport): void;
  /** The body has made or broken contact with a pad. */
  onContacts(): void;
  /** Only with corridors: the body's dock state at `pad` has changed. */
  onPlace(place: DockState, pad: number): void;
  /** Whether the contacts of a pad give charge. */
  givesCharge(pad: number): boolean;
  /** The condition of a pad's charger. Default: it delivers the usual current. */
  supplyOf?(pad: number): Supply;
  /** Whether an obstacle stops robots on their way to a pad. */
  isBlocked?(pad: number): boolean;
  /** Whether another body is on the contacts of a pad. */
  isTaken(pad: number): boolean;
}

/** What a host needs from a body. One body serves all incarnations of its host. */
export interface SimulatedBody {
  readonly undockMs: number;
  /** The pad whose contacts the body touches, or null. */
  readonly onPad: number | null;
  /** The robot has switched itself off. Default: when it reports 0 %. */
  readonly isEmpty?: boolean | undefined;
  report(): BodyReport;
  command(command: BodyCommand): void;
  /** Stops all motion, because the process has exited. */
  halt(): void;
  /** Called when the process has restarted. */
  resume?(): void;
}

/** Watches what passes between a body and its role. */
export interface BodyListener {
  /** The role has given a command, whether or not the body obeys. */
  onDrive(command: BodyCommand): void;
  /** The body's true dock state or its pad has changed. */
  onMove(): void;
  /** The body is about to report to its role. */
  onReport(report: BodyReport): void;
}

export interface RobotBodyOptions extends VirtualBodyOptions {
  /** The body may get defects. It then misses an occupied pad, as bodies behind a corridor do. */
  readonly imperfect?: boolean;
  readonly makesWay?: boolean;
  /** Default: the body works whenever it may. */
  readonly jobs?: JobProgram | undefined;
  /** Default: a constant charge rate and an exact gauge. */
  readonly battery?: SimulatedBattery | undefined;
}

/** Added to each wake-up time so that rounding never wakes the body early. */
const EPSILON_MS = 1e-6;
const NEVER = Number.POSITIVE_INFINITY;
const STOP: BodyCommand = { do: 'stop' };
const WORK: BodyCommand = { do: 'work' };
export const AWAY: BodyReport = {
  place: 'away',
  batteryPercent: null,
  charging: null,
  fault: null,
  alarm: null,
};

export class RobotBody implements SimulatedBody {
  /** The next approach ends beside the pad. */
  missesNext = false;
  defects: Defects = NO_DEFECTS;
  /** A defect or a person, not the role, has moved the body. Reset once the body is away. */
  isOutOfControl = false;
  /** The body came to its pad without being sent there. Reset by an approach, or once it is away. */
  isUnbidden = false;
  /** A cable charges the body. It comes off when the body sets out for a pad or is carried. */
  isPlugged = false;
  onPad: number | null = null;
  /** The pad that the body is heading for or visited last. */
  pad = 0;
  readonly jobs: JobProgram | null;
  readonly battery: SimulatedBattery | null;
  /** Since it last docked, a defect or the pad has kept the body from charging. */
  wasDeniedCharge = false;
  /** The body's contacts conduct no current, even if it is docked. */
  hasSlipped = false;
  /** The capacity, as a multiple of the original one. */
  batterySize = 1;
  lostNavigation: LostNavigation | null = null;
  private nextBattery: { readonly size: number; readonly percent: number } | null = null;
  private dockedAtMs = NEVER;
  private readonly owner: BodyOwner;
  private readonly options: RobotBodyOptions;
  private readonly listener: BodyListener | null;
  private model: VirtualBody;
  /** The true state at the last change. */
  private truth: BodyReport;
  /** The last report to the role, including sensor defects. */
  private reported: BodyReport;
  private generation = 0;
  /** Work time of earlier models, which `replaceModel` has replaced. */
  private workedBeforeMs = 0;
  /** The current command, which a defect may be holding back. */
  private goal = WORK;
  private isHeld = false;
  private hadPower = false;
  /** The process has exited, and no new process has sent a command yet. */
  private isHalted = false;
  private isSelfDocking = false;
  private namesPad = false;
  private hasPower = true;
  private current = 1;

  constructor(owner: BodyOwner, options: RobotBodyOptions, listener: BodyListener | null = null) {
    this.owner = owner;
    this.options = options;
    this.listener = listener;
    const batteryPercent = Math.min(options.batteryPercent, options.battery?.kind.fullAt ?? 100);
    this.model = new VirtualBody({ ...options, batteryPercent }, owner.nowMs);
    this.truth = this.model.report(owner.nowMs);
    this.jobs = options.jobs ?? null;
    this.battery = options.battery ?? null;
    this.battery?.install(batteryPercent, this.batterySize);
    this.updateJobs();
    this.updateBattery();
    this.reported = this.toReport(this.truth);
    this.scheduleUpdate();
  }

  get undockMs(): number {
    return this.model.undockMs;
  }

  get fullAt(): number {
    return this.battery?.kind.fullAt ?? 100;
  }

  get isEmpty(): boolean | undefined {
    const { battery } = this;
    if (!battery)
      return this.defects.gaugeFrozenAt === null ? undefined : this.truth.batteryPercent === 0;
    return this.truth.batteryPercent! <= (battery.kind.emptyAt ?? 0) && battery.current <= 0;
  }

  report(): BodyReport {
    this.updateBattery();
    return this.toReport(this.model.report(this.owner.nowMs));
  }

  private withTrueLevel(report: BodyReport): BodyReport {
    const playback = this.battery?.playback;
    return playback ? { ...report, batteryPercent: playback.advance(this.owner.nowMs) } : report;
  }

  /** Applies the sensor defects, and adds what the program reports. */
  private toReport(truth: BodyReport): BodyReport {
    const isDocked = truth.place === 'docked';
    const shown = this.battery ? { ...truth, batteryPercent: this.battery.reading } : truth;
    const sensed = distort(shown, this.defects, isDocked && this.takesCharge);
    const known = this.lostNavigation?.extend(sensed, this.owner.nowMs) ?? sensed;
    const worked = this.jobs?.extend(known) ?? known;
    const report = this.options.makesWay ? { ...worked, way: this.way } : worked;
    const namesPad = this.namesPad && isDocked && report.place === 'docked';
    return namesPad ? { ...report, pad: this.pad } : report;
  }

  private get way(): WayState {
    if (this.goal.do === 'work' || !('makeWay' in this.goal)) return 'unmade';
    return this.defects.stuck === 'both' || this.defects.isJammed ? 'failed' : 'made';
  }

  private get takesCharge(): boolean {
    return (
      this.hasPower && !this.hasSlipped && this.defects.pause === null && this.supply !== 'dead'
    );
  }

  private get slipsAtMs(): number {
    const { slipsOnceAfterMs, slipsAfterMs } = this.defects;
    const afterMs = Math.min(slipsOnceAfterMs ?? NEVER, slipsAfterMs ?? NEVER);
    // Without a delay, not even the first report of a visit shows a current.
    return afterMs === 0 ? 0 : this.dockedAtMs + afterMs;
  }

  private updateSlip(): void {
    const { nowMs } = this.owner;
    const hasSlipped = nowMs >= this.slipsAtMs;
    if (hasSlipped === this.hasSlipped) return;
    this.hasSlipped = hasSlipped;
    this.model.setPower(this.takesCharge, nowMs);
  }

  private get supply(): Supply {
    return this.isPlugged ? 1 : (this.owner.supplyOf?.(this.pad) ?? 1);
  }

  /** Applies the current that the pad delivers and the battery takes. */
  private updateBattery(): void {
    const { model, battery, supply } = this;
    const { nowMs } = this.owner;
    if (battery) {
      const { place, batteryPercent } = this.withTrueLevel(model.report(nowMs));
      const isDocked = place === 'docked';
      const motors = {
        isDriving: !isDocked && place !== 'away',
        isWorking: model.isWorking(nowMs),
        isStopped: this.isHalted || this.isHeld || this.goal.do === 'stop',
      };
      const powered = this.isPlugged || (isDocked && this.takesCharge) ? supply : null;
      battery.update({ percent: batteryPercent!, supply: powered, ...motors }, nowMs);
    }
    const current = battery?.current ?? (typeof supply === 'number' ? supply : WEAK_SHARE);
    // Advancing the model more often would change its rounding, and so the runs of existing seeds.
    if (current !== this.current) model.setCurrent(current, nowMs);
    this.current = current;
  }

  setDefects(change: Partial<Defects>): void {
    this.defects = { ...this.defects, ...change };
    if ('pause' in change) this.model.setPower(this.takesCharge, this.owner.nowMs);
    if (change.isJammed) this.stopShortOfLane();
    const { navigationLoss: loss } = this.defects;
    this.lostNavigation = loss && (this.lostNavigation ?? new LostNavigation(loss));
    if ((this.isHeld || change.navigationLoss) && !this.isHalted) this.steer();
    else this.holdIfBlocked();
    if (this.defects.dockInverted && this.dockState !== 'away') this.isOutOfControl = true;
    this.update();
  }

  /** A body that stops before the lane is in no robot's way, so its true state is `away`. */
  private stopShortOfLane(): void {
    const { nowMs } = this.owner;
    const isShort = this.currentDockState() === 'approaching' && !this.model.hasReachedLane(nowMs);
    if (isShort) this.model.command({ do: 'leave' }, nowMs);
  }

  /** Switches the power of the contacts under the body. By default, only its charger has changed. */
  setPower(on = this.hasPower): void {
    this.hasPower = on;
    this.model.setPower(this.takesCharge, this.owner.nowMs);
    this.owner.schedule.after(0, () => this.update());
  }

  /** A person plugs in a body that is away from the pads, or unplugs it. */
  setPlugged(isPlugged: boolean): void {
    if (isPlugged === this.isPlugged || (isPlugged && this.currentDockState() !== 'away')) return;
    this.isPlugged = isPlugged;
    this.model.setPlugged(isPlugged, this.owner.nowMs);
    this.owner.schedule.after(0, () => this.update());
  }

  /** The true level, for observers. `report` would advance the model and change its rounding. */
  get batteryPercent(): number | null {
    return this.truth.batteryPercent;
  }

  /** The true dock state. */
  get dockState(): DockState {
    return this.truth.place;
  }

  /** The body is on a pad or in front of one, and has noticed that it cannot leave. */
  get isStranded(): boolean {
    const { place } = this.truth;
    return !!this.reported.isStranded && (place === 'docked' || place === 'leaving');
  }

  /** Another robot that drives to `pad` would hit this body. */
  isInTheWay(pad: number): boolean {
    const { place } = this.truth;
    if (pad !== this.pad || place === 'away') return false;
    return place !== 'approaching' || this.model.hasReachedLane(this.owner.nowMs);
  }

  /** The body can stand between the contacts and the open floor. */
  get hasLane(): boolean {
    return !!this.options.hasLane || !!this.options.corridors;
  }

  /** The body is on a pad, driving to or from one, or waiting beside one. */
  get isNearPad(): boolean {
    return this.truth.place !== 'away' || this.goal.do === 'wait';
  }

  /** Total work time in virtual milliseconds. */
  get workedMs(): number {
    return this.workedBeforeMs + this.model.workedMs(this.owner.nowMs);
  }

  command(command: BodyCommand): void {
    this.announce(command);
    this.drive(command);
  }

  /** Notes a command that a program carries out with its own moves. */
  announce(command: BodyCommand): void {
    this.listener?.onDrive(command);
    // A robot that a person has put down may set out again just before their statement stops it.
    if (command.do === 'stop' && command.moved) this.stopShortOfLane();
  }

  drive(command: BodyCommand): void {
    if (this.ignores(command)) this.isOutOfControl ||= this.currentDockState() !== 'away';
    else this.obey(command.do === 'approach' ? this.misdirect(command) : command);
  }

  private misdirect(command: BodyCommand & { do: 'approach' }): BodyCommand {
    const { swap } = this.defects;
    if (!swap?.pads.includes(command.pad)) return command;
    this.namesPad = swap.named;
    this.isOutOfControl = true;
    return { ...command, pad: swap.pads[1 - swap.pads.indexOf(command.pad)]! };
  }

  private ignores(command: BodyCommand): boolean {
    const { defects } = this;
    if (command.do === 'stop' && defects.ignoresStop)
      this.defects = { ...defects, ignoresStop: false };
    if (command.do === 'leave' && defects.leavesToIgnore > 0 && this.currentDockState() !== 'away')
      this.defects = { ...defects, leavesToIgnore: defects.leavesToIgnore - 1 };
    return this.defects !== defects;
  }

  private obey(command: BodyCommand): void {
    const isInFront = this.lostNavigation && this.currentDockState() === 'leaving';
    if (command.do === 'approach' && this.onPad === null && !isInFront) this.headFor(command.pad);
    if (command.do === 'approach') this.setPlugged(false);
    this.isSelfDocking &&= command.do !== 'approach';
    this.isUnbidden &&= command.do !== 'approach';
    if (command.do !== 'work' && command.do !== 'leave') this.jobs?.interrupt(this.workedMs);
    this.goal = command;
    this.isHalted = false;
    this.steer();
    // Deferred: a report is a separate input and must not arrive during the command.
    this.owner.schedule.after(0, () => this.update());
  }

  private headFor(pad: number): void {
    const hasTurned = pad !== this.pad && this.dockState !== 'away';
    this.pad = pad;
    if (hasTurned) this.listener?.onMove();
  }

  private steer(): void {
    const { model, goal } = this;
    const { nowMs } = this.owner;
    const dockState = this.currentDockState();
    this.isHeld = false;
    if (this.lostNavigation) {
      this.lostNavigation.steer(model, goal, this.pad, nowMs);
      this.isHeld = true;
      this.isOutOfControl ||= dockState !== 'away';
    } else if (!this.isImmobileAt(dockState)) {
      // Work and waiting happen away from the pads, so both cancel a self-docking trip.
      const isCalledAway = goal.do === 'work' || goal.do === 'wait';
      if (this.isSelfDocking && isCalledAway && dockState === 'approaching')
        model.command({ do: 'leave' }, nowMs);
      model.command(goal, nowMs);
    }
    this.holdIfBlocked();
  }

  private isImmobileAt(dockState: DockState): boolean {
    const { driveFault, isJammed, stuck } = this.defects;
    return driveFault || isJammed || (stuck === 'both' && dockState !== 'away');
  }

  private holdIfBlocked(): void {
    const { stuck } = this.defects;
    const dockState = this.currentDockState();
    const isImmobile = this.isImmobileAt(dockState);
    const isBlocked = stuck !== null || this.owner.isBlocked?.(this.pad);
    if (!isImmobile && (!isBlocked || dockState !== 'approaching')) return;
    this.model.command(STOP, this.owner.nowMs);
    this.isHeld = true;
    if (isImmobile && dockState !== 'away') this.isOutOfControl = true;
  }

  private currentDockState(): DockState {
    return this.model.report(this.owner.nowMs).place;
  }

  halt(): void {
    this.isHalted = true;
    if (this.lostNavigation && this.onPad !== null) {
      // The next driver has to find out again.
      this.lostNavigation.noticedAtMs = NEVER;
      this.reported = this.toReport(this.truth);
    }
    this.model.command(STOP, this.owner.nowMs);
  }

  /** Imperfect bodies and those with jobs or a custom pace resume work. Others await a command. */
  resume(): void {
    const { pace, imperfect, jobs } = this.options;
    if ((pace || imperfect || jobs) && this.onPad === null) this.obey(WORK);
  }

  /** Drives to a pad without a command, as real robots do for rain or a button press. */
  selfDock(pad: number, namesPad: boolean): void {
    if (this.currentDockState() !== 'away' || this.isImmobileAt('away') || this.lostNavigation)
      return;
    this.obey({ do: 'approach', pad });
    this.namesPad = namesPad;
    this.isSelfDocking = true;
    this.isOutOfControl = this.isUnbidden = true;
  }

  /** A person puts the body on a free pad. */
  putOnPad(pad: number, { namesPad = false } = {}): void {
    if (this.onPad !== null || this.owner.isTaken(pad)) return;
    this.pad = pad;
    this.namesPad = namesPad;
    this.isOutOfControl = this.isUnbidden = true;
    this.setPlugged(false);
    this.model.putOnPad(this.owner.nowMs);
    this.truth = { ...this.truth, place: 'away' };
    this.update();
  }

  /** Leaves the pad without a command. */
  driveOff(): void {
    if (this.currentDockState() !== 'docked' || this.isHeld) return;
    this.isOutOfControl = true;
    this.obey({ do: 'leave' });
  }

  /** A person carries the body off the pad and swaps its battery. A resting body keeps resting. */
  carryAway(batteryPercent: number): void {
    this.replaceModel(Math.min(batteryPercent, this.fullAt));
    this.update();
  }

  /** A person puts in a battery of another size, as soon as the body is away from the pads. */
  swapBattery(size: number, percent: number): void {
    this.nextBattery = { size, percent };
    this.update();
  }

  private installNextBattery(): void {
    const { nextBattery } = this;
    if (!nextBattery || this.currentDockState() !== 'away') return;
    this.nextBattery = null;
    this.batterySize = nextBattery.size;
    this.replaceModel(Math.min(nextBattery.percent, this.fullAt));
  }

  private replaceModel(batteryPercent: number): void {
    this.setPlugged(false);
    if (this.lostNavigation) this.lostNavigation.reachablePad = null;
    this.workedBeforeMs = this.workedMs;
    const { workMs, chargeMs, ...others } = this.options.pace ?? USUAL_PACE;
    const size = this.batterySize;
    const pace = { ...others, workMs: size * workMs, chargeMs: size * chargeMs };
    this.model = new VirtualBody({ ...this.options, pace, batteryPercent }, this.owner.nowMs);
    this.battery?.install(batteryPercent, this.batterySize);
    this.current = 1;
    if (this.defects.pause !== null || this.hasSlipped)
      this.model.setPower(false, this.owner.nowMs);
    if (this.jobs) this.model.setIdle(this.jobs.activity === 'idle', this.owner.nowMs);
    if (this.goal.do === 'approach' || this.goal.do === 'leave') this.goal = WORK;
    this.isHalted = false;
    this.steer();
  }

  private updateJobs(): void {
    const { jobs, model, goal } = this;
    if (!jobs) return;
    const { nowMs } = this.owner;
    const { place, batteryPercent } = this.withTrueLevel(model.report(nowMs));
    const isCalled = goal.do !== 'work' && goal.do !== 'leave';
    const acceptsJobs = place === 'docked' || !isCalled;
    const ready = goal.do === 'work' ? goal.ready : undefined;
    jobs.update({ nowMs, workedMs: this.workedMs, percent: batteryPercent!, acceptsJobs, ready });
    model.setIdle(jobs.activity === 'idle', nowMs);
  }

  private update(): void {
    this.installNextBattery();
    this.updateSlip();
    this.updateJobs();
    this.updateBattery();
    for (const report of this.model.reportsSince(this.truth, this.owner.nowMs))
      this.publish(this.withTrueLevel(report));
    this.scheduleUpdate();
  }

  private publish(found: BodyReport): void {
    const before = this.truth;
    let truth = found;
    if (truth.place === 'docked' && before.place === 'approaching' && this.misses()) {
      this.missesNext = false;
      if (this.lostNavigation) this.lostNavigation.endDrive(this.model, this.pad, this.owner.nowMs);
      else if (this.hasLane) this.model.miss(this.owner.nowMs);
      else this.replaceModel(truth.batteryPercent ?? 0);
      truth = this.withTrueLevel(this.model.report(this.owner.nowMs));
    }
    const moved = truth.place !== before.place;
    if (moved || this.hasLane || this.lostNavigation) this.updateContact();
    if (moved && this.options.corridors) this.owner.onPlace(truth.place, this.pad);
    if (moved && truth.place === 'away')
      this.isOutOfControl = this.isUnbidden = this.isSelfDocking = false;
    if (moved) this.updateBattery();
    this.truth = truth;
    if (moved) this.listener?.onMove();
    if (truth.place === 'docked') {
      const isDenied = !this.takesCharge || this.supply === 'weak';
      // The relay closes a moment after the body has docked.
      this.wasDeniedCharge = isDenied || (this.wasDeniedCharge && !moved && this.hadPower);
      this.hadPower = this.hasPower || (this.hadPower && !moved);
    }
    const report = this.toReport(truth);
    if (isSame(report, this.reported) && !this.isEmpty) return;
    this.reported = report;
    this.listener?.onReport(report);
    this.owner.onBody(report);
  }

  private misses(): boolean {
    const { imperfect, corridors } = this.options;
    if (this.missesNext || this.defects.missesDocks) return true;
    return (!!imperfect || !!corridors) && this.owner.isTaken(this.pad);
  }

  private updateContact(): void {
    const onPad = this.model.isOnContacts(this.owner.nowMs) ? this.pad : null;
    if (onPad === this.onPad) return;
    this.onPad = onPad;
    this.dockedAtMs = onPad === null ? NEVER : this.owner.nowMs;
    if (onPad === null && this.hasSlipped)
      this.defects = { ...this.defects, slipsOnceAfterMs: null };
    this.updateSlip();
    if (onPad !== null) {
      this.hasPower = this.owner.givesCharge(onPad);
      this.model.setPower(this.takesCharge, this.owner.nowMs);
    }
    this.owner.onContacts();
  }

  /** Schedules an update for the next change of the report. */
  private scheduleUpdate(): void {
    const { model, jobs } = this;
    const { nowMs } = this.owner;
    const jobMs = jobs?.nextChangeMs(nowMs, this.workedMs, model.isWorking(nowMs));
    const noticedAtMs = this.lostNavigation?.noticedAtMs ?? NEVER;
    const changeMs = Math.min(
      noticedAtMs > nowMs ? noticedAtMs : NEVER,
      model.nextChangeMs(nowMs),
      jobMs ?? NEVER,
      this.battery?.dueMs ?? NEVER,
      this.hasSlipped ? NEVER : this.slipsAtMs,
    );
    if (!Number.isFinite(changeMs)) return;
    this.generation += 1;
    const generation = this.generation;
    this.owner.schedule.at(changeMs + EPSILON_MS, () => {
      if (generation === this.generation) this.update();
    });
  }
}

/** The host's body if it is a `RobotBody`, else null. */
export function robotBodyOf({ body }: { readonly body: SimulatedBody | null }): RobotBody | null {
  return body instanceof RobotBody ? body : null;
}

function isSame(one: BodyReport, other: BodyReport): boolean {
  const { place, pad, batteryPercent, charging, paused, fault, alarm, activity } = one;
  return (
    place === other.place &&
    pad === other.pad &&
    paused === other.paused &&
    batteryPercent === other.batteryPercent &&
    charging === other.charging &&
    fault === other.fault &&
    alarm === other.alarm &&
    activity === other.activity &&
    one.way === other.way &&
    one.reachablePad === other.reachablePad &&
    one.needPercent === other.needPercent
  );
}

/** A body that always wants the pad and charges instantly, to measure the protocol alone. */
export function eagerBody(owner: BodyOwner, pauseMs: () => number): SimulatedBody {
  const away: BodyReport = { ...AWAY, batteryPercent: 10 };
  let report = away;
  let moves = 0;
  const become = (next: Partial<BodyReport>, delayMs: number): void => {
    const move = moves;
    owner.schedule.after(delayMs, () => {
      if (move !== moves) return;
      report = { ...report, ...next };
      owner.onBody(report);
    });
  };
  return {
    undockMs: 0,
    onPad: null,
    report: () => report,
    command: (command) => {
      if (command.do === 'approach') become({ place: 'docked', batteryPercent: 100 }, 0);
      if (command.do !== 'leave') return;
      become({ place: 'away' }, 0);
      const pause = pauseMs();
      if (Number.isFinite(pause)) become({ batteryPercent: 10 }, pause);
    },
    halt: () => {
      moves += 1;
      report = away;
    },
  };
}
