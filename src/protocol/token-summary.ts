/**
 * The token summaries in BEAT and VOTE, trimmed to fit the smallest radio frame (XBee: 100 bytes).
 */
import type { Context } from './context.ts';
import { NO_FENCE } from './fence.ts';
import type { Beat, PadKnowledge } from './message.ts';
import type { Pad } from './pad.ts';

/** Maximum pads per BEAT. With more pads, each BEAT reports a randomly placed window of them. */
const PADS_IN_BEAT = 8;
/** With more than this many pads, a VOTE reports only `PADS_IN_VOTE` of them. */
const FEW_PADS = 6;
const PADS_IN_VOTE = 3;
const NOTHING_KNOWN: PadKnowledge = { fence: NO_FENCE, holder: null, holds: false, queue: [] };

/** The pads of a BEAT. A pad whose holder is docked is omitted, which tells it to send no HOLD. */
export function beatSummary(context: Context, pads: readonly Pad[]): Beat['pads'] {
  const first = pads.length > PADS_IN_BEAT ? context.uint32() % pads.length : 0;
  const isIncluded = (pad: number) => (pad - first + pads.length) % pads.length < PADS_IN_BEAT;
  return pads.map(({ index, view: { fence, holder, isHolderDocked } }) =>
    isIncluded(index) && !isHolderDocked ? { fence, holder } : { fence: NO_FENCE, holder: null },
  );
}

/** The pads of a VOTE. If not all fit, those whose token this robot holds come first. */
export function voteSummary({ self }: Context, pads: readonly Pad[]): readonly PadKnowledge[] {
  const known = pads.map(({ view, turn }) => view.summary(turn.token.held !== null, pads.length));
  if (pads.length <= FEW_PADS) return known;
  // Each voter starts at a different pad, so that the votes together cover more pads.
  const turn = (pad: number) => (pad + self * PADS_IN_VOTE) % pads.length;
  const order = pads.map(({ index }) => index).sort((a, b) => turn(a) - turn(b));
  const held = order.filter((pad) => known[pad]!.holds);
  const included = [...held, ...order.filter((pad) => !known[pad]!.holds)].slice(0, PADS_IN_VOTE);
  return known.map((each, pad) =>
    included.includes(pad) ? { ...each, queue: [] } : NOTHING_KNOWN,
  );
}
