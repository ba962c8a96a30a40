/**
 * Replays one incarnation of a member. The real driver, role and link receive the recorded inputs
 * at the recorded times, and each record that they emit is compared with the next one in the trace.
 *
 * The ports are stubs. Their results (the clock, completed saves, the close) are in the trace too.
 */

import { errorMessage } from '../../src/common/format.ts';
import { isObject } from '../../src/common/json.ts';
import { type MemberIndex, memberId, type Roster } from '../../src/protocol/index.ts';
import { Driver, type DriverPorts } from '../../src/runtime/driver.ts';
import { createRole, type Incarnation } from '../../src/runtime/incarnation.ts';
import { INDEX_FIELDS, type TraceEvent, traceRecord } from '../../src/runtime/trace.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { FrameCodec, MAX_FRAME_BYTES } from '../../src/wire/frame.ts';
import { Link } from '../../src/wire/link.ts';
import type { ServiceFrameKind } from '../../src/wire/service-frames.ts';
import { jsonRoundTrip, matchesRecord, type UnstampedRecord, withoutStamp } from './compare.ts';
import { inputOf, isOwnServiceFrame, serviceFrameOf, withDefaults } from './inputs.ts';
import type { Line } from './lines.ts';
import { withNamedFields } from './older-messages.ts';

/** A point where the code deviates from the trace. */
export interface Difference {
  readonly line: number;
  readonly member: string;
  /** The record in the trace. */
  readonly expected: UnstampedRecord;
  /** The record that the code emitted; null if it emitted none. */
  readonly got: UnstampedRecord | null;
}

/** An external input, followed by the records that it caused. */
type Batch = readonly [Line, ...Line[]];

export class IncarnationReplay {
  readonly member: string;
  /** Inputs replayed, and output records that matched. */
  steps = 0;
  outputs = 0;
  difference: Difference | null = null;
  private readonly incarnation: Incarnation;
  private readonly indices: ReadonlyMap<string, MemberIndex>;
  private readonly link: Link;
  private readonly driver: Driver;
  private readonly saves: (() => void)[] = [];
  private batch: readonly Line[] = [];
  private isReplayingOwner = false;
  private at = 0;
  /** The record after the batch; null at the end of this incarnation's trace. */
  private after: Line | null = null;
  private nowMs = 0;

  /** `indices`: the roster indices of all members seen in the trace so far, by id. */
  constructor(incarnation: Incarnation, indices: ReadonlyMap<string, MemberIndex>) {
    const { roster, self } = incarnation.config;
    this.incarnation = incarnation;
    this.indices = indices;
    this.member = memberId(roster, self);
    this.link = new Link(unsealedCodec(roster), self);
    this.driver = new Driver(
      createRole(incarnation),
      this.ports(),
      {
        onEvent: (event) => this.compare(event),
        onReply: () => this.replayOwnerActions(),
        onFinished: () => this.replayOwnerActions(),
        onServiceFrame: () => {},
        // The recorded member continued, so its replay does too.
        onAssertionFailed: () => {},
        onDuplicateIdentity: () => this.replayOwnerActions(),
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
    const { roster } = this.incarnation.config;
    const given = inputOf(roster, batch[0]);
    for (const line of batch) if (isOwnServiceFrame(line.record)) serviceFrameOf(roster, line);
    const [first, ...others] = batch;
    this.batch = [withDefaults(first, given), ...others];
    this.at = 0;
    this.after = after;
    try {
      if (given.type === 'frame') this.driver.take(this.link.accept(given.frame), given.bytes);
      else if (given.type === 'input') this.driver.feed(given.input);
      else this.saves[given.save - 1]?.();
      this.replayOwnerActions();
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
    const { roster, self } = this.incarnation.config;
    const stamp = { t: 0, mono: 0, boot: this.driver.bootNumber, seq: 0 };
    const got = jsonRoundTrip(
      withoutStamp(traceRecord(roster, self, event, stamp, (atMs) => atMs)),
    );
    const { next } = this;
    if (!next) {
      // A killed process may not have written its last records.
      if (this.after) this.differ(this.after, got);
      return;
    }
    const expected = this.translateIds(withoutStamp(next.record));
    if (!matchesRecord(this.withNamedFields(expected), this.withNamedFields(got))) {
      this.differ(next, got);
      return;
    }
    this.at += 1;
    if (typeof got.at === 'number') this.steps += 1;
    else if (this.at > 1) this.outputs += 1;
    // A closed member emits nothing more.
    if (got.event !== 'closed') this.replayOwnerActions();
  }

  private withNamedFields(record: UnstampedRecord): UnstampedRecord {
    const { message, input } = record;
    if (isObject(input)) return { ...record, input: this.withNamedFields(input) };
    const padCount = this.incarnation.config.roster.pads.length;
    return message ? { ...record, message: withNamedFields(message, padCount) } : record;
  }

  /**
   * Translates ids to this member's view. It knows members outside its initial roster only by
   * index, whereas the trace of a simulated swarm has their ids.
   */
  private translateIds(record: UnstampedRecord): UnstampedRecord {
    const { roster } = this.incarnation.config;
    const known = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(known);
      const index = typeof value === 'string' ? this.indices.get(value) : undefined;
      return index === undefined ? value : memberId(roster, index);
    };
    return Object.fromEntries(
      Object.entries(record).map(([field, value]) =>
        field === 'sender' || INDEX_FIELDS.has(field) ? [field, known(value)] : [field, value],
      ),
    );
  }

  private differ({ number, record }: Line, got: UnstampedRecord | null): void {
    if (this.difference) return;
    this.difference = { line: number, member: this.member, expected: withoutStamp(record), got };
  }

  /**
   * Replays what a member's owner may do at any time, even from within a callback: send a service
   * frame, or close the member.
   */
  private replayOwnerActions(): void {
    if (this.difference || this.isReplayingOwner) return;
    this.isReplayingOwner = true;
    for (let { next } = this; next && isOwnServiceFrame(next.record) && !this.difference;) {
      const { at } = this;
      this.driver.skipServiceFrame(next.record.kind as ServiceFrameKind);
      if (this.at === at) break;
      next = this.next;
    }
    this.isReplayingOwner = false;
    if (!this.difference && this.next?.record.event === 'closed') this.driver.close();
  }

  private ports(): DriverPorts {
    const resume = (): void => this.replayOwnerActions();
    const done = Promise.resolve();
    return {
      clock: { nowMs: () => this.clock() },
      timer: { set: () => {} },
      store: {
        save: () => ({
          // biome-ignore lint/suspicious/noThenProperty: a thenable that the trace resolves.
          then: (onDone) => {
            this.saves.push(onDone as () => void);
            resume();
            return undefined as never;
          },
        }),
      },
      radio: { mtuBytes: MAX_FRAME_BYTES, send: resume, close: () => done },
      link: this.link,
      body: {
        undockMs: this.incarnation.config.undockMs,
        report: () => this.incarnation.report,
        command: resume,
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
