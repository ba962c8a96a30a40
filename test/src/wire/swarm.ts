/** Codecs of a swarm of 64 robots and two pads, for the tests of the wire. */

import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import { FrameCodec, type FrameCodecOptions } from '../../../src/wire/frame.ts';
import { type KeyRing, namespaceOf, ringOfOne } from '../../../src/wire/keyring.ts';

export const ROSTER: Roster = {
  robots: Array.from({ length: 64 }, (_, index) => ({ id: `r${index + 1}`, rank: index + 1 })),
  pads: [
    { id: 'p1', guard: 'controller' },
    { id: 'p2', guard: 'robots' },
  ],
};

export function codec(change: Partial<FrameCodecOptions> = {}): FrameCodec {
  return new FrameCodec({
    crypto: nodeCrypto,
    swarmKey: FIRST_KEY,
    keyId: 1,
    swarm: 'test',
    zone: 'hall',
    roster: ROSTER,
    ...change,
  });
}

export const FIRST_KEY = new Uint8Array(32).fill(7);
/** The ring with the only key of `codec`. */
export const FIRST = ringOfOne(namespaceOf(nodeCrypto, FIRST_KEY, 'test', 'hall'), FIRST_KEY);

/** A member's key-encryption key. */
export const kekOf = (member: number): Uint8Array => new Uint8Array(32).fill(100 + member);

/** A codec with a ring, and with the key-encryption keys of the members that `has` accepts. */
export function ringCodec(
  ring: KeyRing,
  has: (member: number) => boolean = () => false,
  change: Partial<FrameCodecOptions> = {},
): FrameCodec {
  const keks = (member: number) => (has(member) ? kekOf(member) : null);
  return new FrameCodec({
    crypto: nodeCrypto,
    ring,
    kekOf: keks,
    swarm: 'test',
    zone: 'hall',
    roster: ROSTER,
    ...change,
  } as FrameCodecOptions);
}

/** A copy of the bytes for each bit, with that bit flipped. */
export function bitFlips(bytes: Uint8Array): Uint8Array[] {
  return Array.from({ length: bytes.length * 8 }, (_, bit) =>
    bytes.with(bit >> 3, bytes[bit >> 3]! ^ (1 << (bit & 7))),
  );
}
