/**
 * S7: the roster changes one step at a time, and all members agree on each version. A version is
 * committed only when majorities of both the old and the new roster have saved their agreement, or
 * as a repair. A member that has missed a version leads no later epoch. Once there is a further
 * version, it enters no passive pad either. In a split swarm, this holds within each side.
 */
import {
  type History,
  hasAgreed,
  isPassive,
  type MemberIndex,
  type Message,
  majority,
  type Roster,
  type RosterChange,
  robotMembers,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';

export class RosterAgreement extends Check {
  readonly guarantee = 'S7';
  /** By version: the histories that were announced as committed. Only a repair allows several. */
  private readonly made: History[][] = [];
  /** By version and change: the members that have agreed. */
  private readonly agreeing = new Map<string, Set<MemberIndex>>();

  onSay(host: Host, message: Message): void {
    if (message.kind === 'have' && hasAgreed(message)) this.noteAgreed(host);
    if (message.kind !== 'change') return;
    const { version, change, made } = message;
    if (!made) {
      this.noteAgreed(host);
      return;
    }
    const history = host.history.slice(0, version);
    const known = this.made[version] ?? [];
    const text = JSON.stringify(change);
    const textOf = (one: History): string => JSON.stringify(one.at(-1)?.change);
    if (known.some((one) => textOf(one) === text)) return;
    this.made[version] = [...known, history];
    const rival = known.find((one) => !this.swarm.members.sides.areApart(one, history));
    if (rival)
      this.fail(
        `${host.name} announced ${text} as version ${version} of the member list, but that version is ${textOf(rival)}`,
      );
    else if (!message.forced) this.checkMajorities(host, version, change);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if ((event.event !== 'leader' && event.event !== 'enter') || this.swarm.members.isApart(host))
      return;
    if (event.event === 'leader' && event.leader === host.index)
      this.checkLeader(host, event.epoch);
    if (event.event !== 'enter' || !isPassive(this.swarm.roster.pads[event.pad]!)) return;
    const version = host.history.length;
    const newest = this.swarm.members.version;
    if (version < newest - 1)
      this.fail(
        `${host.name} was admitted under version ${version} of the member list, although version ${newest} was already committed`,
      );
  }

  /** Reads the agreement from the disk, where it must be before the member announces it. */
  private noteAgreed(host: Host): void {
    const durable = host.disk.stored(this.swarm.crypto);
    if (!durable?.agreed) return;
    const version = (durable.changes?.length ?? 0) + 1;
    const key = `${version} ${JSON.stringify(durable.agreed.change)}`;
    this.agreeing.getOrInsert(key, new Set()).add(host.index);
  }

  private checkMajorities(host: Host, version: number, change: RosterChange): void {
    const agreed = this.agreeing.get(`${version} ${JSON.stringify(change)}`) ?? new Set();
    const { roster: first } = this.swarm.members.versions[0]!;
    for (const [when, number] of [
      ['before', version - 1],
      ['after', version],
    ] as const) {
      const roster = rosterAfter(first, host.history.slice(0, number));
      if (!isMajority(roster, agreed))
        this.fail(
          `${host.name} committed version ${version} of the member list without a majority of the members ${when} the change`,
        );
    }
  }

  /** Any epoch after that of a change has the vote of a member that agreed to the change. */
  private checkLeader(host: Host, epoch: number): void {
    const { versions, version: newest } = this.swarm.members;
    if (epoch <= versions[newest]!.epoch) return;
    const version = host.history.length;
    const next = host.disk.stored(this.swarm.crypto)?.agreed?.change;
    const knows =
      version === newest - 1 && JSON.stringify(next) === JSON.stringify(versions[newest]!.change);
    if (version < newest && !knows)
      this.fail(
        `${host.name} became leader of epoch ${epoch} under version ${version} of the member list, although version ${newest} was already committed`,
      );
  }
}

function isMajority(roster: Roster, group: ReadonlySet<MemberIndex>): boolean {
  const robots = robotMembers(roster);
  return robots.filter((robot) => group.has(robot)).length >= majority(robots.length);
}
