/**
 * Decides whether a robot could know that it has lost its disk (S5; docs/protocol.md,
 * "Limitations"). It follows the frames that arrive, so a witness that fails to store a disk number
 * is no excuse.
 */
import { type Message, majority } from '../../src/protocol/index.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { isKept, type Notice, noticeAt } from './stays.ts';

/** The answers to a process that started with a new disk. */
interface Handshake {
  nonce?: number;
  readonly answered: Set<number>;
  /** The last save that was requested before a peer reported another disk. */
  saveAtReport?: number;
  /** That save has completed, so no promise from before the report is still waiting for it. */
  isRefuted: boolean;
}

export class DiskWitnesses {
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
