/**
 * Decides which of a program's functions must run, and derives the robot's place from their results
 * and its sensors (docs/reference/program.md, "Failed moves"). Sensors outrank a person's statement,
 * which outranks the memory.
 */

import type { DockState } from '../body.ts';
import { placeFrom } from '../whereabouts.ts';
import { Contacts } from './contacts.ts';
import { Setbacks } from './setbacks.ts';
import { GLITCH_MS, type MoveResult, type Step, type StepReport } from './steps.ts';

export type Move = 'dock' | 'undock';

/** The part of Roost's command that the rules read. */
export interface DockingOrder {
  readonly do: 'work' | 'wait' | 'approach' | 'leave' | 'stop';
  readonly undock?: true;
  readonly resume?: true;
  readonly moved?: true;
}

/** A library's report. */
export interface Readings extends Omit<StepReport, 'step' | 'result'> {
  readonly place: DockState;
  readonly percent: number | null;
  readonly isCharging: boolean;
  readonly hasFault: boolean;
  /** The program's own `roostDockSensor` and `roostInLane`. */
  readonly isSensorStated: boolean | null;
  readonly isInLaneStated: boolean | null;
}

/** A docking may latch or align on the contacts, but must not push against them for long. */
const ON_CONTACTS_MS = 10_000;
const RETRY_MS = { first: 5000, max: 60_000 };
/** In less time, a docking cannot have reached the pad's lane, and an undocking has not driven at all. */
const NO_APPROACH_MS = 500;
const NO_MOVE_MS = 100;
const NEVER = Number.POSITIVE_INFINITY;

export class Docking {
  /** The place that follows from the last move. */
  memory: DockState;
  /** The function that is running or must run next. */
  move: Move | null = null;
  /** After a start, Roost may know better than the program that the robot is on a pad. */
  isGuess = true;
  /** The lane sensor's answer, as far as Roost may rely on it. */
  inLane: boolean | null = null;
  readonly setbacks: Setbacks;
  private readonly contacts = new Contacts();
  private readonly warn: (text: string) => void;
  private readings: Readings;
  private order: DockingOrder['do'] | null = null;
  /** A person has said that the robot was moved, and the sensors have yet to be asked. */
  private isStated = false;
  /** Since when the contacts have contradicted the memory. */
  private disagreedAtMs = NEVER;
  /** The contacts were open when no move was last due. */
  private wereOpen = false;
  /** The current docking began clear of the pads, and has not reached the contacts. */
  private wasAway = false;
  /** A docking has succeeded, and no other move has followed. */
  private hasArrived = false;
  private dockFromMs = -NEVER;
  /** The time spent docking since the last undocking, and why that has failed. */
  private dockMs = 0;
  private miss: string | null = null;
  /** The robot may be on a pad, so the lane sensor cannot replace the next undocking. */
  private mustUndock = false;
  /** An undocking whose success the contacts have yet to confirm. */
  private departure: { readonly tookMs: number; readonly dueMs: number } | null = null;
  private stuck: {
    readonly cause: string;
    readonly pauseMs: number;
    readonly dueMs: number;
  } | null = null;
  private hasCurrentOutlastedUndock = false;
  /** How far the lane sensor has been checked during this stay on a pad. */
  private laneCheck: 'due' | 'suspect' | 'done' = 'due';

  constructor(readings: Readings, nowMs: number, warn: (text: string) => void) {
    this.readings = readings;
    this.warn = warn;
    this.memory = readings.contacts ? 'docked' : readings.place;
    this.setbacks = new Setbacks(readings.setbacks, nowMs);
  }

  get place(): DockState {
    const moving = this.order === 'approach' ? 'approaching' : 'leaving';
    if (this.move || this.departure) return moving;
    if (this.hasContact) return 'docked';
    // A robot that has slipped off the contacts is still in the way.
    return this.memory === 'docked' ? moving : this.memory;
  }

