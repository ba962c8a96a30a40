/**
 * Decides where a robot under `runRobot` is, and what follows a failed move. Sensors outrank the
 * results of its functions. The Python module has the same rules, and test/contracts/moves.ts
 * checks both.
 */

import type { RobotFields } from '../../hardware/program/messages.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { Contacts, GLITCH_MS } from './contacts.ts';
import type { Turn } from './robot.ts';
import { type SetbackPorts, Setbacks } from './setbacks.ts';

interface DockingPorts extends SetbackPorts {
  /** Each resolves to whether the move ran to its end, and rejects with the function's error. */
  driveTo(pad: string): Promise<boolean>;
  backOff(): Promise<boolean>;
  /** Resolves after a reading of the contacts that starts now or later, or after its timeout. */
  readContacts(when: 'now' | 'next'): Promise<void>;
  report(values: RobotFields): void;
  setAlarm(text: string | null): void;
  warn(text: string): void;
}

const RETRY_MS = { first: 5000, max: 60_000 };
/** In less time, `driveTo` cannot have reached the pad's lane, and `backOff` has not driven at all. */
const NO_APPROACH_MS = 500;
const NO_MOVE_MS = 100;
/** A sensor of the dock's current opens when the battery is nearly full. */
const NEARLY_FULL_PERCENT = 90;

const MISSED = 'isDocked() is false after driveTo()';
const STILL_DOCKED = 'isDocked() is still true after backOff()';

type State =
  | { readonly is: 'away' | 'moving' }
  /** `driveTo` has failed before the robot could reach the pad's lane. */
  | { readonly is: 'unmoved' }
  /** The contacts have closed without a turn. They count for good once that has lasted. */
  | { readonly is: 'touching' | 'placed' }
  | { readonly is: 'docked'; onSlip(): void };

export class Docking {
  private readonly ports: DockingPorts;
  private readonly contacts = new Contacts();
  private readonly setbacks: Setbacks;
  private readonly retry: Timer;
  private retryMs = RETRY_MS.first;
  private state: State = { is: 'away' };
  private departure: Promise<void> | null = null;
  private halts = 0;
  /** The time in `driveTo` since the last undocking, and why that call failed. */
  private driveMs = 0;
  private miss: string | null = null;
  private isCharging = false;
  private isNearlyFull = false;
  private hasCurrentOutlastedUndock = false;
  private wasSensed: boolean | null = null;

  constructor(ports: DockingPorts) {
    this.ports = ports;
    this.setbacks = new Setbacks(ports);
    // A failure has raised its alarm, and has planned the next attempt.
    this.retry = ports.makeTimer(() => {
      this.leave().then(
        () => ports.report({ place: 'away' }),
        () => {},
      );
    });
  }

  get isPlacedOnPad(): boolean {
    return this.state.is === 'placed';
  }

  private get nowMs(): number {
    return this.ports.clock.nowMs();
  }

  start(isDocked: boolean | null): void {
    this.contacts.note(isDocked, this.nowMs);
    this.reportSensing();
    if (!isDocked) return;
    this.state = { is: 'placed' };
    this.ports.report({ place: 'docked' });
  }

  /** Takes a valid report of the program. */
  hear({ place, battery, charging, roostDockSensor }: RobotFields): void {
    if (charging !== undefined) this.isCharging = charging === true;
    if (typeof battery === 'number') this.isNearlyFull = battery >= NEARLY_FULL_PERCENT;
    if (roostDockSensor !== undefined) this.contacts.noteStatement(roostDockSensor);
    if (place === 'away' && this.state.is !== 'docked') this.noteAway();
    this.reportSensing();
  }

  sense(reading: boolean | null): void {
    const { contacts, ports, state, nowMs } = this;
    const hasChanged = contacts.note(reading, nowMs);
    this.reportSensing();
    if (hasChanged) this.setbacks.endPause();
    if (state.is === 'away' && hasChanged && contacts.isClosed) {
      this.state = { is: 'touching' };
      ports.report({ place: 'docked' });
    } else if (state.is === 'touching' && !contacts.isClosed) {
      this.state = { is: 'away' };
      ports.report({ place: 'away' });
    } else if (state.is === 'touching' && contacts.isSteady(nowMs)) {
      this.state = { is: 'placed' };
      this.setbacks.clear();
    } else if (this.isNearlyFull || reading === null) return;
    else if (state.is === 'placed' && hasChanged && contacts.isProven)
      ports.report({ place: reading ? 'docked' : 'leaving' });
    else if (state.is === 'docked' && contacts.isOpen && contacts.isSteady(nowMs)) state.onSlip();
  }

  /** The robot must stand still until its next command. */
  halt(): void {
    this.halts += 1;
    this.departure = null;
    this.retry.set(null);
  }

  close(): void {
    this.setbacks.endPause();
  }

  /** An operator has checked the robot. */
  forgetFailures(): void {
    this.setbacks.clear();
  }

