/**
 * Acquires and releases the corridors on a robot's route. Each has room for one robot.
 *
 * A corridor is guarded like a pad, by a token, acceptors and leases. A robot first gets its pad,
 * then requests the corridors one by one in name order, and drives once it holds them all. It
 * releases them when docked, and requests them again before leaving. A waiting robot therefore
 * holds only resources earlier in the order, and a driving robot waits for none, so there is no
 * deadlock (protocol.md, "Admission").
 */
import {
  corridorsTo,
  isCorridor,
  type MemberInput,
  type Output,
  type PadIndex,
  type Roster,
} from '../../protocol/index.ts';
import type { BodyCommand, DockState } from '../body.ts';

interface Parts {
  readonly roster: Roster;
  /** The body's last reported position. */
  readonly dockState: () => DockState;
  /** Passes an input to the protocol. The outputs arrive at `handleOutput`. */
  readonly submit: (input: MemberInput) => void;
  /** Commands the body. */
  readonly drive: (command: BodyCommand) => void;
  /** Aborts the current approach. */
  readonly turnRound: () => void;
}

export class CorridorRoute {
  private readonly parts: Parts;
  /** The corridors to the current or target pad. After a start, the robot may be on any pad. */
  private corridors: readonly PadIndex[];
  /** The corridors that the robot holds. */
  private readonly held = new Set<PadIndex>();
  /** The held corridors whose lease is no longer being renewed. */
  private readonly ending = new Set<PadIndex>();
  /** The corridor that the robot is waiting for. */
  asked: PadIndex | null = null;
  /** The command to send once all required corridors are held. */
  private waiting: BodyCommand | null = null;
  /** The commanded destination, until the body reports that it is moving or has arrived. */
  private bound: DockState | null = null;
  /** The last command sent to the body was `approach`. */
  private drivesIn = false;
  private ended = false;

  constructor(parts: Parts) {
    this.parts = parts;
    this.corridors = corridorsTo(parts.roster, null);
  }

  /**
   * Sends a command to the body, deferring it if it leads into a corridor. Aborting an approach
   * without a lease is deferred too: the process was frozen, and the body may have reached the pad
   * meanwhile.
   */
  command(command: BodyCommand): void {
    const { roster, dockState, drive } = this.parts;
    this.waiting = null;
    this.bound = null;
    if (command.do === 'approach') this.corridors = corridorsTo(roster, command.pad);
    const setsOut =
      command.do === 'approach' ||
      (command.do === 'leave' &&
        (dockState() === 'docked' || (dockState() === 'approaching' && this.drivesIn)));
    if (setsOut && this.corridors.length > 0) this.waiting = command;
    else {
      this.drivesIn = false;
      drive(command);
    }
  }

  /** The body is on `pad`, which may not be the one it was sent to; null if unknown. */
  standsOn(pad: PadIndex | null): void {
    this.corridors = corridorsTo(this.parts.roster, pad);
  }

  /** Handles a protocol output if it concerns a corridor. Returns whether it did. */
  handleOutput(output: Output): boolean {
    if (!('pad' in output) || !isCorridor(this.parts.roster, output.pad)) return false;
    const { pad } = output;
    switch (output.do) {
      case 'entered':
        this.held.add(pad);
        this.asked = null;
        break;
      case 'must-leave':
        this.ending.add(pad);
        if (this.isUnderWay) this.parts.turnRound();
        break;
      case 'exited':
        this.held.delete(pad);
        this.ending.delete(pad);
        break;
    }
    return true;
  }

  /** Requests missing corridors and releases unneeded ones. Call at the end of each step. */
  settle(): void {
    if (this.ended) return;
    const dockState = this.parts.dockState();
    if (isMoving(dockState) || dockState === this.bound) this.bound = null;
    const needed = this.waiting !== null || this.isUnderWay ? this.corridors : [];
    for (const pad of this.held)
      if (!needed.includes(pad) || (this.ending.has(pad) && !this.isUnderWay)) this.release(pad);
    const missing = needed.find((pad) => !this.held.has(pad)) ?? null;
    if (missing !== null && !this.isUnderWay) this.keepOrder(needed, missing);
    this.ask(missing);
    if (missing === null) this.setOut();
  }

  /** Called on shutdown. Corridors that the body may still be in are left to expire. */
  end(): void {
    this.waiting = null;
    this.settle();
    this.ended = true;
  }

  private get isUnderWay(): boolean {
    return this.bound !== null || isMoving(this.parts.dockState());
  }

  /** Deadlock avoidance: never wait for a corridor while holding a later one. */
  private keepOrder(needed: readonly PadIndex[], missing: PadIndex): void {
    for (const pad of needed.slice(needed.indexOf(missing)))
      if (this.held.has(pad)) this.release(pad);
  }

  private ask(missing: PadIndex | null): void {
    const { asked } = this;
    if (asked === missing) return;
    this.asked = missing;
    if (asked !== null) this.parts.submit({ type: 'cancel', pad: asked });
    if (missing !== null) this.parts.submit({ type: 'want', pad: missing, urgency: 0 });
  }

  private release(pad: PadIndex): void {
    this.parts.submit({ type: 'leave', pad });
  }

  private setOut(): void {
    const { waiting } = this;
    if (waiting === null) return;
    this.waiting = null;
    this.drivesIn = waiting.do === 'approach';
    this.bound = this.drivesIn ? 'docked' : 'away';
    this.parts.drive(waiting);
  }
}

function isMoving(dockState: DockState): boolean {
  return dockState === 'approaching' || dockState === 'leaving';
}
