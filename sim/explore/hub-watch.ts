/**
 * What a member of the model adds for the guard `hub`: it notes which disks admit an entry, reports
 * holds, and numbers the hub's frames.
 */
import {
  type Admit,
  type Fence,
  isJoint,
  isSame,
  type Member,
  type MemberInput,
  type Message,
  type Output,
} from '../../src/protocol/index.ts';
import type { Bounds } from './bounds.ts';
import type { Fact } from './history.ts';
import { sortedSet } from './hub-history.ts';
import { acceptedDisk, ownerOf } from './roster-changes.ts';

/** What the checks and the link need to know about a frame, beyond its message. */
export interface Header {
  /** Only for the hub's frames whose order matters. */
  readonly sequence?: number;
  /** The disk behind an ADMIT. */
  readonly disk?: number;
}

const NEW_DISK_ADMITS: Fact = {
  kind: 'broke',
  what: 'S5: a new disk admits a robot without the hub',
};

export class HubWatch {
  /** By attempt: the disks that have granted this robot's entry, until it is admitted. */
  private grants = new Map<number, readonly number[]>();
  private fence: Fence | null = null;
  /** The disks that have granted the attempt of the ADMIT that is being handled. */
  private quorum: readonly number[] = [];
  /** On the hub, its last numbered frame. A repetition keeps its number, which saves states. */
  private last = { text: '', sequence: 0 };
  /** On a robot, the hub's WELCOME. The link drops the frames that were sent before it. */
  private proof = { boot: 0, sequence: 0 };
  private readonly member: Member;
  private readonly bounds: Bounds;

  constructor(member: Member, bounds: Bounds) {
    this.member = member;
    this.bounds = bounds;
  }

  private get hub(): number {
    return this.bounds.robots;
  }

  /** `disk` is that of the sender, if the input is an ADMIT. */
  noteInput(input: MemberInput, disk: number | undefined): Fact[] {
    this.quorum = [];
    if (input.type === 'message' && input.message.kind === 'admit')
      this.noteAdmit(input.message, disk!);
    if (input.type !== 'service') return [];
    if (input.service === 'open') return [{ kind: 'reopened' }];
    // A sole acceptor confirms a hold immediately.
    return isJoint(this.member.facts.roster.pads[input.pad]!) ? [] : [{ kind: 'confirmed' }];
  }

  private noteAdmit({ pad, robot, fence, attempt }: Admit, disk: number): void {
    const { entry } = this.member.layers.pads[pad]!.turn;
    if (robot !== this.member.facts.self || entry?.untilMs !== null) return;
    if (!isSame(fence, entry.fence)) return;
    if (!this.fence || !isSame(fence, this.fence)) this.grants.clear();
    this.fence = fence;
    this.quorum = sortedSet([...(this.grants.get(attempt) ?? []), disk]);
    this.grants.set(attempt, this.quorum);
  }

  /** The fact in an output that is special to this guard, or null. */
  factOf(output: Output): Fact | null {
    // The reply may come after the operator has ended the hold.
    if (output.do === 'recall-ended' && this.member.pads[output.pad]!.service === 'held')
      return output.isConfirmed ? { kind: 'confirmed' } : null;
    if (output.do === 'send' && output.message.kind === 'enter' && this.bounds.holds)
      return { kind: 'asked', fence: output.message.fence };
    if (output.do !== 'event' || output.event.event !== 'enter') return null;
    const { quorum: disks, member, hub } = this;
    this.grants.clear();
    const hasHub = disks.some((disk) => ownerOf(disk) === hub);
    const hasNewDisk = disks.some((disk) => disk > acceptedDisk(member, ownerOf(disk)));
    if (hasNewDisk && !hasHub) return NEW_DISK_ADMITS;
    return { kind: 'entered-by', fence: output.event.fence, disks };
  }

  headerOf(message: Message): Header {
    const { self, durable } = this.member.facts;
    if (message.kind === 'admit') return { disk: durable.disk };
    if (self !== this.hub || !(isOrder(message) || message.kind === 'welcome')) return {};
    const text = isOrder(message) ? JSON.stringify(message) : message.kind;
    if (text !== this.last.text) this.last = { text, sequence: this.last.sequence + 1 };
    return { sequence: this.last.sequence };
  }

  noteProof({ peer, boot, sequence }: Output & { do: 'prove' }): void {
    if (peer === this.hub && this.proof.boot === 0) this.proof = { boot, sequence };
  }

  precedesProof(boot: number, { sequence }: Header, message: Message): boolean {
    const { proof } = this;
    const isNumbered = sequence !== undefined && isOrder(message);
    return isNumbered && boot === proof.boot && sequence < proof.sequence;
  }
}

function isOrder({ kind }: Message): boolean {
  return kind === 'mandate' || kind === 'recall';
}
