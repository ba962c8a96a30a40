/** The body of a SEAT: the slot claims and grants of identical robots (src/protocol/slots). */
import { MAX_GRANTS, type SlotClaim, type SlotMessage } from '../protocol/index.ts';
import { type Codec, type Field, type FieldReader, indexOrNullField, Malformed } from './fields.ts';

/** A turn has 31 bits, because it shares its field with the `settled` flag. */
const MAX_TURN = 0x7fffffff;

export const SLOT_MESSAGE_CODEC: Codec<SlotMessage> = {
  number: 40,
  write: (m) => [
    indexOrNullField(m.guard),
    m.disk,
    2 * m.turn + (m.settled ? 1 : 0),
    indexOrNullField(m.place),
    m.asks ? 1 : 0,
    ...m.given.flatMap((claim): Field[] => [
      claim.place,
      claim.disk,
      2 * claim.turn + (claim.settled ? 1 : 0),
    ]),
  ],
  read(f, { pads, robots }) {
    const guard = f.indexOrNull(pads);
    const disk = f.uint();
    const { turn, settled } = turnOf(f);
    const slot = f.indexOrNull(robots);
    const asks = f.flag();
    // A controller has no disk number or slot, a robot has a disk number, and only a slot can be
    // settled.
    if ((guard === null) === (disk === 0) || (guard !== null && slot !== null))
      throw new Malformed();
    if (settled && slot === null) throw new Malformed();
    const given: SlotClaim[] = [];
    while (f.left > 0) given.push(readClaim(f, robots));
    const slots = new Set(given.map((claim) => claim.place));
    if (given.length > MAX_GRANTS || slots.size < given.length) throw new Malformed();
    return { kind: 'seat', guard, disk, turn, place: slot, settled, asks, given };
  },
};

function readClaim(f: FieldReader, robots: number): SlotClaim {
  const slot = f.index(robots);
  const disk = f.uint();
  if (disk === 0) throw new Malformed();
  return { disk, place: slot, ...turnOf(f) };
}

function turnOf(f: FieldReader): Pick<SlotClaim, 'turn' | 'settled'> {
  const field = f.uint();
  return { turn: Math.min(MAX_TURN, field >>> 1), settled: (field & 1) === 1 };
}
