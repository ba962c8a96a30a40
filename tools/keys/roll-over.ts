/**
 * The administrator's state machine for a key rotation. It offers the new key to one member at a
 * time, retrying until each answers. It then announces the switch until every member confirms that
 * it sends with the new key.
 *
 * It has no clock or radio: the caller asks for the next frame at each step and passes in received
 * frames. Steps must be far enough apart for a frame and its answer.
 */

import type { MemberIndex } from '../../src/protocol/index.ts';
import type { FrameCodec } from '../../src/wire/frame.ts';
import { ADMINISTRATOR, type Keyed, type KeyServiceFrame } from '../../src/wire/service-frames.ts';

interface RollOverOptions {
  /** Must have the new key in its ring, and every member's key-encryption key. */
  readonly codec: FrameCodec;
  readonly keyId: number;
  /** The recipients, each with the new key wrapped for it. */
  readonly offers: ReadonlyMap<MemberIndex, Uint8Array>;
  /** Recipients whose answer is not required. */
  readonly notAwaited: ReadonlySet<MemberIndex>;
  /** 32 random bits that identify this run, so that answers to another run are ignored. */
  readonly ticket: number;
}

type RollOverPhase =
  /** The key is being distributed. No member has switched yet. */
  | 'handing-out'
  /** The switch is being announced. */
  | 'rolling'
  /** Every member that has the key sends with it. */
  | 'done';

/** Retry backoff per member: 4 steps, doubling up to 20. */
const FIRST_REPEAT_STEPS = 4;
const LONGEST_REPEAT_STEPS = 20;
/** The switch is announced `FIRST_ROLLS` times in a row, then every `ROLL_EVERY_STEPS` steps. */
const FIRST_ROLLS = 3;
const ROLL_EVERY_STEPS = 20;

interface Recipient {
  readonly member: MemberIndex;
  answer: Keyed | null;
  /** The step of the next offer. `waitSteps` is the backoff after that. */
  dueStep: number;
  waitSteps: number;
}

export class RollOver {
  private readonly options: RollOverOptions;
  private readonly recipients: Recipient[];
  private phaseNow: RollOverPhase = 'handing-out';
  private step = 0;
  private rolledAtStep = 0;
  private sequence = 0;

  constructor(options: RollOverOptions) {
    this.options = options;
    this.recipients = [...options.offers.keys()].map((member) => ({
      member,
      answer: null,
      dueStep: 0,
      waitSteps: FIRST_REPEAT_STEPS,
    }));
  }

  get phase(): RollOverPhase {
    return this.phaseNow;
  }

  /** Members that have stored the key. */
  get having(): MemberIndex[] {
    return this.membersWhere((recipient) => has(recipient));
  }

  /** Members that send with the key. */
  get switched(): MemberIndex[] {
    return this.membersWhere((recipient) => this.hasSwitched(recipient));
  }

  /** Members that have not answered. */
  get silent(): MemberIndex[] {
    return this.membersWhere(({ answer }) => answer === null);
  }

  /** Members that refuse the key, with their answers. The administrator's key file is stale. */
  get refusing(): ReadonlyMap<MemberIndex, Keyed> {
    const refusals = new Map<MemberIndex, Keyed>();
    for (const { member, answer } of this.recipients)
      if (answer?.refused) refusals.set(member, answer);
    return refusals;
  }

  /** Whether every awaited member has the key. */
  get isHandedOut(): boolean {
    const { notAwaited } = this.options;
    return this.recipients.every((recipient) => has(recipient) || notAwaited.has(recipient.member));
  }

  /** Starts announcing the switch. The caller must persist the switch first. */
  roll(): void {
    if (this.phaseNow !== 'handing-out') return;
    this.phaseNow = 'rolling';
    this.rolledAtStep = this.step;
    // Repeat the offers: each answer shows whether the member has switched.
    for (const recipient of this.recipients) {
      recipient.dueStep = this.step + FIRST_ROLLS;
      recipient.waitSteps = FIRST_REPEAT_STEPS;
    }
    this.updatePhase();
  }

  /** Advances one step and returns the frame to send, or null. */
  next(): Uint8Array | null {
    if (this.phaseNow === 'done') return null;
    const step = this.step;
    this.step += 1;
    if (this.phaseNow === 'rolling') {
      const since = step - this.rolledAtStep;
      if (since < FIRST_ROLLS || since % ROLL_EVERY_STEPS === 0)
        return this.seal({ kind: 'roll', keyId: this.options.keyId });
    }
    const due = this.recipients
      .filter((recipient) => recipient.dueStep <= step && !this.isThrough(recipient))
      .sort((a, b) => a.dueStep - b.dueStep)[0];
    if (!due) return null;
    due.dueStep = step + due.waitSteps;
    due.waitSteps = Math.min(due.waitSteps * 2, LONGEST_REPEAT_STEPS);
    const { ticket, offers } = this.options;
    return this.seal({ kind: 'key', to: due.member, ticket, wrapped: offers.get(due.member)! });
  }

  /** Processes a received frame. Returns true if it is a new answer. */
  hear(bytes: Uint8Array): boolean {
    const frame = this.options.codec.open(bytes);
    if (typeof frame === 'string' || frame.message.kind !== 'keyed') return false;
    const answer = frame.message;
    const recipient = this.recipients.find(({ member }) => member === frame.source);
    if (!recipient || answer.ticket !== this.options.ticket) return false;
    const before = recipient.answer;
    // A member never returns to an older key, so this answer is late or replayed.
    if (before && answer.sending < before.sending) return false;
    recipient.answer = answer;
    this.updatePhase();
    return before?.sending !== answer.sending || before.refused !== answer.refused;
  }

  private updatePhase(): void {
    if (this.phaseNow !== 'rolling') return;
    const having = this.recipients.filter((recipient) => has(recipient));
    if (having.length > 0 && having.every((recipient) => this.hasSwitched(recipient)))
      this.phaseNow = 'done';
  }

  /** Whether this member needs no more offers in the current phase. */
  private isThrough(recipient: Recipient): boolean {
    if (recipient.answer?.refused) return true;
    return this.phaseNow === 'handing-out' ? has(recipient) : this.hasSwitched(recipient);
  }

  private hasSwitched({ answer }: Recipient): boolean {
    return answer !== null && !answer.refused && answer.sending >= this.options.keyId;
  }

  private membersWhere(which: (recipient: Recipient) => boolean): MemberIndex[] {
    return this.recipients.filter(which).map(({ member }) => member);
  }

  private seal(said: KeyServiceFrame): Uint8Array | null {
    this.sequence += 1;
    return this.options.codec.seal(
      { source: ADMINISTRATOR, boot: 0, sequence: this.sequence },
      said,
    );
  }
}

function has({ answer }: Recipient): boolean {
  return answer !== null && !answer.refused;
}
