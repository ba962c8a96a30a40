/**
 * Extracts frames and the outcome of each copy from a trace. Each copy is drawn as an arrow from
 * its sender to where it was received, refused or lost. A replayed frame has an extra, long arrow.
 */

import { isOfWorld, numberOf, textOf } from '../../monitor/viewer/fields.ts';
import type { OutcomeGroup } from '../../monitor/viewer/model.ts';
import type { Message } from '../../src/protocol/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { isSame } from '../replay/compare.ts';

interface SentFrame {
  /** `r2/3/17`; empty for an unreadable frame. */
  readonly name: string;
  readonly sender: string;
  readonly kind: string;
  readonly bytes: number;
  readonly message: Message | null;
  /** When the frame was handed to the radio or, without a `tx` record, first mentioned. */
  readonly sentMs: number;
  readonly seenSent: boolean;
}

export interface Arrival {
  /** Index into the frames. */
  readonly frame: number;
  /** Null if the frame never left its sender. */
  readonly to: string | null;
  readonly atMs: number;
  readonly group: OutcomeGroup;
  /** Why it was refused or lost; empty when it was heard. */
  readonly reason: string;
}

/** The frame or arrival that a record describes. */
export type FrameRef =
  | { readonly is: 'frame'; readonly frame: number }
  | { readonly is: 'arrival'; readonly arrival: number };

export interface FrameTable {
  readonly frames: readonly SentFrame[];
  readonly arrivals: readonly Arrival[];
  /** By record index, for records about frames only. */
  readonly refs: ReadonlyMap<number, FrameRef>;
}

export function framesOf(records: readonly TraceRecord[]): FrameTable {
  const frames: SentFrame[] = [];
  const arrivals: Arrival[] = [];
  const refs = new Map<number, FrameRef>();
  const named = new Map<string, number[]>();

  const frameOf = (name: string, record: TraceRecord): number => {
    const known = named.get(name) ?? [];
    // Names repeat after a disk loss. Match by message, or else take the newest frame.
    const same = (frame: number) => isSame(frames[frame]!.message, record.message);
    const meant = (known.length > 1 ? known.findLast(same) : undefined) ?? known.at(-1);
    if (meant !== undefined) return meant;
    const sender = textOf(record, 'sender') ?? name.slice(0, Math.max(0, name.indexOf('/')));
    return add(name, sender, record, false);
  };
  const add = (name: string, sender: string, record: TraceRecord, seenSent: boolean): number => {
    const message = (record.message as Message | undefined) ?? null;
    const kind = textOf(record, 'kind') ?? message?.kind ?? 'unknown';
    const bytes = numberOf(record, 'bytes') ?? 0;
    frames.push({ name, sender, kind, bytes, message, sentMs: record.mono, seenSent });
    named.getOrInsert(name, []).push(frames.length - 1);
    return frames.length - 1;
  };

  records.forEach((record, index) => {
    const { mono: atMs, event } = record;
    const name = textOf(record, 'frame');
    if (name === null) return;
    const reason = textOf(record, 'reason') ?? '';
    const arrive = (to: string | null, group: OutcomeGroup, reason: string): void => {
      arrivals.push({ frame: frameOf(name, record), to, atMs, group, reason });
      refs.set(index, { is: 'arrival', arrival: arrivals.length - 1 });
    };
    if (event === 'tx') {
      // By a receiver's clock, the frame may have arrived already.
      const known = frames[named.get(name)?.at(-1) ?? -1];
      if (known && !known.seenSent && isSame(known.message, record.message)) return;
      refs.set(index, { is: 'frame', frame: add(name, record.from, record, true) });
    } else if (event === 'rx') arrive(record.from, 'heard', '');
    else if (event === 'drop') arrive(record.from, 'refused', reason);
    else if (isOfWorld(record, 'lost')) {
      // The trace says `all` for a frame that never left its sender.
      const receiver = textOf(record, 'to');
      arrive(receiver === 'all' ? null : receiver, 'lost', reason);
    }
  });
  return { frames, arrivals, refs };
}
