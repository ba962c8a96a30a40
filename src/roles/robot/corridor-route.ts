/**
 * Acquires and releases the corridors on a robot's route. Each has room for one robot.
 *
 * A corridor is guarded like a pad, by a token, acceptors and leases. A robot first gets its pad,
 * then requests the corridors one by one in name order, and drives once it holds them all. It
 * releases them when docked, and requests them again before leaving. A waiting robot therefore
 * holds only resources earlier in the order, and a driving robot waits for none, so there is no
 * deadlock (protocol.md, "Admission").
 */
import { corridorsTo, type MemberInput, type PadIndex, type Roster } from '../../protocol/index.ts';
import type { BodyCommand, DockState } from '../body.ts';
import type { Notice } from './protocol-port.ts';

interface DockSensor {
  readonly filtered: { readonly place: DockState };
}

export class CorridorRoute {
  private readonly roster: Roster;
  private readonly sensors: DockSensor;
  /** The corridors to the current or target pad. After a start, the robot may be on any pad. */
  private corridors: readonly PadIndex[];
  /** The corridors that the robot holds. */
  private readonly held = new Set<PadIndex>();
  /** The held corridors whose lease is no longer being renewed. */
  private readonly ending = new Set<PadIndex>();
  /** The corridors whose lease has ended on the way. They stay closed until the body is through. */
  private readonly expired = new Set<PadIndex>();
  /** The body has docked, and has not been given its corridors since. */
  private isBeyond = false;
  /** The corridor that the robot is waiting for. */
  asked: PadIndex | null = null;
  /** The command to send once all required corridors are held. */
  private waiting: BodyCommand | null = null;
  /** The commanded destination, until the body reports that it is moving or has arrived. */
  private bound: DockState | null = null;
  /** The last command sent to the body was `approach`. */
  private drivesIn = false;
  private ended = false;

  constructor(roster: Roster, sensors: DockSensor) {
    this.roster = roster;
    this.sensors = sensors;
    this.corridors = corridorsTo(roster, null);
  }

  /**
   * Returns whether the body may get a command now, and defers one that leads into a corridor.
   * Aborting an approach without a lease is deferred too: the process was frozen, and the body may
   * have reached the pad meanwhile.
   */
  admit(command: BodyCommand): boolean {
    const { place } = this.sensors.filtered;
    this.waiting = null;
    this.bound = null;
    if (command.do === 'approach') this.corridors = corridorsTo(this.roster, command.pad);
    const setsOut =
      command.do === 'approach' ||
      (command.do === 'leave' &&
        (place === 'docked' || this.isBeyond || (place === 'approaching' && this.drivesIn)));
    if (setsOut && this.corridors.length > 0) this.waiting = command;
    else this.drivesIn = false;
    return this.waiting === null;
  }

  /** The body is on `pad`, which may not be the one it was sent to; null if unknown. */
  standsOn(pad: PadIndex | null): void {
    this.corridors = corridorsTo(this.roster, pad);
  }

  /** Takes a notice about a corridor. Returns whether the body must turn back. */
  note(notice: Notice): boolean {
    const { do: news, pad } = notice;
    if (news === 'entered') {
      this.held.add(pad);
      this.asked = null;
    } else if (news === 'must-leave') this.ending.add(pad);
    else if (news === 'exited') {
      this.held.delete(pad);
      this.ending.delete(pad);
      if (notice.reason === 'lease-over') this.expired.add(pad);
    }
    return news === 'must-leave' && this.isUnderWay;
  }

  /** Whether `settle` may have anything to do. Most sites have no corridor. */
  get isInUse(): boolean {
    const known = this.corridors.length + this.held.size + this.expired.size;
    return known > 0 || (this.asked ?? this.bound) !== null;
  }

  /**
   * Yields the inputs that request missing corridors and release unneeded ones. Each must reach the
   * protocol, and its notices `note`, before the next.
   */
  *settle(): Generator<MemberInput> {
    if (this.ended) return;
    const { place } = this.sensors.filtered;
    if (isMoving(place) || place === this.bound) this.bound = null;
    if (!this.isUnderWay) {
      this.isBeyond = place === 'docked';
      for (const pad of this.expired) yield { type: 'vacated', pad };
      this.expired.clear();
    }
    const needed = this.waiting !== null || this.isUnderWay ? this.corridors : [];
    for (const pad of this.held)
      if (!needed.includes(pad) || (this.ending.has(pad) && !this.isUnderWay))
        yield { type: 'leave', pad };
    const missing = needed.find((pad) => !this.held.has(pad)) ?? null;
    // Deadlock avoidance: never wait for a corridor while holding a later one.
    if (missing !== null && !this.isUnderWay)
      for (const pad of needed.slice(needed.indexOf(missing)))
        if (this.held.has(pad)) yield { type: 'leave', pad };
    const { asked } = this;
    if (asked === missing) return;
    this.asked = missing;
    if (asked !== null) yield { type: 'cancel', pad: asked };
    if (missing !== null) yield { type: 'want', pad: missing, urgency: 0 };
  }

  /** The same on shutdown. Corridors that the body may still be in stay closed. */
  *end(): Generator<MemberInput> {
    this.waiting = null;
    yield* this.settle();
    this.ended = true;
  }

  /** Returns the deferred command, once the robot holds all its corridors. */
  takeDeferred(): BodyCommand | null {
    const { waiting } = this;
    if (!waiting || this.ended || !this.corridors.every((pad) => this.held.has(pad))) return null;
    this.waiting = null;
    this.isBeyond = false;
    this.drivesIn = waiting.do === 'approach';
    this.bound = this.drivesIn ? 'docked' : 'away';
    return waiting;
  }

  private get isUnderWay(): boolean {
    return this.bound !== null || isMoving(this.sensors.filtered.place);
  }
}

function isMoving(dockState: DockState): boolean {
  return dockState === 'approaching' || dockState === 'leaving';
}
