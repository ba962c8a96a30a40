/** Turns elections, new leaders and minted tokens into timeline marks. */

import type { HistoryEvent, HistoryMark } from '../view/wire.ts';

/** Null for other events. A `leader` event counts only if it comes from the leader itself. */
export function markOf({ event, from, atMs, pad, what }: HistoryEvent): HistoryMark | null {
  const epoch = Number.isSafeInteger(what.epoch) ? (what.epoch as number) : null;
  const mark = (kind: HistoryMark['what'], text: string): HistoryMark => ({
    atMs,
    what: kind,
    from,
    pad,
    epoch,
    text,
  });
  switch (event) {
    case 'election':
      return mark('election', `${from} calls an election`);
    case 'leader':
      return what.leader === from ? mark('leader', `${from} leads epoch ${epoch ?? '?'}`) : null;
    case 'mint': {
      const why = typeof what.reason === 'string' ? `: ${what.reason}` : '';
      return mark('mint', `${from} mints a token for ${pad ?? 'a pad'}${why}`);
    }
    default:
      return null;
  }
}
