/** SEAT frames, from members and from robots that have no slot yet. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { MAX_GRANTS, type SlotMessage } from '../../../src/protocol/index.ts';
import { decodeBody, encodeBody } from '../../../src/wire/codec.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { Link } from '../../../src/wire/link.ts';
import { Repeater } from '../../../src/wire/repeater.ts';
import { NEWCOMER } from '../../../src/wire/service-frames.ts';
import { BOUNDS, uint } from './arbitraries.ts';

const disk = uint().filter((bits) => bits !== 0);
const slotClaim = fc.record({
  disk,
  turn: uint(0x7fffffff),
  place: fc.nat({ max: BOUNDS.robots - 1 }),
  settled: fc.boolean(),
});
const given = fc.uniqueArray(slotClaim, {
  selector: ({ place: slot }) => slot,
  maxLength: MAX_GRANTS,
});
const ofRobot = fc
  .tuple(slotClaim, fc.boolean(), fc.boolean(), given)
  .map(([own, isSomewhere, asks, slotMessages]): SlotMessage => {
    const where = isSomewhere ? own : { ...own, place: null, settled: false };
    return { kind: 'seat', guard: null, ...where, asks, given: slotMessages };
  });
const ofPad = fc.tuple(fc.nat({ max: BOUNDS.pads - 1 }), given).map(
  ([guard, slotMessages]): SlotMessage => ({
    ...{ kind: 'seat', guard, disk: 0, turn: 0, place: null, settled: false, asks: false },
    given: slotMessages,
  }),
);

const ROSTER = {
  robots: Array.from({ length: 12 }, (_, slot) => ({ id: `robot-${slot + 1}`, rank: slot })),
  pads: [{ id: 'p1', guard: 'controller' as const }],
};
const codecOf = (swarmKey: Uint8Array) =>
  new FrameCodec({ crypto: nodeCrypto, swarmKey, keyId: 1, swarm: 's', zone: 'z', roster: ROSTER });
const codec = codecOf(new Uint8Array(32).fill(7));
const header = { source: NEWCOMER, boot: 40_000, sequence: 3 };
const message: SlotMessage = {
  ...{
    kind: 'seat',
    guard: null,
    disk: 0xffffffff,
    turn: 300,
    place: 11,
    settled: true,
    asks: true,
  },
  given: Array.from({ length: MAX_GRANTS }, (_, slot) => ({
    ...{ place: slot + 5, disk: 0xfffffff0 + slot, turn: 300, settled: true },
  })),
};

describe('a body', () => {
  it('round-trips', async () => {
    await fc.assert(
      fc.property(fc.oneof(ofRobot, ofPad), (said) => {
        expect(decodeBody('seat', encodeBody(said, BOUNDS), 0xff, BOUNDS)).toEqual(said);
      }),
    );
  });

  it('that is invalid is rejected', () => {
    const first = message.given[0]!;
    const invalid: Partial<SlotMessage>[] = [
      { disk: 0 },
      { guard: 0 },
      { place: null },
      { place: BOUNDS.robots },
      { given: [first, first] },
      { given: [{ ...first, disk: 0 }] },
      { given: Array.from({ length: MAX_GRANTS + 1 }, (_, slot) => ({ ...first, place: slot })) },
    ];
    for (const change of invalid) {
      const body = encodeBody({ ...message, ...change }, BOUNDS);
      expect([change, decodeBody('seat', body, 0xff, BOUNDS)]).toEqual([change, null]);
    }
  });
});

describe('a frame', () => {
  it('fits the smallest radio MTU, and is accepted by any member with the key', () => {
    const frame = codec.seal(header, message)!;
    expect(frame.length).toBeLessThanOrEqual(100);
    expect(codec.open(frame)).toMatchObject({ ...header, message });
    expect(codecOf(new Uint8Array(32).fill(8)).open(frame)).not.toMatchObject({ message });
    const forged = frame.slice();
    forged[12]! ^= 1;
    expect(codec.open(forged)).toBe('forged');
  });

  it('from a newcomer must be a SEAT, and a SEAT must be from a newcomer', () => {
    const claim = codec.seal({ ...header, source: 2 }, { kind: 'claim', epoch: 9 })!;
    claim[5] = NEWCOMER;
    expect(codec.open(claim)).toBe('unknown-kind');
    const own = codec.seal(header, message)!;
    own[5] = 2;
    expect(codec.open(own)).toBe('unknown-kind');
  });

  it('bypasses the replay guard, and is relayed once for each newcomer', () => {
    const link = new Link(codec, 0);
    const frame = codec.seal(header, message)!;
    for (let time = 0; time < 2; time += 1)
      expect(link.receive(frame)).toMatchObject({ type: 'aside', aside: message });
    const repeater = new Repeater({ codec, self: 12, clock: { nowMs: () => 0 }, unreadEveryMs: 1 });
    const other = codec.seal({ ...header, boot: 7 }, message)!;
    expect([frame, other, frame].map((bytes) => repeater.repeats(bytes))).toEqual([
      true,
      true,
      false,
    ]);
  });
});
