/**
 * The pure state machine that drives a robot onto and off its pad. Its inputs are commands, the
 * dock contact, the motor current and the time; its outputs are `drive`, `place` and `fault`.
 *
 * The robot moves in a straight line. An approach drives forward until the contact closes, and has
 * missed if it times out. A departure reverses until shortly after the contact opens. Every failure
 * turns the motors off. `away` is reported only when the contact shows that the robot is clear; in
 * doubt the state stays `leaving` or `approaching` until the robot has backed off.
 */

import type { Alarm, AlarmCode } from '../../src/protocol/index.ts';
import {
  type BodyCommand,
  type BodyReport,
  type DockState,
  placeFrom,
} from '../../src/roles/index.ts';
import type { DriveBoard } from '../board/board.ts';
import type { Drive } from '../drivers/drive.ts';

type MotionLimits = Pick<DriveBoard, 'approachMs' | 'leaveMs' | 'clearMs' | 'limitAmps'>;

type Move =
  /** `push` is a short move to regain a contact that was lost while docked. */
  | { readonly kind: 'approach'; readonly untilMs: number; readonly push: boolean }
  | {
      readonly kind: 'leave';
      readonly untilMs: number;
      readonly openSinceMs: number | null;
      /** A push failed, so after backing off the robot stays still until an operator intervenes. */
      readonly taken: boolean;
      /** The robot was `away` and backs off only as a precaution after a start. */
      readonly wasAway: boolean;
    };

interface Fault extends Alarm {
  /** When the fault clears automatically; null for never. */
  readonly untilMs: number | null;
}

/** How long an overcurrent must last, because starting motors draw an inrush current. */
export const OVER_CURRENT_MS = 200;
/** The pause before a retry after a motor fault. It doubles each time. */
export const FAULT_REST_MS = 30_000;
export const LONGEST_FAULT_REST_MS = 480_000;
/** How often the robot pushes forward to regain contact before it gives up. */
export const MAX_NUDGES = 3;
/** A shorter opening of the contact is only flicker, and the motors stay off. */
export const FLICKER_MS = 800;
/** Time for an operator who sets the robot on a pad to take their hands away. */
export const SET_DOWN_MS = 3000;
const TAKEN: Fault = {
  code: 'lifted-off-pad',
  reason:
    'lifted off the pad or pushed away: the dock contact stayed open; put the robot back on a pad, or run roost resume',
  untilMs: null,
};

export class Motion {
  private readonly limits: MotionLimits;
  private move: Move | null = null;
  private currentPlace: DockState = 'docked';
  /** `place` is based on the contact, or on what the bench has saved. */
  private hasPosition = false;
  /**
   * The contact is open and nothing was commanded yet. The robot may have been switched off during
   * an approach.
   */
  private mayBeHalfWay = false;
  private isClosed: boolean | null = null;
  private activeFault: Fault | null = null;
  /** The robot was commanded onto the pad, and no other command has followed. */
  private stays = false;
  /** The last command was `stop`: nothing starts the motors. */
  private halted = false;
  /** The contact closed while the robot was away with its motors off: it was set on the pad. */
  private isSetDown = false;
  /** The robot was told to stop where it was set down, so it may be charging there. */
  private staysSetDown = false;
  /**
   * The contact opened during `stop`. An operator may be holding the robot, so an approach is only
   * a push.
   */
  private hasLostContact = false;
  private nudges = 0;
  /** When to push forward, unless the contact closes again first. */
  private pushAtMs: number | null = null;
  /** When a robot that was set down and stopped counts as lifted off, unless the contact closes. */
  private takenAtMs: number | null = null;
  private overSinceMs: number | null = null;
  private restMs = FAULT_REST_MS;

  /** `wasAtPad` means that the bench has left the robot on a pad or on its way. */
  constructor(limits: MotionLimits, wasAtPad = false) {
    this.hasPosition = wasAtPad;
    this.limits = limits;
  }

  /** `docked` until the board has been up, because the robot may be on a pad. */
  get place(): DockState {
    return this.currentPlace;
  }

  get drive(): Drive {
    if (this.move === null) return 'off';
    return this.move.kind === 'approach' ? 'forward' : 'backward';
  }

  /** Marks a `docked` that the contact does not back, because the board is down. */
  get placeFlags(): Pick<BodyReport, 'isPlaceGuessed' | 'isPlaceRemembered'> {
    if (this.currentPlace !== 'docked' || this.isClosed) return {};
    return this.hasPosition ? { isPlaceRemembered: true } : { isPlaceGuessed: true };
  }

  get fault(): string | null {
    return this.activeFault?.reason ?? null;
  }