  get alarm(): string | null {
    return this.stuck && `${this.stuck.cause}; check the contacts and the way behind the robot`;
  }

  /** The value of `roostDockSensor`. With false, a person's statement would overrule `docked`. */
  get isSensed(): boolean | null {
    const { contacts, readings } = this;
    if (contacts.areClosed && !contacts.isProven) return null;
    const hasSensor = readings.names.docked ? contacts.isProven : readings.isSensorStated === true;
    // With a current, open contacts prove nothing. The role knows whether it can be from a pad.
    return hasSensor && !this.hasCurrentOutlastedUndock;
  }

  /** Why the lane sensor's answer matters, once no move is running. */
  get laneQuestion(): Step['lane'] {
    const { contacts, move, laneCheck } = this;
    if (this.readings.lane === null) return null;
    // Without contacts, the robot is surely on a pad only just after it has docked.
    const isDue = laneCheck !== 'done' && move === null;
    if (contacts.areClosed) return isDue ? 'check' : null;
    if (contacts.raw === null && this.hasArrived && isDue) return 'check';
    return this.isStated || this.mayBlockPad ? 'watch' : null;
  }

  private get hasContact(): boolean {
    const { contacts } = this;
    return contacts.areClosed || (this.memory === 'docked' && !contacts.areOpen(this.hasArrived));
  }

  /** Until it has been right on a pad, the lane sensor overrules no sign of being on one. */
  private get mayTrustLane(): boolean {
    const isUnknown = this.isGuess && this.memory === 'away' && this.contacts.raw === null;
    const { lane, isCharging } = this.readings;
    return lane === 'proven' || !(this.hasContact || isUnknown || isCharging);
  }

  /** Whether the robot counts as being at a pad, although it may be elsewhere. */
  private get mayBlockPad(): boolean {
    if (this.move) return this.move === 'undock' && !this.mustUndock;
    // Open contacts get their time to close.
    if (this.memory === 'docked' && this.order === 'approach') return this.hasContact;
    return this.memory !== 'away' || (this.isGuess && this.order === 'stop');
  }

  private get contactsDueMs(): number {
    return this.disagreedAtMs + (this.move ? ON_CONTACTS_MS : GLITCH_MS);
  }

  /** When `update` may next change something without new input. */
  dueMs(nowMs: number): number {
    const { setbacks, contactsDueMs, dockFromMs, departure, stuck } = this;
    const dues = [setbacks.pausedUntilMs, contactsDueMs, dockFromMs];
    return Math.min(
      ...[...dues, departure?.dueMs ?? 0, stuck?.dueMs ?? 0].filter((ms) => ms > nowMs),
    );
  }

  mayBegin(nowMs: number): boolean {
    const isEarly = this.move === 'dock' && nowMs < this.dockFromMs;
    return !(this.hasFault(nowMs) || this.isStated || isEarly);
  }

  obey(order: DockingOrder): void {
    const isRepeated = order.do === this.order;
    this.order = order.do;
    if (order.resume) this.setbacks.clear();
    this.isStated = order.moved || (this.isStated && order.do !== 'approach');
    // With `undock`, Roost has seen a current that contradicts the remembered place.
    const isOnPad = order.undock || this.contacts.areClosed || !this.mayTrustLane;
    this.mustUndock = order.do === 'leave' && (this.mustUndock || isOnPad);
    if (order.do === 'leave') {
      const mayBeNear = this.isGuess || this.memory !== 'away' || this.hasContact;
      this.move = order.undock || (mayBeNear && !this.departure) ? 'undock' : null;
      if (this.move) this.memory = 'leaving';
    } else if (order.do !== 'approach') this.move = null;
    else if (!(isRepeated && this.move) && this.place !== 'docked') {
      this.move = 'dock';
      this.wasAway = this.memory === 'away';
    }
    if (this.move === null) return;
    this.isGuess = false;
    this.departure = null;
  }

