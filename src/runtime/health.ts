/**
 * Link health, derived from the frames that a member sends and receives: retries, round-trip time
 * and the age of each token.
 *
 * This is only an observer. No decision of the member depends on it.
 */

import { median } from '../common/median.ts';
import {
  type Admit,
  compareFences,
  type Enter,
  type Fence,
  isPadMessage,
  isSame,
  type MemberIndex,
  type Message,
  type PadIndex,
  type Refuse,
  type Roster,
} from '../protocol/index.ts';

export interface HealthReport {
  /** Frames that were sent again because no answer came. */
  readonly retries: number;
  /** The median time from a recent ENTER to its first ADMIT; null before the first. */
  readonly roundTripMs: number | null;
  /** By pad id: the time since the fence was last seen to advance. */
  readonly tokenAgeMs: Readonly<Record<string, number>>;
}

interface HealthOptions {
  readonly self: MemberIndex;
  readonly roster: Roster;
  /** Called with each measured round trip. */
  readonly onRoundTrip?: (ms: number) => void;
}

/** The number of round trips in the median. */
const ROUND_TRIPS = 16;
/** How many recent attempts of an entry are matched against answers. */
const ATTEMPTS = 8;

interface Asking {
  readonly fence: Fence;
  /** The send time of each unanswered attempt. */
  readonly sentAtMs: Map<number, number>;
  answered: boolean;
}

interface PadHealth {
  fence: Fence | null;
  grewAtMs: number;
  asking: Asking | null;
  /** The number of the last REQUEST and the fence of the last TOKEN that this member sent. */
  requested: number;
  passed: Fence | null;
}

export class Health {
  private readonly options: HealthOptions;
  private readonly pads: PadHealth[];
  private readonly roundTripsMs: number[] = [];
  private retries = 0;

  constructor(options: HealthOptions) {
    this.options = options;
    this.pads = options.roster.pads.map(() => ({
      fence: null,
      grewAtMs: 0,
      asking: null,
      requested: 0,
      passed: null,
    }));
  }

  /** Records a message that this member sends. */
  sent(message: Message, nowMs: number): void {
    if (message.kind === 'beat') this.noteBeat(message.pads, nowMs);
    if (!isPadMessage(message)) return;
    const pad = this.pads[message.pad];
    if (!pad) return;
    if (message.kind === 'enter') this.noteEnter(pad, message, nowMs);
    if (message.kind === 'request') {
      if (message.n === pad.requested) this.retries += 1;
      pad.requested = message.n;
    }
    if (message.kind === 'token') {
      if (pad.passed && isSame(pad.passed, message.fence)) this.retries += 1;
      pad.passed = message.fence;
    }
    this.noteFence(message.pad, fenceOf(message), nowMs);
  }

  /** Records a message from another member. */
  heard(message: Message, nowMs: number): void {
    if (message.kind === 'beat') this.noteBeat(message.pads, nowMs);
    if (!isPadMessage(message)) return;
    if (message.kind === 'admit' || message.kind === 'refuse') this.noteAnswer(message, nowMs);
    this.noteFence(message.pad, fenceOf(message), nowMs);
  }

  report(nowMs: number): HealthReport {
    const { roster } = this.options;
    const ages = this.pads.flatMap(({ fence, grewAtMs }, pad) =>
      fence ? [[roster.pads[pad]!.id, Math.round(nowMs - grewAtMs)] as const] : [],
    );
    return {
      retries: this.retries,
      roundTripMs: tenths(median(this.roundTripsMs)),
      tokenAgeMs: Object.fromEntries(ages),
    };
  }

  private noteEnter(pad: PadHealth, { fence, attempt }: Enter, nowMs: number): void {
    if (!pad.asking || !isSame(pad.asking.fence, fence))
      pad.asking = { fence, sentAtMs: new Map(), answered: true };
    const { asking } = pad;
    if (!asking.answered) this.retries += 1;
    asking.answered = false;
    asking.sentAtMs.set(attempt, nowMs);
    for (const old of asking.sentAtMs.keys())
      if (old <= attempt - ATTEMPTS) asking.sentAtMs.delete(old);
  }

  private noteAnswer(answer: Admit | Refuse, nowMs: number): void {
    const asking = this.pads[answer.pad]?.asking;
    if (answer.robot !== this.options.self || !asking || !isSame(asking.fence, answer.fence))
      return;
    const sentAtMs = asking.sentAtMs.get(answer.attempt);
    if (sentAtMs === undefined) return;
    asking.answered = true;
    // On a passive pad several acceptors answer. Only the first counts.
    asking.sentAtMs.delete(answer.attempt);
    if (answer.kind !== 'admit') return;
    const roundTripMs = nowMs - sentAtMs;
    this.roundTripsMs.push(roundTripMs);
    if (this.roundTripsMs.length > ROUND_TRIPS) this.roundTripsMs.shift();
    this.options.onRoundTrip?.(roundTripMs);
  }

  private noteBeat(pads: readonly { readonly fence: Fence }[], nowMs: number): void {
    for (const [pad, { fence }] of pads.entries()) this.noteFence(pad, fence, nowMs);
  }

  private noteFence(index: PadIndex, fence: Fence | null, nowMs: number): void {
    const pad = this.pads[index];
    // A counter of 0 only voids older tokens. The new token does not exist yet.
    if (!pad || !fence || fence.counter === 0) return;
    if (pad.fence && compareFences(fence, pad.fence) <= 0) return;
    pad.fence = fence;
    pad.grewAtMs = nowMs;
  }
}

/** The token's fence, if the message reveals it. */
function fenceOf(message: Message): Fence | null {
  switch (message.kind) {
    case 'token':
    case 'hold':
    case 'passed':
    case 'enter':
    case 'admit':
    case 'exit':
      return message.fence;
    default:
      return null;
  }
}

/** Rounds to one decimal. */
function tenths(ms: number | null): number | null {
  return ms === null ? null : Math.round(ms * 10) / 10;
}
