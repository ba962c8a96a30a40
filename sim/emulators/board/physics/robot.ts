/**
 * A robot's physical model: a battery, two motors that move the robot along its track, and a dock
 * contact.
 *
 * The battery may run faster than real time, so that a charge takes seconds. Motion is always in
 * real time. Shortly after its motors stop clear of the pads, the robot starts working, which draws
 * current and moves it to the far end of its track.
 */
import { Battery, type BatterySpec } from './battery.ts';
import { type Flow, flowOf, type Supply } from './charger.ts';
import { Contact } from './contact.ts';
import { Motor } from './motor.ts';
import { type Entrance, Track } from './track.ts';

export interface RobotOptions {
  readonly id: string;
  readonly battery: BatterySpec;
  /** The initial charge, 0 to 1. */
  readonly charge: number;
  /** How many times faster than real time the battery runs. */
  readonly speed: number;
  /** The time from the work area to the contacts when driving at `power` (1 is full power). */
  readonly driveMs: number;
  readonly power: number;
  readonly enter: (robot: Robot) => Entrance;
}

/** At full power. */
const TOP_MM_PER_MS = 0.3;
/** Per ampere hour of capacity: 90 minutes of work use about half of the battery. */
const WORK_AMPS = 0.33;
const ELECTRONICS_AMPS = 0.03;
/**
 * Below this charge the robot stops working, because it would be waiting for a pad by then. No pin
 * signals that, so the model assumes it.
 */
const WORK_ABOVE = 0.3;
/** A lower current does not count as charging. */
const CHARGING_AMPS = 0.02;
/** After the motors have been off this long, the manoeuvre is considered finished. */
const WORK_AFTER_MS = 1000;
/** The integration step for the charge, in battery time. */
const STEP_MS = 2000;
/** How often a charging battery is checked for being full, in battery time. */
const FULL_CHECK_MS = 60_000;
/** The integration step during a motor's inrush. */
const START_STEP_MS = 5;

export class Robot {
  readonly id: string;
  readonly battery: Battery;
  readonly left = new Motor();
  readonly right = new Motor();
  readonly track: Track;
  readonly dock = new Contact();
  /** The charger that the robot is docked to, while it has power. */
  supply: Supply | null = null;
  /** The number of upcoming approaches that miss the contacts. */
  misses = 0;
  /** The target pad. Null selects the first free one. */
  aim: string | null = null;
  /** Ampere hours into the battery and out of it, and out of the charger. */
  charged = 0;
  drained = 0;
  supplied = 0;
  private readonly speed: number;
  private readonly workMmPerMs: number;
  private atMs: number;
  private restsSinceMs: number;

  constructor(options: RobotOptions, nowMs: number) {
    const { id, battery, charge, speed, driveMs, power, enter } = options;
    this.id = id;
    this.battery = new Battery(battery, charge);
    this.speed = speed;
    this.workMmPerMs = TOP_MM_PER_MS * power;
    this.track = new Track({ lengthMm: this.workMmPerMs * driveMs, enter: () => enter(this) });
    this.atMs = nowMs;
    this.restsSinceMs = nowMs;
  }

  /** Sets the motors, from -1 (full reverse) to 1 (full forward). The world must be at `nowMs`. */
  drive(left: number, right: number, nowMs: number): void {
    const drove = this.isDriven;
    this.left.drive(left, nowMs);
    this.right.drive(right, nowMs);
    if (drove && !this.isDriven) this.restsSinceMs = nowMs;
    this.turnWheels(nowMs);
  }

  get isDriven(): boolean {
    return this.left.power !== 0 || this.right.power !== 0;
  }

  isWorking(nowMs: number): boolean {
    return this.isAway(nowMs) && this.battery.charge > WORK_ABOVE;
  }

  /** Whether the robot is clear of the pads and moved by its work, not by its motors. */
  private isAway(nowMs: number): boolean {
    const rested = nowMs - this.restsSinceMs >= WORK_AFTER_MS;
    return rested && !this.isDriven && this.track.stand.at === 'outside';
  }

  motorAmps(nowMs: number): number {
    return this.left.amps(nowMs) + this.right.amps(nowMs);
  }

  flow(nowMs: number): Flow {
    return flowOf(this.battery, this.baseAmps(nowMs) + this.motorAmps(nowMs), this.supply);
  }

  /** Whether the battery is charging, ignoring the momentary current of the motors. */
  isCharging(nowMs: number): boolean {
    if (this.supply === null) return false;
    return flowOf(this.battery, this.baseAmps(nowMs), this.supply).batteryAmps > CHARGING_AMPS;
  }

  /** The time of the next spontaneous change. */
  get nextMs(): number {
    const restedMs = this.restsSinceMs + WORK_AFTER_MS;
    const workMs = restedMs > this.atMs ? restedMs : Number.POSITIVE_INFINITY;
    const lookMs = this.supply === null ? Number.POSITIVE_INFINITY : FULL_CHECK_MS / this.speed;
    const { atMs } = this;
    return Math.min(atMs + this.track.untilNextMs, workMs, this.dock.nextMs(atMs), atMs + lookMs);
  }

  /** Advances to a time no later than `nextMs`. */
  advance(toMs: number): void {
    const ms = toMs - this.atMs;
    if (ms <= 0) return;
    this.fill(toMs);
    // Use the state at the start of the step, because steps end at state changes.
    if (this.isAway(this.atMs)) this.track.wander(this.workMmPerMs * ms);
    else this.track.advance(ms);
    this.atMs = toMs;
    this.turnWheels(toMs);
  }

  private turnWheels(nowMs: number): void {
    const isAlive = this.battery.charge > 0 || this.supply !== null;
    const power = isAlive ? (this.left.power + this.right.power) / 2 : 0;
    this.track.speedMmPerMs = power * TOP_MM_PER_MS;
    const { isHeld } = this.track;
    this.left.hold(isHeld, nowMs);
    this.right.hold(isHeld, nowMs);
  }

  private fill(toMs: number): void {
    let nowMs = this.atMs;
    while (nowMs < toMs) {
      const isStarting = this.left.isStarting(nowMs) || this.right.isStarting(nowMs);
      const stepMs = Math.min(
        toMs - nowMs,
        STEP_MS / this.speed,
        isStarting ? START_STEP_MS : Number.POSITIVE_INFINITY,
      );
      // Motors run in real time, so their load on the accelerated battery is scaled down.
      const loadAmps = this.baseAmps(nowMs) + this.motorAmps(nowMs) / this.speed;
      const { batteryAmps, supplyAmps } = flowOf(this.battery, loadAmps, this.supply);
      const moved = this.battery.flow(batteryAmps, stepMs * this.speed);
      if (moved > 0) this.charged += moved;
      else this.drained -= moved;
      this.supplied += (supplyAmps * stepMs * this.speed) / 3_600_000;
      // End exactly at `toMs`: a remainder lost to rounding would loop forever.
      nowMs = stepMs === toMs - nowMs ? toMs : nowMs + stepMs;
    }
  }

  /** The current of everything except the motors. */
  private baseAmps(nowMs: number): number {
    const { capacityAh } = this.battery.spec;
    return (ELECTRONICS_AMPS + (this.isWorking(nowMs) ? WORK_AMPS : 0)) * capacityAh;
  }
}
