/**
 * Facts for which wire format 1 has no field. Each is a value that older releases ignore or only
 * repeat (docs/inside/wire.md, "Facts without a field").
 */
import { type BlockedPads, type Have, MAX_PADS, type PadIndex } from '../protocol/index.ts';

/** A mark is a pad that the zone lacks. A zone that has that pad sends it `MARKS` bits higher. */
const GUESS: PadIndex = MAX_PADS - 1;
const IN_FRONT: PadIndex = MAX_PADS - 2;
const MARKS = 2;
export const BLOCKED_BITS = MAX_PADS + MARKS;

export function packBlocked(blocked: BlockedPads, padCount: number): readonly PadIndex[] {
  const marks = [...(blocked.isInFront ? [IN_FRONT] : []), ...(blocked.isGuess ? [GUESS] : [])];
  return [...blocked.pads, ...marks.map((mark) => (mark < padCount ? mark + MARKS : mark))];
}

export function unpackBlocked(packed: readonly PadIndex[], padCount: number): BlockedPads {
  const has = (mark: PadIndex): boolean =>
    packed.includes(mark + MARKS) || (mark >= padCount && packed.includes(mark));
  return {
    pads: packed.filter((pad) => pad < Math.max(IN_FRONT, padCount)),
    ...(has(GUESS) && { isGuess: true }),
    ...(has(IN_FRONT) && { isInFront: true }),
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