  sense(readings: Readings): void {
    const { contacts, trustsContacts, isSensorStated, percent, isCharging } = readings;
    const wereClosed = this.contacts.areClosed;
    this.readings = readings;
    this.contacts.note(contacts, trustsContacts || isSensorStated, percent);
    if (this.contacts.areClosed !== wereClosed) this.setbacks.endPause();
    if (contacts === false) this.laneCheck = 'due';
    this.hasCurrentOutlastedUndock &&= isCharging && this.memory === 'away';
  }

  /** The program itself has reported where the robot is. */
  adopt(place: DockState, nowMs: number): void {
    if (place === 'away') this.forgetMoves(place, nowMs);
    else this.memory = place;
  }

  begin(): void {
    this.hasArrived = false;
    this.inLane = null;
    if (this.move !== 'dock') return;
    this.memory = 'approaching';
    this.laneCheck = 'due';
  }

  /** The move has been cut short. */
  abandon(move: Move, tookMs: number): void {
    if (move === 'dock') this.dockMs += tookMs;
  }

  finish({ failure, tookMs }: MoveResult, nowMs: number): void {
    const { contacts, move } = this;
    this.move = null;
    this.mustUndock = false;
    if (move === 'dock') {
      this.dockMs += tookMs;
      if (failure === null) this.arrive();
      else this.giveUp(failure, nowMs);
    } else if (failure === null) this.depart(tookMs, nowMs);
    else this.failToLeave(failure, contacts.areClosed ? 0 : tookMs, nowMs);
  }

  /** Takes the answer to `laneQuestion`. Returns the verdict on the sensor, once there is one. */
  hearLane(answer: boolean | null, nowMs: number): boolean | null {
    if (this.laneQuestion === 'check') {
      // The robot may just have been lifted, which the next reading of the contacts would show.
      this.laneCheck = answer === false && this.laneCheck === 'due' ? 'suspect' : 'done';
      return this.laneCheck === 'done' ? answer : null;
    }
    const isOut = answer === false && this.mayTrustLane;
    this.inLane = isOut ? false : answer || null;
    if (isOut) this.forgetMoves('away', nowMs);
    return null;
  }

  /** The sensors have been read after the last command. */
  weighStatement(nowMs: number): void {
    const place = placeFrom({
      hasContact: this.contacts.areClosed,
      isInLane: this.inLane || this.readings.isInLaneStated || null,
      isMoved: this.isStated,
      remembered: 'leaving',
    });
    this.isStated = false;
    if (place === 'away') this.forgetMoves(place, nowMs);
  }

  /** `mayDrive`: the robot is allowed to work, or to make way. */
  update(nowMs: number, mayDrive: boolean): void {
    const hasFault = this.hasFault(nowMs);
    // A robot that is put on the contacts instead of leaving waits for the next command.
    const isHeldUp = this.stuck !== null || (hasFault && this.move === 'undock');
    if (isHeldUp && this.wereOpen && this.contacts.areClosed && this.move !== 'dock')
      this.forgetMoves('docked', nowMs);
    this.followDeparture(nowMs);
    this.followContacts(nowMs, hasFault);
    if (this.move === null && this.departure === null) this.settle(nowMs);
    // Roost may need the last false after a restart, so it outlasts the question.
    const mayHaveMoved = mayDrive || this.place !== 'away' || this.readings.isCharging;
    if (this.inLane ? this.laneQuestion !== 'watch' : mayHaveMoved) this.inLane = null;
  }

  private hasFault(nowMs: number): boolean {
    return this.readings.hasFault || this.setbacks.fault(nowMs) !== null;
  }

  private get missedContacts(): string {
    const { docked, dock } = this.readings.names;
    return `${docked}() is false after ${dock}()`;
  }

  private get keptContacts(): string {
    const { docked, undock } = this.readings.names;
    return `${docked}() is still true after ${undock}()`;
  }

  private arrive(): void {
    this.memory = 'docked';
    this.hasArrived = true;
    this.contacts.noteArrival();
    if (this.contacts.raw === false && this.hasContact)
      this.warn(`${this.missedContacts}; check the contacts`);
  }

