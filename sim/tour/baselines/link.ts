/**
 * A reliable link, as textbook algorithms assume: every message arrives exactly once and in order.
 *
 * It uses stop-and-wait, as cheap radios do. A frame is repeated until all its receivers have
 * acknowledged it, and only then is the next one sent. Acknowledgements are piggybacked, or sent
 * separately after a delay.
 */
import { type DecodedFrame, isFor } from './frame.ts';

export interface LinkOptions {
  readonly self: number;
  readonly robots: number;
  /** From handing a frame to the radio until it is heard. */
  readonly frameMs: number;
  /** The minimum retransmission interval. */
  readonly retryMs: number;
  /** A message is abandoned after this many unacknowledged tries. */
  readonly tries: number;
  readonly send: (to: readonly number[], kind: number, parts: readonly unknown[]) => void;
  readonly deliver: (letter: DecodedFrame) => void;
  readonly after: (delayMs: number, act: () => void) => void;
  readonly random: () => number;
}

/** The kind of a frame that only acknowledges. */
export const ACKNOWLEDGEMENT = 0;

/** A sole receiver delays its acknowledgement by this many turns, hoping to piggyback it. */
const LONE_TURN = 2;

interface Outgoing {
  readonly number: number;
  readonly missing: Set<number>;
  readonly kind: number;
  readonly parts: readonly unknown[];
}

export class Link {
  private readonly options: LinkOptions;
  private readonly waiting: Outgoing[] = [];
  private current: Outgoing | null = null;
  private sent = 0;
  private tries = 0;
  /** By sender: the boot and the number of its last message that was delivered. */
  private readonly heard = new Map<number, { readonly boot: number; readonly number: number }>();
  /** Unsent acknowledgements, as pairs of sender and message number. */
  private owed: [number, number][] = [];

  constructor(options: LinkOptions) {
    this.options = options;
  }

  send(to: readonly number[], kind: number, parts: readonly unknown[]): void {
    this.sent += 1;
    this.waiting.push({ number: this.sent, missing: new Set(to), kind, parts });
    if (!this.current) this.next();
  }

  hear(letter: DecodedFrame): void {
    const { self, robots, frameMs, deliver, after } = this.options;
    const { current } = this;
    const [number, acknowledged, ...parts] = letter.parts as [number, number[], ...unknown[]];
    for (let at = 0; at < acknowledged.length; at += 2)
      if (acknowledged[at] === self && acknowledged[at + 1] === current?.number)
        current?.missing.delete(letter.from);
    const isForUs = isFor(letter, self, robots);
    if (letter.kind !== ACKNOWLEDGEMENT && isForUs) {
      this.owe(letter, number);
      if (this.isNew(letter, number)) deliver({ ...letter, parts });
    }
    if (current?.missing.size !== 0) return;
    // If the frame is for another station, let that station answer first.
    after(isForUs ? 0 : frameMs, () => {
      if (this.current === current) this.next();
    });
  }

  private isNew({ from, boot }: DecodedFrame, number: number): boolean {
    const last = this.heard.get(from);
    if (last && last.boot === boot && last.number >= number) return false;
    this.heard.set(from, { boot, number });
    return true;
  }

  /** Schedules an acknowledgement. A frame's receivers take turns to avoid collisions. */
  private owe({ from: to, address }: DecodedFrame, number: number): void {
    const { self, robots, frameMs, after } = this.options;
    this.owed.push([to, number]);
    const turn = typeof address === 'number' ? LONE_TURN : (self - to + robots) % (robots + 1);
    after((1 + turn) * frameMs, () => {
      if (this.owed.length > 0) this.put([to], ACKNOWLEDGEMENT, 0, []);
    });
  }

  private next(): void {
    this.current = this.waiting.shift() ?? null;
    this.tries = 0;
    if (this.current) this.say(this.current);
  }

  private say(message: Outgoing): void {
    if (message !== this.current) return;
    const { robots, frameMs, retryMs, tries, after, random } = this.options;
    this.tries += 1;
    if (this.tries > tries) {
      this.next();
      return;
    }
    this.put([...message.missing], message.kind, message.number, message.parts);
    // Allow time for all acknowledgements in turn.
    const lastTurn = message.missing.size === 1 ? LONE_TURN : robots - 1;
    const waitMs = Math.max(retryMs, (lastTurn + 3) * frameMs);
    // Random exponential backoff, as in Ethernet (Metcalfe & Boggs 1976), avoids repeat collisions.
    after(waitMs * (1 + random() * (2 ** Math.min(this.tries, 6) - 1)), () => this.say(message));
  }

  private put(
    to: readonly number[],
    kind: number,
    number: number,
    parts: readonly unknown[],
  ): void {
    const acknowledged = this.owed.flat();
    this.owed = [];
    this.options.send(to, kind, [number, acknowledged, ...parts]);
  }
}
