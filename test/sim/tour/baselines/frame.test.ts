import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  addressOf,
  decodeFrame,
  encodeFrame,
  isFor,
} from '../../../../sim/tour/baselines/frame.ts';
import { HEADER_BYTES, TAG_BYTES } from '../../../../src/wire/frame.ts';

const stations = fc.integer({ min: 2, max: 128 }).chain((robots) =>
  fc.record({
    robots: fc.constant(robots),
    from: fc.integer({ min: 0, max: robots }),
    to: fc.uniqueArray(fc.integer({ min: 0, max: robots - 1 }), { minLength: 1 }),
  }),
);

test('a frame reaches its addressees with its message unchanged', async () => {
  await fc.assert(
    fc.property(
      stations,
      fc.array(fc.nat()),
      fc.nat({ max: 65_535 }),
      ({ robots, from, to }, parts, boot) => {
        const others = to.filter((station) => station !== from);
        fc.pre(others.length > 0);
        const address = addressOf(from, others, robots);
        const said = { from, boot, sequence: 70_000, kind: 3, address, parts };
        const letter = decodeFrame(encodeFrame(said));
        expect(letter.parts).toEqual(parts);
        expect({ ...letter, address: null }).toEqual({ ...said, address: null });
        const heard = Array.from({ length: robots + 1 }, (_, station) => station).filter(
          (station) => isFor(letter, station, robots),
        );
        expect(heard).toEqual([...others].sort((a, b) => a - b));
      },
    ),
  );
});

test('the smallest frame is three bytes longer than an empty Roost frame', () => {
  const frame = encodeFrame({ from: 1, boot: 1, sequence: 1, address: 2, kind: 1, parts: [] });
  expect(frame.length).toBe(HEADER_BYTES + 2 + TAG_BYTES);
});
