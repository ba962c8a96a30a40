/**
 * S7: the roster changes one step at a time, and all members agree on each version. A version is
 * committed only when majorities of both the old and the new roster have saved their agreement, or
 * as a repair. A member that has missed a version leads no later epoch. Once there is a further
 * version, it enters no passive pad either.
 */
import {
  type MemberIndex,
  type Message,
  majority,
  type Roster,
  type RosterChange,
  robotMembers,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';

export class RosterAgreement implements Check {
  readonly promise = 'S7';
  private readonly swarm: Swarm;
  /** By version: the change, once it has been announced as committed. */
  private readonly made: string[] = [];
  /** By version and change: the members that have agreed. */
  private readonly agreeing = new Map<string, Set<MemberIndex>>();
  /** By member: the version that its current incarnation uses. */
  private readonly versions = new Map<Host, number>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  onStart(host: Host): void {
    this.versions.set(host, host.disk.stored(this.swarm.crypto)?.changes?.length ?? 0);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind === 'have' && message.agreed !== 0) this.noteAgreed(host);
    if (message.kind !== 'change') return;
    const { version, change, made } = message;
    if (!made) {
      this.noteAgreed(host);
      return;
    }
    const text = JSON.stringify(change);
    const known = this.made[version];
    if (known === undefined) {
      this.made[version] = text;
      if (!message.forced) this.checkMajorities(host, version, change);
    } else if (known !== text)
      this.swarm.fail(
        'S7',
        `${host.name} announced ${text} as version ${version} of the member list, but that version is ${known}`,
      );
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'roster') this.versions.set(host, event.version);
    if (event.event === 'leader' && event.leader === host.index)
      this.checkLeader(host, event.epoch);
    if (event.event !== 'enter' || this.swarm.roster.pads[event.pad]?.guard !== 'robots') return;
    const version = this.versions.get(host) ?? 0;
    const newest = this.swarm.members.version;
    if (version < newest - 1)
      this.swarm.fail(
        'S7',
        `${host.name} was admitted under version ${version} of the member list, although version ${newest} was already committed`,
      );
  }

  /** Reads the agreement from the disk, where it must be before the member announces it. */
  private noteAgreed(host: Host): void {
    const durable = host.disk.stored(this.swarm.crypto);
    if (!durable?.agreed) return;
    const version = (durable.changes?.length ?? 0) + 1;
    const key = `${version} ${JSON.stringify(durable.agreed.change)}`;
    const agreeing = this.agreeing.get(key) ?? new Set();
    this.agreeing.set(key, agreeing.add(host.index));
  }

  private checkMajorities(host: Host, version: number, change: RosterChange): void {
    const agreed = this.agreeing.get(`${version} ${JSON.stringify(change)}`) ?? new Set();
    const { versions } = this.swarm.members;
    for (const [when, number] of [
      ['before', version - 1],
      ['after', version],
    ] as const) {
      const { roster } = versions[number]!;
      if (!isMajority(roster, agreed))
        this.swarm.fail(
          'S7',
          `${host.name} committed version ${version} of the member list without a majority of the members ${when} the change`,
        );
    }
  }

  /** Any epoch after that of a change has the vote of a member that agreed to the change. */
  private checkLeader(host: Host, epoch: number): void {
    const { versions, version: newest } = this.swarm.members;
    if (epoch <= versions[newest]!.epoch) return;
    const version = this.versions.get(host) ?? 0;
    const next = host.disk.stored(this.swarm.crypto)?.agreed?.change;
    const knows = version === newest - 1 && JSON.stringify(next) === this.made[newest];
    if (version < newest && !knows)
      this.swarm.fail(
        'S7',
        `${host.name} became leader of epoch ${epoch} under version ${version} of the member list, although version ${newest} was already committed`,
      );
  }
}

function isMajority(roster: Roster, group: ReadonlySet<MemberIndex>): boolean {
  const robots = robotMembers(roster);
  return robots.filter((robot) => group.has(robot)).length >= majority(robots.length);
}
