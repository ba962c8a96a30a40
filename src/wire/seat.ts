/** The body of a SEAT: the slot claims and grants of identical robots (src/protocol/slots). */
import { MAX_GIVEN, type Seat, type SeatMessage } from '../protocol/index.ts';
import { type Codec, type Field, type FieldReader, indexOrNullField, Malformed } from './fields.ts';

/** A turn has 31 bits, because it shares its field with the `settled` flag. */
const MAX_TURN = 0x7fffffff;

export const SEAT_CODEC: Codec<SeatMessage> = {
  number: 40,
  write: (m) => [
    indexOrNullField(m.guard),
    m.disk,
    2 * m.turn + (m.settled ? 1 : 0),
    indexOrNullField(m.place),
    m.asks ? 1 : 0,
    ...m.given.flatMap((seat): Field[] => [
      seat.place,
      seat.disk,
      2 * seat.turn + (seat.settled ? 1 : 0),
    ]),
  ],
  read(f, { pads, robots }) {
    const guard = f.indexOrNull(pads);
    const disk = f.uint();
    const { turn, settled } = turnOf(f);
    const place = f.indexOrNull(robots);
    const asks = f.flag();
    // A controller has no disk number or slot, a robot has a disk number, and only a slot can be
    // settled.
    if ((guard === null) === (disk === 0) || (guard !== null && place !== null))
      throw new Malformed();
    if (settled && place === null) throw new Malformed();
    const given: Seat[] = [];
    while (f.left > 0) given.push(seatOf(f, robots));
    const places = new Set(given.map((seat) => seat.place));
    if (given.length > MAX_GIVEN || places.size < given.length) throw new Malformed();
    return { kind: 'seat', guard, disk, turn, place, settled, asks, given };
  },
};

function seatOf(f: FieldReader, robots: number): Seat {
  const place = f.index(robots);
  const disk = f.uint();
  if (disk === 0) throw new Malformed();
  return { disk, place, ...turnOf(f) };
}

function turnOf(f: FieldReader): Pick<Seat, 'turn' | 'settled'> {
  const field = f.uint();
  return { turn: Math.min(MAX_TURN, field >>> 1), settled: (field & 1) === 1 };
}
