/**
 * The registry of known members and zones, with change tracking.
 *
 * Values derived from several records (occupant, queue, leader) are computed once per batch of
 * messages. Pads and zones that need this are marked dirty and updated by settle.ts.
 */
import type { MemberKind } from '../telemetry.ts';
import {
  type MemberFacts,
  newPad,
  newRobot,
  newZone,
  type PadFacts,
  type RobotFacts,
  type ZoneFacts,
} from './facts.ts';
import { Names } from './names.ts';

/** Bounds memory if a publisher invents ids. */
const MAX_OF_A_KIND = 10_000;
const MAX_ZONES = 1000;

export interface RegistryOptions {
  /** The display names in the swarm file. */
  readonly names?: readonly (readonly [id: string, name: string])[];
  readonly deleted?: readonly string[];
}

export class Registry {
  readonly robots = new Map<string, RobotFacts>();
  readonly pads = new Map<string, PadFacts>();
  readonly zones = new Map<string, ZoneFacts>();
  /** Ids of records that have changed or were removed. */
  readonly touched = {
    robots: new Set<string>(),
    pads: new Set<string>(),
    zones: new Set<string>(),
  };
  readonly dirtyPads = new Set<PadFacts>();
  readonly dirtyZones = new Set<ZoneFacts>();
  readonly names: Names;
  /** The members whose lines were deleted from the swarm file. */
  readonly deleted: ReadonlySet<string>;

  constructor({ names, deleted }: RegistryOptions = {}) {
    this.names = new Names(names);
    this.deleted = new Set(deleted);
  }

  find(kind: MemberKind, id: string): RobotFacts | PadFacts | null {
    return (kind === 'robots' ? this.robots.get(id) : this.pads.get(id)) ?? null;
  }

  /** Finds or creates a robot's record. Null if there are too many. */
  robot(id: string, expected = false): RobotFacts | null {
    const known = this.robots.get(id);
    if (known || this.robots.size >= MAX_OF_A_KIND) return known ?? null;
    const robot = newRobot(id, expected);
    this.robots.set(id, robot);
    this.touch(robot);
    return robot;
  }

  pad(id: string, expected = false): PadFacts | null {
    const known = this.pads.get(id);
    if (known || this.pads.size >= MAX_OF_A_KIND) return known ?? null;
    const pad = newPad(id, expected);
    this.pads.set(id, pad);
    this.touch(pad);
    return pad;
  }

  touch(member: MemberFacts): void {
    this.touched[member.kind].add(member.id);
  }

  /** Call when an input to the zone's leader or member counts has changed. */
  markZoneDirty(member: MemberFacts): void {
    const zone = member.zone === null ? undefined : this.zones.get(member.zone);
    if (zone) this.dirtyZones.add(zone);
  }

  moveTo(member: RobotFacts | PadFacts, id: string): void {
    if (member.zone === id) return;
    const zone = this.zones.get(id) ?? (this.zones.size < MAX_ZONES ? newZone(id) : null);
    if (!zone) return;
    this.leaveZone(member);
    this.zones.set(id, zone);
    zone.members.add(member);
    member.zone = id;
    this.dirtyZones.add(zone);
    this.touched.zones.add(id);
    this.touch(member);
  }

  forget(member: RobotFacts | PadFacts): void {
    this.leaveZone(member);
    this.names.take(member.id, null);
    this.touch(member);
    if (member.kind === 'pads') this.forgetPad(member);
    else this.forgetRobot(member.id);
  }

  private forgetPad(pad: PadFacts): void {
    this.pads.delete(pad.id);
    this.dirtyPads.delete(pad);
    for (const robot of this.robots.values()) {
      if (robot.lastPad === pad.id) robot.lastPad = null;
      if (![robot.stay, robot.ask, robot.wait].some((one) => one?.pad === pad.id)) continue;
      if (robot.stay?.pad === pad.id) robot.stay = null;
      if (robot.ask?.pad === pad.id) robot.ask = null;
      if (robot.wait?.pad === pad.id) robot.wait = null;
      this.touch(robot);
    }
  }

  private forgetRobot(id: string): void {
    this.robots.delete(id);
    for (const pad of this.pads.values()) {
      const wasThere = pad.guests.delete(id);
      const wasLast = pad.lastOn.delete(id);
      const hadAsked = pad.askers.delete(id);
      const admitted = pad.grants.delete(id);
      if (
        wasThere ||
        wasLast ||
        hadAsked ||
        admitted ||
        pad.queue.some(({ robot }) => robot === id)
      )
        this.dirtyPads.add(pad);
    }
  }

  private leaveZone(member: RobotFacts | PadFacts): void {
    const zone = member.zone === null ? undefined : this.zones.get(member.zone);
    member.zone = null;
    if (!zone) return;
    zone.members.delete(member);
    this.touched.zones.add(zone.id);
    if (zone.members.size > 0) this.dirtyZones.add(zone);
    else {
      this.zones.delete(zone.id);
      this.dirtyZones.delete(zone);
    }
  }
}
