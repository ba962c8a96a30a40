/**
 * The registry of known members and zones, with change tracking.
 *
 * Values derived from several records (occupant, queue, leader) are computed once per batch of
 * messages. Pads and zones that need this are marked dirty and updated by settle.ts.
 */

import type { EventRecord } from '../../../src/runtime/trace.ts';
import type { MemberState } from '../telemetry.ts';
import { type ExpectedMember, type Member, PadFacts, RobotFacts, ZoneFacts } from './facts.ts';
import { Names } from './names.ts';
import { StayRecords } from './stay-records.ts';

/** Bounds memory if a publisher invents ids. */
const MAX_OF_A_KIND = 10_000;
const MAX_ZONES = 1000;

export interface RegistryOptions {
  readonly expected: readonly ExpectedMember[];
  /** The display names in the swarm file. */
  readonly names?: readonly (readonly [id: string, name: string])[];
  readonly deleted?: readonly string[];
}

/** What the modules that own the facts need to apply a member's message. */
export interface Arrival<Sender extends Member = Member> {
  readonly registry: Registry;
  readonly member: Sender;
  readonly atMs: number;
}

export interface EventArrival<Sender extends Member = Member> extends Arrival<Sender> {
  readonly event: EventRecord;
}

export interface StateArrival<Sender extends Member = Member> extends Arrival<Sender> {
  readonly state: MemberState;
  readonly retained: boolean;
}

export function isOfRobot<One extends Arrival>(arrival: One): arrival is One & Arrival<RobotFacts> {
  return arrival.member.kind === 'robots';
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
  readonly stayRecords = new StayRecords();
  /** The members whose lines were deleted from the swarm file. */
  readonly deleted: ReadonlySet<string>;

  constructor({ expected, names, deleted }: RegistryOptions) {
    this.names = new Names(names);
    this.deleted = new Set(deleted);
    for (const listed of expected) {
      const { kind, id, zone } = listed;
      const member = kind === 'robots' ? this.robot(id, listed) : this.pad(id, listed);
      if (member) this.moveTo(member, zone);
    }
  }

  membersIn(zone: string | null): Iterable<Member> {
    return (zone !== null && this.zones.get(zone)?.members) || [];
  }

  /** Finds or creates a robot's record. Null if there are too many. */
  robot(id: string, listed?: ExpectedMember): RobotFacts | null {
    const known = this.robots.get(id);
    if (known || this.robots.size >= MAX_OF_A_KIND) return known ?? null;
    const robot = new RobotFacts(id, listed);
    this.robots.set(id, robot);
    this.touch(robot);
    return robot;
  }

  pad(id: string, listed?: ExpectedMember): PadFacts | null {
    const known = this.pads.get(id);
    if (known || this.pads.size >= MAX_OF_A_KIND) return known ?? null;
    const pad = new PadFacts(id, listed);
    this.pads.set(id, pad);
    this.touch(pad);
    return pad;
  }

  touch(member: Member): void {
    this.touched[member.kind].add(member.id);
  }

  /** Call when an input to the zone's leader or member counts has changed. */
  markZoneDirty(member: Member): void {
    const zone = member.zone === null ? undefined : this.zones.get(member.zone);
    if (zone) this.dirtyZones.add(zone);
  }

  moveTo(member: Member, id: string): void {
    if (member.zone === id) return;
    const zone = this.zones.get(id) ?? (this.zones.size < MAX_ZONES ? new ZoneFacts(id) : null);
    if (!zone) return;
    this.leaveZone(member);
    this.zones.set(id, zone);
    zone.members.add(member);
    member.zone = id;
    this.dirtyZones.add(zone);
    this.touched.zones.add(id);
    this.touch(member);
  }

  forget(member: Member): void {
    this.leaveZone(member);
    this.names.take(member.id, null);
    this.touch(member);
    this[member.kind].delete(member.id);
    if (member.kind === 'pads') this.dirtyPads.delete(member);
  }

  private leaveZone(member: Member): void {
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

/** Marks a member's pads dirty, since their queues and occupants derive from its reports. */
export function markPadsDirty(registry: Registry, member: Member): void {
  if (member.kind === 'pads') {
    registry.dirtyPads.add(member);
    return;
  }
  const { pads, stay, ask, wait, lastPad } = member;
  for (const id of [...[...pads, stay, ask, wait].map((one) => one?.pad), lastPad]) {
    const pad = id == null ? undefined : registry.pads.get(id);
    if (pad) registry.dirtyPads.add(pad);
  }
}