  private depart(tookMs: number, nowMs: number): void {
    this.memory = 'away';
    this.departure = { tookMs, dueMs: nowMs + GLITCH_MS };
    this.contacts.noteDeparture();
    if (this.contacts.raw && !this.hasContact)
      this.warn(
        `${this.keptContacts}, but has never changed; if it reads a sensor, report roostDockSensor: true`,
      );
  }

  private followDeparture(nowMs: number): void {
    const { departure, miss, hasContact } = this;
    if (departure === null || (hasContact && nowMs < departure.dueMs)) return;
    this.departure = null;
    if (hasContact) {
      this.memory = 'docked';
      this.wasAway = false;
      this.failToLeave(this.keptContacts, departure.tookMs, nowMs);
      return;
    }
    if (miss && this.dockMs < departure.tookMs / 2) this.setbacks.note(miss, nowMs);
    this.hasCurrentOutlastedUndock = this.readings.isCharging;
    this.miss = null;
    this.dockMs = 0;
  }

  private followContacts(nowMs: number, hasFault: boolean): void {
    const agrees = this.hasContact === (this.memory === 'docked');
    const isIgnored = agrees || this.move === 'undock' || this.departure !== null || hasFault;
    this.disagreedAtMs = isIgnored ? NEVER : Math.min(this.disagreedAtMs, nowMs);
    if (nowMs < this.contactsDueMs) return;
    if (this.hasContact) {
      // The robot has been put on the pad.
      if (this.memory === 'away') this.setbacks.clear();
      this.move = null;
      this.memory = 'docked';
    } else if (this.order === 'approach' && this.move === null) {
      this.warn(`${this.missedContacts}; check the contacts`);
      this.giveUp(this.missedContacts, nowMs);
    }
  }

  /** Draws the conclusions from the readings of a robot at rest. */
  private settle(nowMs: number): void {
    const { order, stuck, hasContact } = this;
    this.wereOpen = this.contacts.raw === false;
    if (hasContact && order === 'approach') {
      this.setbacks.clear();
      this.miss = this.stuck = null;
      this.wasAway = false;
    } else if (this.place === 'away') this.stuck = null;
    else if (stuck && nowMs >= stuck.dueMs && (order === 'approach' || order === 'leave'))
      this.move = 'undock';
  }

  /** Roost starts the next attempt when it sees `away`, which must be true by then. */
  private giveUp(cause: string, nowMs: number): void {
    const isStillClear = this.wasAway && this.dockMs < NO_APPROACH_MS;
    const isPutOff = isStillClear && !this.setbacks.allow(nowMs);
    this.miss = isStillClear ? null : cause;
    this.move = isPutOff ? null : 'undock';
    this.memory = isPutOff ? 'away' : 'approaching';
    // The role's pauses follow the duration of the attempts, so these must take some time.
    if (isPutOff) this.dockFromMs = nowMs + GLITCH_MS;
  }

  /** Only a current shows that a robot that has driven is still on its pad. */
  private failToLeave(cause: string, drivenMs: number, nowMs: number): void {
    const pauseMs = this.stuck ? Math.min(2 * this.stuck.pauseMs, RETRY_MS.max) : RETRY_MS.first;
    this.stuck = { cause, pauseMs, dueMs: nowMs + pauseMs };
    if (drivenMs >= NO_MOVE_MS && !this.readings.isCharging) this.setbacks.note(cause, nowMs);
  }

  /** The robot is known to be in this place, however its moves have ended. */
  private forgetMoves(place: DockState, nowMs: number): void {
    if (this.miss === null && this.move && this.order === 'approach')
      this.dockFromMs = nowMs + GLITCH_MS;
    this.memory = place;
    this.move = this.miss = this.departure = this.stuck = null;
    this.isGuess = this.isStated = this.hasArrived = this.mustUndock = false;
    this.dockMs = 0;
    this.setbacks.clear();
  }
}