  /** Rejects unless the robot ends up clear of the pad. The library then calls `leave`. */
  async takeTurn(turn: Turn): Promise<void> {
    this.halt();
    const wasAway = this.state.is === 'away';
    await this.arrive(turn.pad).catch((error: unknown) => {
      if (wasAway && this.miss && this.driveMs < NO_APPROACH_MS) this.state = { is: 'unmoved' };
      throw error;
    });
    const slip = Promise.withResolvers<'slipped'>();
    this.state = { is: 'docked', onSlip: () => slip.resolve('slipped') };
    turn.signal.throwIfAborted();
    turn.docked();
    if ((await Promise.race([turn.over, slip.promise])) !== 'slipped') return await this.leave();
    this.state = { is: 'moving' };
    this.ports.report({ place: 'approaching' });
    throw new Error('the contacts have opened');
  }

  /** Resolves once the robot is clear of the pad. */
  leave(): Promise<void> {
    if (this.departure) return this.departure;
    const departure = this.depart().finally(() => {
      if (this.departure === departure) this.departure = null;
    });
    this.departure = departure;
    return departure;
  }

  private async arrive(pad: string): Promise<void> {
    const { contacts, ports, nowMs } = this;
    this.state = { is: 'moving' };
    this.miss = 'driveTo() failed';
    const hasEnded = await ports.driveTo(pad).finally(() => {
      this.driveMs += this.nowMs - nowMs;
    });
    this.miss = null;
    if (!hasEnded) throw new Error('driveTo() was interrupted');
    const hasMissed = await this.persists(() => contacts.isOpen);
    if (contacts.reads(false)) ports.warn(`${MISSED}; check the contacts`);
    if (hasMissed) {
      this.miss = MISSED;
      throw new Error(MISSED);
    }
    contacts.noteArrival();
    this.setbacks.clear();
  }

  private async depart(): Promise<void> {
    const { contacts, miss } = this;
    const isStillClear = this.state.is === 'unmoved' && !contacts.isClosed;
    this.state = { is: 'moving' };
    this.retry.set(null);
    // The role's pauses follow the duration of the attempts, so these must take some time.
    if (isStillClear && !this.setbacks.allow()) await this.wait(GLITCH_MS);
    else {
      if (this.setbacks.isPausing) throw new Error('the robot pauses between attempts');
      const tookMs = await this.backOff();
      if (miss && !isStillClear && this.driveMs < tookMs / 2) this.setbacks.note(miss);
      this.driveMs = 0;
    }
    this.hasCurrentOutlastedUndock = this.isCharging;
    this.reportSensing();
    this.noteAway();
  }

  /** Resolves with the duration of a move that has cleared the pad. */
  private async backOff(): Promise<number> {
    const { contacts, ports, nowMs, halts } = this;
    const hasEnded = await ports.backOff().catch((error: unknown) => {
      this.noteFailure('backOff() failed', contacts.isClosed ? 0 : this.nowMs - nowMs);
      throw error;
    });
    if (!hasEnded) throw new Error('backOff() was interrupted');
    const tookMs = this.nowMs - nowMs;
    if (await this.persists(() => contacts.isClosed)) {
      ports.setAlarm(`${STILL_DOCKED}; check the contacts and the way behind the robot`);
      if (halts === this.halts) this.noteFailure(STILL_DOCKED, tookMs);
      throw new Error(STILL_DOCKED);
    }
    if (contacts.reads(true))
      ports.warn(
        `${STILL_DOCKED}, but has never changed; if it reads a sensor, report roostDockSensor: true`,
      );
    return tookMs;
  }

  /** Only a current shows that a robot that has driven is still on its pad. */
  private noteFailure(cause: string, drivenMs: number): void {
    this.retry.set(this.nowMs + this.retryMs);
    this.retryMs = Math.min(2 * this.retryMs, RETRY_MS.max);
    if (drivenMs >= NO_MOVE_MS && !this.isCharging) this.setbacks.note(cause);
  }

  private noteAway(): void {
    this.state = { is: 'away' };
    this.miss = null;
    this.retry.set(null);
    this.retryMs = RETRY_MS.first;
    this.ports.setAlarm(null);
  }

  private wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.ports.makeTimer(resolve).set(this.nowMs + ms));
  }

  /** Whether new readings contradict a move for longer than a glitch. */
  private async persists(contradicts: () => boolean): Promise<boolean> {
    const endMs = this.nowMs + GLITCH_MS;
    await this.ports.readContacts('now');
    while (contradicts() && this.nowMs < endMs) await this.ports.readContacts('next');
    return contradicts();
  }

  /** With a current, open contacts prove nothing. The role knows whether it can be from a pad. */
  private reportSensing(): void {
    this.hasCurrentOutlastedUndock &&= this.isCharging;
    const roostDockSensor = this.contacts.isProven && !this.hasCurrentOutlastedUndock;
    if (roostDockSensor !== this.wasSensed) this.ports.report({ roostDockSensor });
    this.wasSensed = roostDockSensor;
  }
}
