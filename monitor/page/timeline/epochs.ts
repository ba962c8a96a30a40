/**
 * Reconstructs a zone's epochs and leaders from timeline marks and stays.
 *
 * Epochs only increase. An epoch starts with a leader's own `leader` event or with a `mint`, which
 * a fenced release also causes. A stay proves that its fence's epoch had started by then. An epoch
 * lasts until the next known one. The current epoch needs no mark, because the members report it.
 * Earlier time is left blank.
 */
import type { ZoneView } from '../../view/view.ts';
import type { HistoryMark, HistoryStay } from '../../view/wire.ts';

interface EpochSpan {
  readonly epoch: number;
  readonly leader: string | null;
  readonly fromMs: number;
  /** Null for the current epoch. */
  readonly untilMs: number | null;
}

interface EpochEvidence {
  /** Of this zone only, in any order. */
  readonly marks: readonly HistoryMark[];
  readonly stays: readonly HistoryStay[];
  /** The zone's current state, or null if unknown. */
  readonly now: ZoneView | null;
  /** A leader without a known start has led at least since the monitor started. */
  readonly startedAtMs: number;
}

type Begin = Pick<EpochSpan, 'fromMs' | 'leader'>;

export function epochsOf({ marks, stays, now, startedAtMs }: EpochEvidence): EpochSpan[] {
  const begun = new Map<number, Begin>();
  const note = (epoch: number, fromMs: number, leader: string | null) => {
    const known = begun.get(epoch);
    const earliestMs = Math.min(known?.fromMs ?? fromMs, fromMs);
    begun.set(epoch, { fromMs: earliestMs, leader: known?.leader ?? leader });
  };
  for (const { what, epoch, atMs, from, pad } of marks) {
    // A pad's controller issues tokens too, but never leads.
    const leader = from === pad ? null : from;
    if (epoch !== null && (what === 'leader' || what === 'mint')) note(epoch, atMs, leader);
  }
  if (now?.leader != null)
    note(now.epoch, begun.get(now.epoch)?.fromMs ?? now.leaderSinceMs ?? startedAtMs, now.leader);
  // A token keeps its epoch across elections, so only a known epoch is extended.
  for (const { fence, fromMs } of stays)
    if (fence !== null && begun.has(fence[0])) note(fence[0], fromMs, null);
  return inOrder(begun);
}

function inOrder(begun: ReadonlyMap<number, Begin>): EpochSpan[] {
  const sorted = [...begun].sort(([a], [b]) => a - b);
  return sorted.flatMap(([epoch, { fromMs, leader }], index) => {
    // Other pads' tokens keep their older epochs, which must not start a span.
    const untilMs = Math.min(...sorted.slice(index + 1).map(([, next]) => next.fromMs));
    if (untilMs <= fromMs) return [];
    return [{ epoch, leader, fromMs, untilMs: Number.isFinite(untilMs) ? untilMs : null }];
  });
}
