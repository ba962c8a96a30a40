/**
 * Decides where a robot under `runRobot` is, and what follows a failed move. Sensors outrank a
 * person's statement, which outranks the results of its functions. The Python module has the same
 * rules, and test/contracts/moves.ts checks both.
 */

import type { RobotFields } from '../../hardware/program/messages.ts';
import { placeFrom } from '../../src/roles/index.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { Contacts, GLITCH_MS } from './contacts.ts';
import type { Lane } from './lane.ts';
import type { Turn } from './robot.ts';
import { type SetbackPorts, Setbacks } from './setbacks.ts';

interface DockingPorts extends SetbackPorts {
  /** Each resolves to whether the move ran to its end, and rejects with the function's error. */
  driveTo(pad: string): Promise<boolean>;
  backOff(): Promise<boolean>;
  /** Resolves after a reading of the contacts that starts now or later, or after its timeout. */
  readContacts(when: 'now' | 'next'): Promise<void>;
  /** The same for all sensors, of which a slow one may still be running. */
  readSensors(): Promise<void>;
  readonly lane: Lane;
  isAtRest(): boolean;
  /** Resolves once every motion has ended, and the motors have been stopped. */
  standStill(): Promise<void>;
  forgetMoves(): void;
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
  | { readonly is: 'docked'; end(how: 'slipped' | 'gone'): void };

/** A `retry` follows a failed undocking. */
type Move = 'first' | 'retry';

export class Docking {
  /** The last command was `stop`. */
  isStopped = false;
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
  private wasSensed: boolean | null | undefined;
  private move: Move | null = null;
  private hasFailedToLeave = false;
  /** The contacts were open when no move was last in progress. */
  private wereOpen = false;
  /** After a start, Roost may know better than this class that the robot is on a pad. */
  private isGuess = true;
  /** Changes with each motion and rescue, which make earlier readings and results obsolete. */
  private epoch = 0;
  private inLane: boolean | null = null;
  /** The program's own `roostInLane`. */
  private statedInLane: boolean | null = null;
  private laneReading: Promise<void> = Promise.resolve();
  /** While a person's statement waits for the sensors. Resolves to whether it was accepted. */
  private statement: Promise<boolean> | null = null;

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

  get isAway(): boolean {
    return this.state.is === 'away';
  }

  private get isPlacedOnPad(): boolean {
    return this.state.is === 'placed';
  }

  /** Roost may accept a statement, and send `work`, before slow sensors have been read. */
  get mustStay(): boolean {
    return this.isPlacedOnPad && (this.statement === null || this.hasContact);
  }

  private get nowMs(): number {
    return this.ports.clock.nowMs();
  }

  private get hasContact(): boolean {
    return this.state.is === 'away' ? this.contacts.isClosed : this.contacts.seemsClosed;
  }

  /** Until it has been right on a pad, `isInLane` overrules no sign of being on one. */
  private get mayTrustLane(): boolean {
    const mayBeDocked = this.state.is === 'docked' || (this.isGuess && this.contacts.reads(null));
    return this.ports.lane.isProven || !(mayBeDocked || this.isCharging);
  }

  /** Why the answer of `isInLane` matters now. Without a reason, the function is not called. */
  private get laneQuestion(): 'check' | 'place' | 'statement' | null {
    const { state, ports } = this;
    const isAtRest = this.move === null && ports.isAtRest();
    const isSurelyOnPad = this.hasContact || (state.is === 'docked' && this.contacts.reads(null));
    if (isSurelyOnPad && isAtRest && ports.lane.checkState !== 'done') return 'check';
    if (this.hasContact) return null;
    const mayBlockPad = state.is !== 'away' || (this.isGuess && this.isStopped);
    if (isAtRest && mayBlockPad && this.mayTrustLane) return 'place';
    return this.statement && 'statement';
  }

  start(isDocked: boolean | null): void {
    this.contacts.note(isDocked, this.nowMs);
    this.reportSensing();
    if (!isDocked) return;
    this.state = { is: 'placed' };
    this.ports.report({ place: 'docked' });
  }

