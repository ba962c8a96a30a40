/**
 * Facts for which wire format 1 has no field. Each is a value that older releases ignore or only
 * repeat (docs/inside/wire.md, "Facts without a field").
 */
import { type BlockedPads, type Have, MAX_PADS, type PadIndex } from '../protocol/index.ts';

/** Older releases ignore a pad that their zone lacks. */
const GUESS: PadIndex = MAX_PADS - 1;
const IN_FRONT: PadIndex = MAX_PADS - 2;

/** A zone that has such a pad cannot send that mark, so receivers assume the worse case. */
export function packBlocked(blocked: BlockedPads, padCount: number): readonly PadIndex[] {
  return [
    ...blocked.pads,
    ...(blocked.isInFront && IN_FRONT >= padCount ? [IN_FRONT] : []),
    ...(blocked.isGuess && GUESS >= padCount ? [GUESS] : []),
  ];
}

export function unpackBlocked(packed: readonly PadIndex[], padCount: number): BlockedPads {
  const marks = [GUESS, IN_FRONT].filter((mark) => mark >= padCount && packed.includes(mark));
  return {
    pads: packed.filter((pad) => !marks.includes(pad)),
    ...(marks.includes(GUESS) && { isGuess: true }),
    ...(marks.includes(IN_FRONT) && { isInFront: true }),
  };
}

type Agreement = Pick<Have, 'agreed' | 'proposal'>;

/** No epoch is this high. */
const PROPOSAL = 2 ** 31;

export function packAgreement({ agreed, proposal }: Agreement): number {
  return proposal === undefined ? agreed : PROPOSAL + proposal;
}

export function unpackAgreement(packed: number): Agreement {
  return packed < PROPOSAL ? { agreed: packed } : { agreed: 0, proposal: packed - PROPOSAL };
}
