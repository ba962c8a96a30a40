/**
 * Reassembles reports from pieces that may be lost, duplicated, delayed or reordered.
 *
 * A report is identified by sender, boot number and report number, so two reports are never mixed,
 * even when a restarted member counts from zero again. A report with a lost piece is eventually
 * evicted by newer ones.
 */
import type { MemberIndex } from '../../../src/protocol/index.ts';
import { MAX_REPORT_BYTES } from '../../../src/wire/report.ts';
import type { Report } from '../../../src/wire/service-frames.ts';

interface PartialReport {
  readonly number: number;
  readonly sinceMs: number;
  readonly pieces: (Uint8Array | undefined)[];
}

export interface WholeReport {
  readonly bytes: Uint8Array;
  /** When its first piece arrived, which was right after the member had written it. */
  readonly sinceMs: number;
}

interface Sender {
  readonly boot: number;
  /** Incomplete reports, oldest first. */
  readonly open: PartialReport[];
  /** Numbers of completed or abandoned reports, oldest first. */
  readonly done: number[];
}

/** A member has a state and one report of each priority on their way. */
const MAX_OPEN = 4;
const MAX_DONE = 16;

export class Reassembler {
  private readonly senders = new Map<MemberIndex, Sender>();

  /**
   * Adds a piece that `from` sent in `boot`. Returns the report once it is complete, 'more' until
   * then, and 'odd' for a piece that does not match the earlier ones.
   */
  push(
    from: MemberIndex,
    boot: number,
    piece: Report,
    nowMs: number,
  ): WholeReport | 'more' | 'odd' {
    const sender = this.senderOf(from, boot);
    if (sender === null) return 'odd';
    const { number, part, parts, bytes } = piece;
    if (sender.done.includes(number)) return 'more';
    const partial = this.partialOf(sender, piece, nowMs);
    if (partial.pieces.length !== parts || part >= parts) return 'odd';
    if (partial.pieces[part] !== undefined) return 'more';
    partial.pieces[part] = bytes.slice();
    const present = partial.pieces.filter((one) => one !== undefined);
    const isTooLong = present.reduce((sum, one) => sum + one.length, 0) > MAX_REPORT_BYTES;
    if (!isTooLong && present.length < parts) return 'more';
    finish(sender, number);
    if (isTooLong) return 'odd';
    return { bytes: new Uint8Array(Buffer.concat(present)), sinceMs: partial.sinceMs };
  }

  /** Returns null for frames from an earlier incarnation. */
  private senderOf(from: MemberIndex, boot: number): Sender | null {
    const known = this.senders.get(from);
    if (known && known.boot > boot) return null;
    if (known && known.boot === boot) return known;
    const sender: Sender = { boot, open: [], done: [] };
    this.senders.set(from, sender);
    return sender;
  }

  private partialOf(sender: Sender, { number, parts }: Report, sinceMs: number): PartialReport {
    const known = sender.open.find((partial) => partial.number === number);
    if (known) return known;
    const begun = { number, sinceMs, pieces: new Array(parts) };
    sender.open.push(begun);
    if (sender.open.length > MAX_OPEN) finish(sender, sender.open[0]!.number);
    return begun;
  }
}

function finish({ open, done }: Sender, number: number): void {
  const index = open.findIndex((partial) => partial.number === number);
  if (index >= 0) open.splice(index, 1);
  done.push(number);
  if (done.length > MAX_DONE) done.shift();
}