  /** Takes a valid report of the program. */
  hear({ place, battery, charging, roostDockSensor, roostInLane }: RobotFields): void {
    if (roostInLane !== undefined) this.statedInLane = roostInLane;
    // The robot may have been carried onto a pad since the last answer.
    if (charging && !this.isCharging && this.state.is === 'away') this.reportLane(null);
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
    if (hasChanged && contacts.isClosed) this.reportLane(null);
    if (reading === false) ports.lane.checkState = 'due';
    const isHeldUp = (state.is === 'moving' || state.is === 'unmoved') && this.move !== 'first';
    const isPlaced = isHeldUp && this.wereOpen && contacts.isClosed;
    if (this.move === null) this.wereOpen = reading === false;
    if (isPlaced) this.forgetMoves('docked');
    else if (state.is === 'away' && hasChanged && contacts.isClosed) {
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
    else if (state.is === 'docked' && contacts.isOpen && contacts.isSteady(nowMs))
      state.end('slipped');
  }

  /** Runs in each round of readings, after the contacts. */
  senseLane(): Promise<void> {
    if (this.ports.lane.isUsed) this.laneReading = this.askLane();
    return this.laneReading;
  }

  /** A person has stated that the robot is clear of the pads. */
  hearMoved(): void {
    const statement: Promise<boolean> = this.readSensors().then(
      () => this.statement === statement && this.weighStatement(),
    );
    this.statement = statement;
  }

  noteMotion(): void {
    this.epoch += 1;
    this.reportLane(null);
  }

  /** The robot must stand still until its next command. */
  halt(): void {
    this.halts += 1;
    this.departure = this.move = null;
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
    this.statement = null;
    const wasAway = this.state.is === 'away';
    await this.during('first', () => this.arrive(turn.pad)).catch((error: unknown) => {
      if (wasAway && this.miss && this.driveMs < NO_APPROACH_MS) this.state = { is: 'unmoved' };
      throw error;
    });
    const stay = Promise.withResolvers<'slipped' | 'gone'>();
    const isForgotten = turn.signal.aborted && this.state.is !== 'moving';
    if (!isForgotten) this.state = { is: 'docked', end: stay.resolve };
    turn.signal.throwIfAborted();
    turn.docked();
    const end = await Promise.race([turn.over, stay.promise]);
    if (end === 'gone') return;
    if (end !== 'slipped') return await this.leave();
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

  private async askLane(): Promise<void> {
    const { laneQuestion, epoch, ports } = this;
    if (laneQuestion === null) return;
    const answer = await ports.lane.read();
    if (epoch !== this.epoch) return;
    if (laneQuestion === 'check') ports.lane.check(answer);
    else if (this.hasContact) return;
    else if (answer !== false || laneQuestion === 'statement') this.reportLane(answer || null);
    else {
      this.reportLane(false);
      if (this.departure === null) this.forgetMoves('away');
    }
  }

  private async readSensors(): Promise<void> {
    await this.ports.readSensors();
    await this.laneReading;
  }

  private async isOutOfLane(): Promise<boolean> {
    this.reportLane(null);
    await this.ports.standStill();
    await this.readSensors();
    return this.inLane === false;
  }

  private weighStatement(): boolean {
    const { hasContact, state } = this;
    const isInLane = this.inLane ?? this.statedInLane;
    const remembered = state.is === 'away' && !this.isGuess ? 'away' : 'leaving';
    const place = placeFrom({ hasContact, isInLane, isMoved: true, remembered });
    this.statement = null;
    if (place === 'away') this.forgetMoves(place);
    else if (place === 'docked') {
      if (state.is === 'moving' || state.is === 'unmoved') this.state = { is: 'placed' };
      this.ports.report({ place });
    }
    return place === 'away';
  }

  /** The robot is known to be in this place, however its moves have ended. */
  private forgetMoves(place: 'away' | 'docked'): void {
    const { state, ports } = this;
    if (this.move !== null) void ports.standStill();
    this.halt();
    this.epoch += 1;
    this.noteAway();
    if (place === 'docked') this.state = { is: 'placed' };
    this.driveMs = 0;
    this.isGuess = false;
    ports.forgetMoves();
    ports.report({ place });
    this.setbacks.clear();
    if (state.is === 'docked') state.end('gone');
  }

  private async during<Result>(move: Move, run: () => Promise<Result>): Promise<Result> {
    const { halts } = this;
    this.move = move;
    this.isGuess = false;
    try {
      return await run();
    } finally {
      if (halts === this.halts) this.move = null;
    }
  }

  private async arrive(pad: string): Promise<void> {
    const { contacts, ports, nowMs } = this;
    this.state = { is: 'moving' };
    this.miss = 'driveTo() failed';
    ports.lane.checkState = 'due';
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
    this.wereOpen = this.hasFailedToLeave = false;
    this.setbacks.clear();
  }

  private async depart(): Promise<void> {
    const { contacts, miss, halts } = this;
    if (this.statement && (await this.statement)) return;
    const isStillClear = this.state.is === 'unmoved' && !contacts.isClosed;
    const mayBeOut = this.ports.lane.isUsed && !this.hasContact && this.mayTrustLane;
    if (halts === this.halts) this.state = { is: 'moving' };
    this.retry.set(null);
    const isOut = mayBeOut && (await this.isOutOfLane());
    if (halts !== this.halts && !isOut) throw new Error('backOff() was interrupted');
    if (isStillClear && (isOut || !this.setbacks.allow())) {
      // The role's pauses follow the duration of the attempts, so these must take some time.
      await this.wait(GLITCH_MS);
    } else if (!isOut) {
      if (this.setbacks.isPausing) throw new Error('the robot pauses between attempts');
      const move = this.hasFailedToLeave ? 'retry' : 'first';
      const tookMs = await this.during(move, () => this.backOff());
      if (miss && !isStillClear && this.driveMs < tookMs / 2) this.setbacks.note(miss);
      this.driveMs = 0;
    }
    if (this.isPlacedOnPad) throw new Error('the robot has been put on a pad');
    this.hasCurrentOutlastedUndock = this.isCharging;
    this.reportSensing();
    if (isOut) this.forgetMoves('away');
    else this.noteAway();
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
    if (await this.persists(() => contacts.isClosed && !this.isPlacedOnPad)) {
      ports.setAlarm(`${STILL_DOCKED}; check the contacts and the way behind the robot`);
      if (halts === this.halts) this.noteFailure(STILL_DOCKED, tookMs);
      throw new Error(STILL_DOCKED);
    }
    if (contacts.reads(true) && !contacts.isProven)
      ports.warn(
        `${STILL_DOCKED}, but has never changed; if it reads a sensor, report roostDockSensor: true`,
      );
    contacts.noteDeparture();
    return tookMs;
  }

  /** Only a current shows that a robot that has driven is still on its pad. */
  private noteFailure(cause: string, drivenMs: number): void {
    this.hasFailedToLeave = true;
    this.wereOpen ||= this.contacts.reads(false);
    this.retry.set(this.nowMs + this.retryMs);
    this.retryMs = Math.min(2 * this.retryMs, RETRY_MS.max);
    if (drivenMs >= NO_MOVE_MS && !this.isCharging) this.setbacks.note(cause);
  }

  private noteAway(): void {
    this.state = { is: 'away' };
    this.miss = null;
    this.hasFailedToLeave = false;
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

  private reportLane(roostInLane: boolean | null): void {
    if (roostInLane !== this.inLane) this.ports.report({ roostInLane });
    this.inLane = roostInLane;
  }

  /** With a current, open contacts prove nothing. The role knows whether it can be from a pad. */
  private reportSensing(): void {
    this.hasCurrentOutlastedUndock &&= this.isCharging;
    const { isProven, seemsClosed } = this.contacts;
    // With false, `docked` would count as a memory, which a person's statement overrules.
    const isUndecided = seemsClosed && !isProven;
    const roostDockSensor = isUndecided ? null : isProven && !this.hasCurrentOutlastedUndock;
    if (roostDockSensor !== this.wasSensed) this.ports.report({ roostDockSensor });
    this.wasSensed = roostDockSensor;
  }
}
