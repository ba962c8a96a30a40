/**
 * Knows a robot's place only through its moves and sensors, like `TrackedDocking` in
 * python/src/roost_robot/_docking.py. It shares that class's failures: it cannot tell that it was
 * carried, and without a lane sensor or a person's statement, only a successful undock() leads to `away`.
 */
import type { RobotOrder } from '../../hardware/program/messages.ts';
import type { DockState } from '../../src/roles/index.ts';

export type Move = 'dock' | 'undock';

/** The current readings; null without that sensor. */
export interface DockSensors {
  readonly contacts: boolean | null;
  readonly lane: boolean | null;
}

/** The module's durations, in body time. */
const GLITCH_MS = 1000;
const ON_CONTACTS_MS = 10_000;
const RETRY_MS = 10_000;
/** After this many futile undockings, the program pauses with a fault. The pause doubles each time. */
const FREE_SETBACKS = 3;
const PAUSE_MS = { first: 30_000, max: 1_800_000 } as const;
const NEVER = Number.POSITIVE_INFINITY;

export class TrackedDocking {
  /** The place that follows from the last move. */
  memory: DockState;
  /** The function that is running or must run next. */
  move: Move | null = null;
  alarm: string | null = null;
  /** The program has not moved since its start, so Roost may know better than its memory. */
  isGuess = true;
  private do: RobotOrder['do'] = 'stop';
  /** The contacts were open when no move was last due. */
  private wereOpen = false;
  private setbacks = 0;
  private pausedUntilMs = 0;
  private retryAtMs = 0;
  /** Since when the contacts have contradicted the memory. */
  private disagreedAtMs = NEVER;
  private readonly sense: () => DockSensors;

  constructor(memory: DockState, sense: () => DockSensors) {
    this.memory = memory;
    this.sense = sense;
  }

  private get hasContact(): boolean {
    return this.sense().contacts ?? this.memory === 'docked';
  }

  get place(): DockState {
    const moving = this.do === 'approach' ? 'approaching' : 'leaving';
    if (this.move) return moving;
    if (this.hasContact) return 'docked';
    // A robot that has slipped off the contacts is still in the way.
    return this.memory === 'docked' ? moving : this.memory;
  }

  isPaused(nowMs: number): boolean {
    return nowMs < this.pausedUntilMs;
  }

  /** When `update` may next change something without a new reading. */
  dueMs(nowMs: number): number {
    const dues = [this.pausedUntilMs, this.retryAtMs, this.followsContactsAtMs];
    return Math.min(...dues.filter((ms) => ms > nowMs));
  }

  private get followsContactsAtMs(): number {
    return this.disagreedAtMs + (this.move ? ON_CONTACTS_MS : GLITCH_MS);
  }

  hear(order: RobotOrder): void {
    const isRepeated = order.do === this.do;
    this.do = order.do;
    if (order.do === 'leave') {
      const isClear = !this.isGuess && !order.undock && this.memory === 'away' && !this.hasContact;
      this.move = isClear ? null : 'undock';
      if (!isClear) this.memory = 'leaving';
    } else if (order.do !== 'approach') this.move = null;
    else if (!(isRepeated && this.move) && this.place !== 'docked') this.move = 'dock';
    this.isGuess &&= this.move === null;
    if (order.do === 'stop' && order.resume) this.clearSetbacks();
    if (order.do === 'stop' && order.moved) this.noteMoved();
  }

  private noteMoved(): void {
    const { contacts, lane } = this.sense();
    if (!contacts && !lane) this.forgetMoves('away');
  }

  /** The robot is known to be in this place, however its moves have ended. */
  private forgetMoves(place: DockState): void {
    this.memory = place;
    this.move = this.alarm = null;
    this.isGuess = this.wereOpen = false;
    this.clearSetbacks();
  }

  update(nowMs: number, hasFault: boolean): void {
    const { contacts, lane } = this.sense();
    const isHeldUp = this.alarm !== null || (hasFault && this.move === 'undock');
    if (isHeldUp && this.wereOpen && contacts && this.move !== 'dock') this.forgetMoves('docked');
    this.followContacts(nowMs, hasFault);
    const isAtRest = this.move !== 'dock';
    if (isAtRest && lane === false && !contacts) this.forgetMoves('away');
    if (this.move) return;
    this.wereOpen = contacts === false;
    if (this.hasContact && this.do === 'approach') {
      this.clearSetbacks();
      this.alarm = null;
    } else if (this.place === 'away') this.alarm = null;
    else if (this.alarm && ['approach', 'leave'].includes(this.do) && nowMs >= this.retryAtMs)
      this.move = 'undock';
  }

  private followContacts(nowMs: number, hasFault: boolean): void {
    const agrees = this.hasContact === (this.memory === 'docked');
    const isIgnored = agrees || this.move === 'undock' || hasFault;
    this.disagreedAtMs = isIgnored ? NEVER : Math.min(this.disagreedAtMs, nowMs);
    if (nowMs < this.followsContactsAtMs) return;
    if (this.hasContact) {
      if (this.memory === 'away') this.clearSetbacks();
      [this.move, this.memory] = [null, 'docked'];
    } else if (this.do === 'approach') this.giveUp();
  }

  /** The move is about to start. */
  prepare(): void {
    if (this.move === 'dock') this.memory = 'approaching';
  }

  finish(move: Move, hasSucceeded: boolean, nowMs: number): void {
    this.move = null;
    if (hasSucceeded) this.memory = move === 'dock' ? 'docked' : 'away';
    else if (move === 'dock') this.giveUp();
    else this.failToLeave(nowMs);
  }

  /** Roost starts the next attempt when it sees `away`, which must be true by then. */
  private giveUp(): void {
    [this.move, this.memory] = ['undock', 'approaching'];
  }

  private failToLeave(nowMs: number): void {
    this.alarm = 'undock() returned False; check the contacts and the way behind the robot';
    this.retryAtMs = nowMs + RETRY_MS;
    if (this.sense().contacts) return;
    this.setbacks += 1;
    const doublings = this.setbacks - FREE_SETBACKS;
    if (doublings >= 0)
      this.pausedUntilMs = nowMs + Math.min(PAUSE_MS.first * 2 ** doublings, PAUSE_MS.max);
  }

  private clearSetbacks(): void {
    this.setbacks = 0;
    this.pausedUntilMs = 0;
  }
}
