/**
 * S5, durable votes: a restarted member remembers its votes and admissions. It votes once per epoch
 * and never reuses a boot number. A member that has lost its disk neither votes nor admits, except
 * together with the hub.
 *
 * A disk that is lost before its member has joined held no votes. Joining takes seconds on a slow
 * radio, and a member that loses its disk meanwhile is a new member afterwards (docs/protocol.md,
 * "Restarts").
 */
import { type Message, type MessageKind, majority } from '../../src/protocol/index.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check, RecentMap } from './check.ts';
import { isKept, type Notice, noticeAt } from './stays.ts';

/** Messages that commit a robot to what is on its disk. */
const BINDING_KINDS: ReadonlySet<MessageKind> = new Set(['admit', 'vote', 'claim']);

/** How many disks of one member the check distinguishes. */
const MAX_DISKS = 64;

export class DurableVotes extends Check {
  readonly guarantee = 'S5';
  private readonly witnesses = new DiskWitnesses(this.swarm);
  /** Members that have voted or admitted with their original disk. */
  private readonly bound = new Set<number>();
  /** By member: `lostDisks` when it last raised its boot number, and so learned of a restore. */
  private readonly knownDiskLosses = new Map<Host, number>();
  private readonly ballots = new RecentMap<number>();
  /** By member: the ids of the disks that it has voted with. */
  private readonly disks: number[][] = [];
  /** By member: the boot number, incarnation and `lostDisks` of its last frame. */
  private readonly boots: {
    readonly boot: number;
    readonly incarnation: number;
    readonly lostDisks: number;
  }[] = [];

  onStart(host: Host): void {
    this.witnesses.noteStart(host);
  }

  onTake(host: Host, frame: Frame): void {
    this.witnesses.noteReceived(host, frame);
  }

  onSay(host: Host, message: Message, { boot }: Frame): void {
    this.noteBoot(host, boot);
    if (message.kind === 'hello') this.witnesses.noteHello(host, message.nonce);
    if (!BINDING_KINDS.has(message.kind) || !host.isRobot) return;
    if (this.swarm.members.visitors.includes(host))
      this.fail(
        `${host.name} sent ${message.kind.toUpperCase()}, although it is only a visitor in this zone`,
      );
    if (message.kind === 'admit' && message.needsController) return;
    if (host.disk.restored && this.knownDiskLosses.get(host) !== host.lostDisks) return;
    if (!host.disk.lost) this.bound.add(host.index);
    else if (this.bound.has(host.index) && !this.isTakenIn(host)) this.judgeLostDisk(host, message);
    if (message.kind !== 'vote' && message.kind !== 'claim') return;
    const choice = message.kind === 'vote' ? message.candidate : host.index;
    const key =
      (message.epoch * this.swarm.hosts.length + host.index) * MAX_DISKS + this.diskOf(host);
    const before = this.ballots.get(key);
    if (before !== undefined && before !== choice) {
      const [one, other] = [before, choice].map((index) => this.swarm.memberAt(index)?.name);
      this.fail(`${host.name} voted for both ${one} and ${other} in epoch ${message.epoch}`);
    }
    this.ballots.set(key, choice);
  }

  private judgeLostDisk(host: Host, { kind }: Message): void {
    if (this.witnesses.mayPassAsNew(host)) this.swarm.countException('disk-forgotten');
    else this.fail(`${host.name} sent ${kind.toUpperCase()} after losing its disk`);
  }

  /** Whether the host has agreed to a roster change that accepts its current disk. */
  private isTakenIn(host: Host): boolean {
    const durable = host.disk.stored(this.swarm.crypto);
    const change = durable?.agreed?.change;
    return change?.place === host.index && 'disk' in change && change.disk === durable!.disk;
  }

  /**
   * Index of the host's current disk. A new disk has no votes and counts separately (`isQuorum`).
   */
  private diskOf(host: Host): number {
    const disk = host.disk.stored(this.swarm.crypto)?.disk ?? 0;
    const known = this.disks[host.index] ?? [];
    if (!known.includes(disk)) this.disks[host.index] = [...known, disk];
    return this.disks[host.index]!.indexOf(disk) % MAX_DISKS;
  }

  private noteBoot(host: Host, boot: number): void {
    const { index, incarnation, disk, lostDisks } = host;
    const before = this.boots[index];
    if (before && before.boot === boot && before.incarnation === incarnation) return;
    if (before?.incarnation === incarnation) this.knownDiskLosses.set(host, host.lostDisks);
    // A roster change may accept a restored disk before its member starts.
    const isIntact = !disk.lost && !(disk.restored && before?.lostDisks !== lostDisks);
    if (before && before.incarnation !== incarnation && boot <= before.boot && isIntact)
      this.fail(`${host.name} reused boot number ${boot} after a restart`);
    this.boots[index] = { boot, incarnation, lostDisks };
  }
}

