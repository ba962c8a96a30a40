/** Tracks the true membership of the swarm by observing committed roster changes. */
import {
  applyChange,
  isRobotMember,
  type Message,
  majority,
  type Roster,
  type RosterChange,
  robotAt,
  robotCount,
  robotMembers,
} from '../../src/protocol/index.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { Host } from './host.ts';
import type { Observer } from './observer.ts';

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
  private readonly hosts: readonly Host[];
  private readonly crypto: Crypto;
  /** Visiting robots, which count toward no majority. */
  readonly visitors: readonly Host[];
  private present: readonly Host[];

  constructor(first: Roster, hosts: readonly Host[], crypto: Crypto) {
    this.versions = [{ roster: first, change: null, epoch: 0 }];
    this.hosts = hosts;
    this.crypto = crypto;
    this.present = hosts.filter(({ index }) => isRobotMember(first, index));
    this.visitors = hosts.filter(({ index }) => robotAt(first, index)?.visitor);
  }

  /** The newest committed version. */
  get version(): number {
    return this.versions.length - 1;
  }

  /** The robots that are members now. */
  get robots(): readonly Host[] {
    return this.present;
  }

  onSay(_host: Host, message: Message): void {
    if (message.kind !== 'change' || !message.made || message.version <= this.version) return;
    const { change, epoch, forced } = message;
    const roster = applyChange(this.versions[this.version]!.roster, change);
    this.versions.push({ roster, change, epoch, forced });
    this.present = this.hosts.filter(({ index }) => isRobotMember(roster, index));
    const host = this.hosts[change.place];
    // The change names the disk that the robot had when it was last heard, which may be gone.
    if (host && 'disk' in change) host.disk.lost = this.diskOf(host) !== change.disk;
  }

  /** Whether the running robots can elect a leader under the current and all pending rosters. */
  get canElect(): boolean {
    const { roster } = this.versions[this.version]!;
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
    return disk === undefined ? !host.disk.lost : disk === this.diskOf(host);
  }

  private diskOf({ disk }: Host): number | null {
    return disk.stored(this.crypto)?.disk ?? null;
  }
}