  get codedFault(): Alarm | null {
    const { activeFault } = this;
    return activeFault && { code: activeFault.code, reason: activeFault.reason };
  }

  /** The board has connected. `closed` is the state of the dock contact. */
  boardUp(closed: boolean): void {
    this.halt();
    this.activeFault = null;
    this.isClosed = closed;
    if (closed) this.currentPlace = 'docked';
    else if (!this.hasPosition) {
      this.currentPlace = 'away';
      this.mayBeHalfWay = true;
    }
    // Moved while the board was down, but perhaps only slightly.
    else if (this.currentPlace === 'docked') this.currentPlace = 'leaving';
    this.hasPosition = true;
  }

  /** Stops the motors, and keeps the last known dock state. */
  boardDown(reason: string): void {
    this.halt();
    this.isClosed = null;
    this.takenAtMs = null;
    this.activeFault = { code: 'board-unavailable', reason, untilMs: null };
  }

  command(command: BodyCommand, nowMs: number): void {
    this.halted = command.do === 'stop';
    if (command.do === 'stop' && command.moved) this.noteCarried();
    if (this.isClosed === null) return;
    if (command.do !== 'leave') this.mayBeHalfWay = false;
    switch (command.do) {
      case 'approach':
        this.approach(nowMs);
        break;
      case 'leave':
        this.leave(nowMs);
        break;
      case 'stop':
        this.hasLostContact ||= this.pushAtMs !== null;
        this.halt();
        this.staysSetDown ||= this.isSetDown && this.isClosed;
        if (command.resume) {
          this.activeFault = null;
          this.hasLostContact = false;
        }
        break;
      case 'work':
      case 'wait':
        // The user's program drives at work. Only make sure that the robot is not left half docked.
        if (this.isApproaching) this.leave(nowMs);
        this.stays = false;
        break;
    }
    if (this.halted) return;
    this.hasLostContact = false;
    this.staysSetDown = false;
  }

  contact(closed: boolean, nowMs: number): void {
    if (this.isClosed === null) return;
    const was = this.isClosed;
    this.isClosed = closed;
    if (closed) this.takenAtMs = null;
    const { move, activeFault } = this;
    if (activeFault?.code === 'lifted-off-pad' && closed !== was)
      this.activeFault = { ...activeFault, untilMs: closed ? nowMs + SET_DOWN_MS : null };
    if (move?.kind === 'approach') {
      if (closed) this.arrive('docked');
    } else if (move?.kind === 'leave') {
      const openSinceMs = closed ? null : (move.openSinceMs ?? nowMs);
      this.move = { ...move, openSinceMs };
    } else if (closed) {
      if (this.currentPlace === 'away') this.isSetDown = true;
      this.currentPlace = 'docked';
      this.pushAtMs = null;
    } else if (was) this.slipOff(nowMs);
  }

  /** Records the motor current. Its sign depends on the sensor's wiring, and is ignored. */
  amps(amps: number, nowMs: number): void {
    const draws = Math.abs(amps);
    if (this.move === null || draws <= this.limits.limitAmps) {
      this.overSinceMs = null;
      return;
    }
    this.overSinceMs ??= nowMs;
    if (nowMs - this.overSinceMs < OVER_CURRENT_MS) return;
    const { limitAmps } = this.limits;
    this.fail(
      'motor-overcurrent',
      `the motors are drawing ${draws.toFixed(1)} A, above the limit of ${limitAmps} A; check whether they are blocked`,
      nowMs,
    );
  }

  /** The dead-man has stopped the motors, because no grant arrived in time. */
  tripped(timeoutMs: number, nowMs: number): void {
    if (this.move === null) return;
    this.fail(
      'dead-man-tripped',
      `the board's dead-man switch stopped the motors: it received no heartbeat from this computer for ${timeoutMs} ms`,
      nowMs,
    );
  }

  tick(nowMs: number): void {
    if (this.pushAtMs !== null && nowMs >= this.pushAtMs) this.push(nowMs);
    if (this.takenAtMs !== null && nowMs >= this.takenAtMs) {
      this.takenAtMs = null;
      this.halt();
      this.activeFault = TAKEN;
    }
    const { move, activeFault } = this;
    if (move?.kind === 'approach' && nowMs >= move.untilMs) this.backOff(nowMs, move.push);
    if (move?.kind === 'leave') this.checkClear(move, nowMs);
    if (activeFault !== null && activeFault.untilMs !== null && nowMs >= activeFault.untilMs) {
      this.activeFault = null;
    }
  }