/** The answers to a process that started with a new disk. */
interface Handshake {
  nonce?: number;
  readonly answered: Set<number>;
  /** The last save that was requested before a peer reported another disk. */
  saveAtReport?: number;
  /** That save has completed, so no promise from before the report is still waiting for it. */
  isRefuted: boolean;
}

/**
 * Decides whether a robot could know that it has lost its disk (S5; docs/protocol.md,
 * "Limitations"). It follows the frames that arrive, so a witness that fails to store a disk number
 * is no excuse.
 */
class DiskWitnesses {
  private readonly swarm: Swarm;
  /** By witness and member: the first disk number that the witness received and could keep. */
  private readonly received = new Map<string, Notice & { readonly disk: number }>();
  private readonly handshakes = new Map<Host, Handshake>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  noteStart(host: Host): void {
    this.handshakes.delete(host);
    if (!host.disk.lost) return;
    const stored = host.disk.stored(this.swarm.crypto);
    const known = stored?.standing === 'member' ? Object.keys(stored.peers).map(Number) : [];
    this.handshakes.set(host, { answered: new Set(known), isRefuted: false });
  }

  noteHello(host: Host, nonce: number): void {
    const handshake = this.handshakes.get(host);
    if (handshake) handshake.nonce = nonce;
  }

  noteReceived(host: Host, { source: from, message }: Frame): void {
    if (message.kind === 'hello' && this.diskKnownTo(host, from) === undefined) {
      const notice = noticeAt(host, host.disk.saveCount + 1);
      this.received.set(`${host.index}/${from}`, { ...notice, disk: message.disk });
    }
    const handshake = this.handshakes.get(host);
    if (!handshake || from === host.index) return;
    if (message.kind === 'welcome') noteWelcome(handshake, host, from, message);
    const saved = host.disk.saveCount - host.disk.pendingSaves;
    if (handshake.saveAtReport !== undefined) handshake.isRefuted = saved >= handshake.saveAtReport;
  }

  /**
   * Whether lost disks have left a majority of the robot's witnesses without a record of its earlier
   * disk, and no other peer has reported that disk.
   */
  mayPassAsNew(host: Host): boolean {
    if (host.disk.restored || this.handshakes.get(host)?.isRefuted) return false;
    const { processes, roster, crypto } = this.swarm;
    const witnesses = processes.filter(
      (other) => other !== host && other.index < roster.robots.length + roster.pads.length,
    );
    const disk = host.disk.stored(crypto)?.disk;
    const unaware = witnesses.filter((witness) => {
      const stored = witness.disk.stored(crypto)?.peers[host.index]?.disk;
      return [stored, this.diskKnownTo(witness, host.index)].every((it) => !it || it === disk);
    });
    const hasLostRecord = unaware.some(({ lostDisks }) => lostDisks > 0);
    return hasLostRecord && unaware.length >= majority(witnesses.length);
  }

  private diskKnownTo(witness: Host, member: number): number | undefined {
    const notice = this.received.get(`${witness.index}/${member}`);
    return notice && isKept(witness, notice) ? notice.disk : undefined;
  }
}

/** Only a peer's first answer counts (docs/protocol.md, "New and lost disks"). */
function noteWelcome(
  handshake: Handshake,
  { index, disk }: Host,
  from: number,
  { answers }: Extract<Message, { kind: 'welcome' }>,
): void {
  const answer = answers.find(({ to, nonce }) => to === index && nonce === handshake.nonce);
  if (!answer || handshake.answered.has(from)) return;
  handshake.answered.add(from);
  if (answer.otherDisk) handshake.saveAtReport ??= disk.saveCount;
}

/**
 * S5 for identical robots: every frame from a slot comes from the disk that the slot was granted
 * to. Two disks therefore never vote from one slot, in any epoch.
 */
export class SlotOwnership extends Check {
  readonly guarantee = 'S5';
  /** By slot: the first host that sent from it, and that host's disk. */
  private readonly owners = new Map<number, { readonly name: string; readonly disk: number }>();

  onSay({ name, isRobot, slots }: Host, { kind }: Message, { source }: Frame): void {
    if (!isRobot || !slots) return;
    const { disk } = slots;
    const owner = this.owners.get(source);
    if (!owner) this.owners.set(source, { name, disk });
    else if (owner.disk !== disk)
      this.fail(
        `${name} sent ${kind.toUpperCase()} from slot ${source + 1}, which was assigned to a different disk (on ${owner.name})`,
      );
  }
}
