/**
 * Tracks the true membership of the swarm by observing committed roster changes. In a split swarm,
 * it follows one side that is running.
 */
import {
  applyChange,
  type History,
  isRepaired,
  isRobotMember,
  joinEpochOf,
  type Message,
  majority,
  type Roster,
  type RosterChange,
  robotAt,
  robotCount,
  robotMembers,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { Host } from './host.ts';
import type { Observer } from './observer.ts';
import { beginsWith, Sides, sharedLength } from './sides.ts';

/** A committed roster version, with the epoch in which it was first announced. */
interface RosterVersion {
  readonly roster: Roster;
  readonly change: RosterChange | null;
  readonly epoch: number;
  readonly forced?: true | undefined;
}

export class Membership implements Observer {
  /** By version; the first is the roster of the configuration. */
  readonly versions: RosterVersion[];
  history: History = [];
  readonly sides: Sides;
  private readonly hosts: readonly Host[];
  private readonly crypto: Crypto;
  /** Visiting robots, which count toward no majority. */
  readonly visitors: readonly Host[];
  /** The robots that are members now. */
  robots: readonly Host[];

  constructor(first: Roster, hosts: readonly Host[], crypto: Crypto) {
    this.versions = [{ roster: first, change: null, epoch: 0 }];
    this.hosts = hosts;
    this.sides = new Sides(hosts);
    this.crypto = crypto;
    this.robots = hosts.filter(({ index }) => isRobotMember(first, index));
    this.visitors = hosts.filter(({ index }) => robotAt(first, index)?.visitor);
  }

  /** The newest committed version. */
  get version(): number {
    return this.versions.length - 1;
  }

  get roster(): Roster {
    return this.versions.at(-1)!.roster;
  }

  /** Whether the member belongs to another side than the one that `history` describes. */
  isApart({ history }: Host): boolean {
    return this.sides.areApart(history, this.history);
  }

  /** Some member that runs, or will start again, belongs to another side. */
  get isSplit(): boolean {
    return this.hosts.some((host) => !host.dead && this.isApart(host));
  }

  onSay(host: Host, message: Message): void {
    if (message.kind !== 'change' || !message.made) return;
    const history = host.history.slice(0, message.version);
    if (this.prevails(history)) this.follow(history);
    else if (this.isApart(host) && 'disk' in message.change) {
      const accepted = this.hosts[message.change.place]!;
      if (this.acceptsDisk(message.change, accepted)) accepted.disk.lost = false;
    }
  }

  onStart(host: Host): void {
    if (this.isRepairUndone(host)) this.follow(host.history);
    this.review(host);
  }

  /** The robot has crashed before it saved its repair, and no other member has heard of that. */
  private isRepairUndone({ history, lostDisks }: Host): boolean {
    const { version } = this;
    if (lostDisks > 0 || !this.history.at(-1)?.forced || history.length !== version - 1)
      return false;
    const isBehind = (other: Host): boolean => other.history.length < version;
    return beginsWith(this.history, history) && this.hosts.every(isBehind);
  }

  onEvent(host: Host, { event }: TraceEvent): void {
    if (event !== 'roster') return;
    // A join may take back the change that accepted this disk.
    if (joinEpochOf(host.history) > 0) host.disk.lost = this.isLostAfterJoin(host);
    this.review(host);
  }

  /** A robot that was apart when its disk was accepted reaches that change only as it catches up. */
  private isLostAfterJoin(host: Host): boolean {
    const { change } = host.history.at(-1)!;
    const isAccepted = change.place === host.index && this.acceptsDisk(change, host);
    return host.standing === 'outsider' || (host.disk.lost && (host.disk.restored || !isAccepted));
  }

  /** A repair needs no other member, so it counts without an announcement. */
  private review(host: Host): void {
    const { history } = host;
    if (this.sides.repairCount === 0 && !isRepaired(history)) return;
    this.sides.note(host);
    const isOnSide = (other: Host): boolean => other.alive && !this.isApart(other);
    if (this.prevails(history) || !this.hosts.some(isOnSide)) this.follow(history);
  }

  private prevails(history: History): boolean {
    const extendsOwn = history.length > this.version && beginsWith(history, this.history);
    return extendsOwn || joinEpochOf(history) > joinEpochOf(this.history);
  }

  private follow(history: History): void {
    const shared = sharedLength(history, this.history);
    this.history = history;
    this.versions.length = shared + 1;
    for (const { change, epoch, forced } of history.slice(shared)) {
      const roster = applyChange(this.roster, change);
      this.versions.push({ roster, change, epoch, forced });
      const host = this.hosts[change.place];
      if (host && 'disk' in change && !this.isApart(host))
        host.disk.lost = !this.acceptsDisk(change, host);
    }
    this.robots = this.hosts.filter(({ index }) => isRobotMember(this.roster, index));
  }

  /** Whether the running robots can elect a leader under the current and all pending rosters. */
  get canElect(): boolean {
    const { roster } = this;
    const rosters = this.hosts.flatMap(({ disk }) => {
      const change = disk.stored(this.crypto)?.agreed?.change;
      return change ? [applyChange(roster, change)] : [];
    });
    return [roster, ...rosters].every((each) => {
      const voters = robotMembers(each).filter((robot) => this.votes(this.hosts[robot], each));
      return voters.length >= majority(robotCount(each));
    });
  }

  private votes(host: Host | undefined, roster: Roster): boolean {
    if (!host?.alive) return false;
    const disk = robotAt(roster, host.index)?.disk;
    if (disk !== undefined) return disk === this.diskOf(host);
    return !host.disk.lost && host.standing !== 'outsider';
  }

  /** A change names the disk that the robot had when it was last heard, which may be gone. */
  private acceptsDisk(change: RosterChange, host: Host): boolean {
    return 'disk' in change && change.disk === this.diskOf(host);
  }

  private diskOf({ disk }: Host): number | null {
    return disk.stored(this.crypto)?.disk ?? null;
  }
}