  /** When `tick` is next due without new input; null for never. */
  nextMs(): number | null {
    const { move, activeFault } = this;
    const openSinceMs = move?.kind === 'leave' ? move.openSinceMs : null;
    const clearAtMs = openSinceMs === null ? null : openSinceMs + this.limits.clearMs;
    const times = [activeFault?.untilMs, this.pushAtMs, this.takenAtMs, move?.untilMs, clearAtMs];
    const dues = times.filter((atMs) => atMs != null);
    return dues.length === 0 ? null : Math.min(...dues);
  }

  /** A robot that was lifted off a pad keeps that fault, because it may now stand on a table. */
  private noteCarried(): void {
    const hasContact = this.isClosed === true;
    this.currentPlace = placeFrom({
      hasContact,
      isInLane: null,
      isMoved: true,
      remembered: this.currentPlace,
    });
    this.hasPosition = true;
    this.mayBeHalfWay = false;
  }

  private get isApproaching(): boolean {
    return this.move?.kind === 'approach' || this.pushAtMs !== null;
  }

  private approach(nowMs: number): void {
    if (this.isApproaching) return;
    this.activeFault = null;
    this.stays = true;
    this.nudges = 0;
    if (this.isClosed) this.arrive('docked');
    else this.forward(nowMs, { push: this.hasLostContact });
  }

  private leave(nowMs: number): void {
    if (this.move?.kind === 'leave' || (this.currentPlace === 'away' && !this.mayBeHalfWay)) return;
    this.activeFault = null;
    this.backOff(nowMs);
  }

  /** Moves only a few centimeters: the robot may be in an operator's hands, or on a table. */
  private push(nowMs: number): void {
    this.pushAtMs = null;
    this.nudges += 1;
    if (this.nudges <= MAX_NUDGES) this.forward(nowMs, { push: true });
    else this.backOff(nowMs);
  }

  private forward(nowMs: number, { push = false } = {}): void {
    const { clearMs, approachMs } = this.limits;
    this.currentPlace = 'approaching';
    this.isSetDown = false;
    this.overSinceMs = null;
    this.move = { kind: 'approach', untilMs: nowMs + (push ? clearMs : approachMs), push };
  }

  private backOff(nowMs: number, taken = false): void {
    const wasAway = this.currentPlace === 'away';
    this.currentPlace = 'leaving';
    this.isSetDown = false;
    this.stays = false;
    this.pushAtMs = null;
    this.overSinceMs = null;
    const openSinceMs = this.isClosed ? null : nowMs;
    this.move = {
      kind: 'leave',
      untilMs: nowMs + this.limits.leaveMs,
      openSinceMs,
      taken,
      wasAway,
    };
  }

  private checkClear(
    { untilMs, openSinceMs, taken }: Move & { kind: 'leave' },
    nowMs: number,
  ): void {
    const { clearMs, leaveMs } = this.limits;
    if (openSinceMs !== null) {
      if (nowMs >= openSinceMs + clearMs || nowMs >= untilMs) {
        if (taken) this.activeFault = TAKEN;
        this.arrive('away');
      }
      return;
    }
    if (nowMs < untilMs) return;
    this.fail(
      'stuck-on-pad',
      `stuck on the pad: the dock contact is still closed after ${leaveMs} ms of driving backward`,
      nowMs,
    );
  }

  /** The contact has opened while the motors are off. */
  private slipOff(nowMs: number): void {
    if (this.activeFault?.code === 'stuck-on-pad') {
      this.activeFault = null;
      this.currentPlace = 'leaving';
    } else if (this.stays) {
      this.currentPlace = 'approaching';
      this.pushAtMs = nowMs + FLICKER_MS;
    } else {
      this.hasLostContact = this.halted;
      if (this.staysSetDown) this.takenAtMs = nowMs + FLICKER_MS;
      // A robot that drove onto the pad may only have slipped. One that was set down was picked up.
      this.currentPlace = this.halted && !this.isSetDown ? 'leaving' : 'away';
    }
  }

  private arrive(place: DockState): void {
    this.mayBeHalfWay = false;
    this.move = null;
    this.currentPlace = place;
    this.restMs = FAULT_REST_MS;
  }

  private halt(): void {
    if (this.move?.kind === 'leave' && this.move.wasAway) this.currentPlace = 'away';
    this.move = null;
    this.pushAtMs = null;
    this.stays = false;
    if (this.isClosed) this.currentPlace = 'docked';
  }

  private fail(code: AlarmCode, reason: string, nowMs: number): void {
    this.halt();
    this.activeFault = { code, reason, untilMs: nowMs + this.restMs };
    this.restMs = Math.min(this.restMs * 2, LONGEST_FAULT_REST_MS);
  }
}
