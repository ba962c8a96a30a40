/**
 * Replays one incarnation of a member. The real driver, role and link receive the recorded inputs
 * at the recorded times, and each record that they emit is compared with the next one in the trace.
 *
 * The ports are stubs. Their results (the clock, completed saves, the close) are in the trace too.
 */

import { type MemberIndex, memberId, type Roster } from '../../src/protocol/index.ts';
import { Driver, type DriverPorts } from '../../src/runtime/driver.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import { type Life, roleOf } from '../../src/runtime/life.ts';
import { INDEX_FIELDS, type TraceEvent, traceRecord } from '../../src/runtime/trace.ts';
import type { AsideKind } from '../../src/wire/aside.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { FrameCodec, MAX_FRAME_BYTES } from '../../src/wire/frame.ts';
import { Link } from '../../src/wire/link.ts';
import { isOwnAside } from './aside.ts';
import { asideOf, givenOf, inFull } from './given.ts';
import type { Line } from './line.ts';
import { asCarried, type Deed, deedOf, isSame } from './same.ts';

/** A point where the code deviates from the trace. */
export interface Difference {
  readonly line: number;
  readonly member: string;
  /** The record in the trace. */
  readonly expected: Deed;
  /** The record that the code emitted; null if it emitted none. */
  readonly got: Deed | null;
}

/** An external input, followed by the records that it caused. */
export type Batch = readonly [Line, ...Line[]];

export class LifeReplay {
  readonly member: string;
  /** Inputs replayed, and output records that matched. */
  steps = 0;
  outputs = 0;
  difference: Difference | null = null;
  private readonly life: Life;
  private readonly places: ReadonlyMap<string, MemberIndex>;
  private readonly link: Link;
  private readonly driver: Driver;
  private readonly saves: (() => void)[] = [];
  private batch: readonly Line[] = [];
  private goingOn = false;
  private at = 0;
  /** The record after the batch; null at the end of this incarnation's trace. */
  private after: Line | null = null;
  private nowMs = 0;

  /** `indices`: the roster indices of all members seen in the trace so far, by id. */
  constructor(life: Life, places: ReadonlyMap<string, MemberIndex>) {
    const { roster, self } = life.config;
    this.life = life;
    this.places = places;
    this.member = memberId(roster, self);
    this.link = new Link(unsealedCodec(roster), self);
    this.driver = new Driver(
      roleOf(life),
      this.ports(),
      {
        onEvent: (event) => this.compare(event),
        onReply: () => this.goOn(),
        onFinished: () => this.goOn(),
        onAside: () => {},
        onTwin: () => this.goOn(),
      },
      { self, roster, traceFrames: true },
    );
  }

  /**
   * Feeds the first record of the batch to the code and compares the rest. `after` is this
   * incarnation's next input, or null if there is none. Throws TraceError.
   */
  play(batch: Batch, after: Line | null): void {
    if (this.difference) return;
    const { roster } = this.life.config;
    const given = givenOf(roster, batch[0]);
    for (const line of batch) if (isOwnAside(line.record)) asideOf(roster, line);
    const [first, ...others] = batch;
    this.batch = [inFull(first, given), ...others];
    this.at = 0;
    this.after = after;
    try {
      if (given.type === 'frame') this.driver.take(this.link.accept(given.frame), given.bytes);
      else if (given.type === 'input') this.driver.feed(given.input);
      else this.saves[given.save - 1]?.();
      this.goOn();
    } catch (error) {
      const reason = errorMessage(error);
      this.differ(this.next ?? after ?? batch.at(-1)!, { event: 'crash', reason });
    }
    if (this.next) this.differ(this.next, null);
  }

  private get next(): Line | undefined {
    return this.batch[this.at];
  }

  private compare(event: TraceEvent): void {
    if (this.difference) return;
    const { roster, self } = this.life.config;
    const stamp = { t: 0, mono: 0, boot: this.driver.bootNumber, seq: 0 };
    const got = asCarried(deedOf(traceRecord(roster, self, event, stamp, (atMs) => atMs)));
    const { next } = this;
    if (!next) {
      this.goBeyond(got);
      return;
    }
    if (!isSame(this.asKnown(deedOf(next.record)), got)) {
      this.differ(next, got);
      return;
    }
    this.at += 1;
    if (typeof got.at === 'number') this.steps += 1;
    else if (this.at > 1) this.outputs += 1;
    // A closed member emits nothing more.
    if (got.event !== 'closed') this.goOn();
  }

  /**
   * Translates ids to this member's view. It knows members outside its initial roster only by
   * index, whereas the trace of a simulated swarm has their ids.
   */
  private asKnown(deed: Deed): Deed {
    const { roster } = this.life.config;
    const known = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(known);
      const place = typeof value === 'string' ? this.places.get(value) : undefined;
      return place === undefined ? value : memberId(roster, place);
    };
    return Object.fromEntries(
      Object.entries(deed).map(([field, value]) =>
        field === 'sender' || INDEX_FIELDS.has(field) ? [field, known(value)] : [field, value],
      ),
    );
  }

  /** A killed process may not have written its last records. */
  private goBeyond(got: Deed): void {
    if (this.after) this.differ(this.after, got);
  }

  private differ({ number, record }: Line, got: Deed | null): void {
    if (this.difference) return;
    this.difference = { line: number, member: this.member, expected: deedOf(record), got };
  }

  /**
   * Replays what a member's owner may do at any time, even from within a callback: send a service
   * frame, or close the member.
   */
  private goOn(): void {
    if (this.difference || this.goingOn) return;
    this.goingOn = true;
    for (let { next } = this; next && isOwnAside(next.record) && !this.difference; ) {
      const { at } = this;
      this.driver.skipAside(next.record.kind as AsideKind);
      if (this.at === at) break;
      next = this.next;
    }
    this.goingOn = false;
    if (!this.difference && this.next?.record.event === 'closed') this.driver.close();
  }

  private ports(): DriverPorts {
    const goOn = (): void => this.goOn();
    const done = Promise.resolve();
    return {
      clock: { nowMs: () => this.clock() },
      alarm: { set: () => {} },
      store: {
        save: () => ({
          // biome-ignore lint/suspicious/noThenProperty: a thenable that the trace resolves.
          then: (onDone) => {
            this.saves.push(onDone as () => void);
            goOn();
            return undefined as never;
          },
        }),
      },
      radio: { mtuBytes: MAX_FRAME_BYTES, send: goOn, close: () => done },
      link: this.link,
      body: {
        undockMs: this.life.config.undockMs,
        report: () => this.life.report,
        command: goOn,
        close: () => done,
      } as DriverPorts['body'],
    };
  }

  /** The member read its clock just before it wrote the next record. */
  private clock(): number {
    const at = this.next?.record.at;
    if (typeof at === 'number') this.nowMs = at;
    return this.nowMs;
  }
}

/**
 * Stub cryptography with tags of the real length. A trace contains no key, and a member's behaviour
 * never depends on the bytes of a tag.
 */
const noCrypto: Crypto = {
  hmacSha256: () => new Uint8Array(32),
  hkdfSha256: (_key, _info, lengthBytes) => new Uint8Array(lengthBytes),
};

function unsealedCodec(roster: Roster): FrameCodec {
  const swarmKey = new Uint8Array(32);
  return new FrameCodec({ crypto: noCrypto, swarmKey, keyId: 1, swarm: '', zone: '', roster });
}
