/**
 * Facts for which wire format 1 has no field. Each hides in a value that has no other meaning
 * (docs/inside/wire.md, "Facts without a field").
 */
import { type BlockedPads, type Have, MARKS, MAX_PADS, type PadIndex } from '../protocol/index.ts';

/** The marks are the last pads, which most zones lack. A zone that has one sends it above all pads. */
const FIRST_MARK: PadIndex = MAX_PADS - MARKS.length;
export const BLOCKED_BITS = MAX_PADS + MARKS.length;

export function packBlocked(blocked: BlockedPads, padCount: number): readonly PadIndex[] {
  const marks = MARKS.flatMap((name, at) => (blocked[name] ? [FIRST_MARK + at] : []));
  return [...blocked.pads, ...marks.map((mark) => (mark < padCount ? mark + MARKS.length : mark))];
}

export function unpackBlocked(packed: readonly PadIndex[], padCount: number): BlockedPads {
  const has = (mark: PadIndex): boolean =>
    packed.includes(mark + MARKS.length) || (mark >= padCount && packed.includes(mark));
  const marks = MARKS.filter((_, at) => has(FIRST_MARK + at)).map((name) => [name, true]);
  const pads = packed.filter((pad) => pad < Math.max(FIRST_MARK, padCount));
  return { pads, ...Object.fromEntries(marks) };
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
