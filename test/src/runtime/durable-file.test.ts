import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import type { Durable } from '../../../src/protocol/index.ts';
import { decodeDurable, encodeDurable } from '../../../src/runtime/durable-file.ts';

const uint = fc.nat({ max: 0xffffffff });
const fence = fc.record({ epoch: uint, counter: uint });
const index = fc.nat({ max: 63 }).map(String);
const durables: fc.Arbitrary<Durable> = fc.record({
  boot: fc.nat({ max: 0xffff }),
  disk: uint,
  standing: fc.constantFrom('joining', 'member', 'outsider'),
  epoch: uint,
  votedFor: fc.option(fc.nat({ max: 63 }), { nil: null }),
  acceptors: fc.dictionary(index, fc.record({ ceiling: fence, leaseMs: uint, floorEpoch: uint }), {
    noNullPrototype: true,
  }),
  peers: fc.dictionary(
    index,
    fc.record({
      boot: fc.nat({ max: 0xffff }),
      disk: uint,
      bootDisk: uint,
      otherBoot: fc.nat({ max: 0xffff }),
    }),
    {
      noNullPrototype: true,
    },
  ),
});

const EXAMPLE: Durable = {
  boot: 12,
  disk: 4_000_000_000,
  standing: 'member',
  epoch: 7,
  votedFor: 2,
  acceptors: { 0: { ceiling: { epoch: 7, counter: 64 }, leaseMs: 2000, floorEpoch: 0 } },
  peers: { 1: { boot: 3, disk: 99, bootDisk: 99, otherBoot: 0 } },
};
const FILE = encodeDurable(nodeCrypto, EXAMPLE);

describe('a state file', () => {
  it('returns what was saved', async () => {
    await fc.assert(
      fc.property(durables, (durable) => {
        const loaded = decodeDurable(nodeCrypto, encodeDurable(nodeCrypto, durable));
        expect(loaded).toEqual({ state: 'intact', durable });
      }),
    );
  });

  it('is human-readable', () => {
    const lines = Buffer.from(FILE).toString().split('\n');
    expect(lines[0]).toMatch(/^roost-state 1 [0-9a-f]{64}$/);
    expect(JSON.parse(lines[1]!)).toEqual(EXAMPLE);
    expect(lines.slice(2)).toEqual(['']);
  });

  it('is detected as damaged after any change to a single byte', () => {
    for (let at = 0; at < FILE.length; at += 1)
      for (const value of [0, 0x0a, 0x20, 0x30, 0xff, FILE[at]! ^ 1, FILE[at]! ^ 0x80]) {
        if (value === FILE[at]) continue;
        const bytes = Uint8Array.from(FILE);
        bytes[at] = value;
        expect(decodeDurable(nodeCrypto, bytes), `byte ${at}`).toMatchObject({ state: 'damaged' });
      }
  });

  it('is detected as damaged if it is truncated at any byte', () => {
    for (let length = 0; length < FILE.length; length += 1)
      expect(decodeDurable(nodeCrypto, FILE.subarray(0, length))).toMatchObject({
        state: 'damaged',
      });
  });

  it('is detected as damaged if it has trailing data', () => {
    for (const more of ['x', ' ', '{}', '\n', '\nx'])
      expect(decodeDurable(nodeCrypto, Buffer.concat([FILE, Buffer.from(more)]))).toMatchObject({
        state: 'damaged',
      });
  });

  it('that is damaged is reported with the reason', () => {
    const reasonOf = (text: string) => {
      const loaded = decodeDurable(nodeCrypto, Buffer.from(text));
      return loaded.state === 'intact' ? null : loaded.reason;
    };
    expect(reasonOf('')).toMatchInlineSnapshot(`"the header is missing or invalid"`);
    expect(reasonOf('roost-state 0 abc\n{}\n')).toMatchInlineSnapshot(
      `"the format version is invalid"`,
    );
    expect(reasonOf('roost-state 1 abc\n{}')).toMatchInlineSnapshot(`"the file is truncated"`);
    expect(reasonOf('roost-state 1 abc\n{}\n')).toMatchInlineSnapshot(`"checksum mismatch"`);
  });

  it('is parsed without throwing, whatever it contains', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), fc.nat({ max: 200 }), (bytes, keep) => {
        const mixed = Buffer.concat([FILE.subarray(0, keep), bytes]);
        const loaded = decodeDurable(nodeCrypto, mixed);
        if (loaded.state === 'intact') expect(loaded.durable).toEqual(EXAMPLE);
      }),
      { numRuns: 2000 },
    );
  });
});
