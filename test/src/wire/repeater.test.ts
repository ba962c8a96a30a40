/** Which frames a repeater resends, and how often. */
import { describe, expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import type { Message } from '../../../src/protocol/index.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { Link } from '../../../src/wire/link.ts';
import { Repeater } from '../../../src/wire/repeater.ts';
import { ADMINISTRATOR, type ServiceFrame } from '../../../src/wire/service-frames.ts';

const ROSTER = {
  robots: [
    { id: 'r1', rank: 1 },
    { id: 'r2', rank: 2 },
  ],
  pads: [{ id: 'p1', guard: 'controller' as const }],
};
const PAD = 2;

function codecOf(keyByte = 7, kekOf: () => Uint8Array | null = () => null): FrameCodec {
  return new FrameCodec({
    kekOf,
    crypto: nodeCrypto,
    swarmKey: new Uint8Array(32).fill(keyByte),
    keyId: 1,
    swarm: 'relay',
    zone: 'hall',
    roster: ROSTER,
  });
}

const clock = { ms: 0, nowMs: () => clock.ms };
const repeaterOf = () => new Repeater({ codec: codecOf(), self: PAD, clock, unreadEveryMs: 100 });
const CLAIM: Message = { kind: 'claim', epoch: 3 };
const frame = (sequence: number, source = 0, codec = codecOf()): Uint8Array =>
  codec.seal({ source, boot: 1, sequence }, CLAIM)!;

describe('a relay', () => {
  it('repeats each frame once, also when another relay has repeated it', () => {
    const repeater = repeaterOf();
    expect([1, 2, 1, 2, 3].map((sequence) => repeater.repeats(frame(sequence)))).toEqual([
      true,
      true,
      false,
      false,
      true,
    ]);
  });

  it('does not repeat its own frames when another relay repeats them', () => {
    expect(repeaterOf().repeats(frame(1, PAD))).toBe(false);
  });

  it('repeats no forgery and no noise', () => {
    const repeater = repeaterOf();
    expect(repeater.repeats(frame(1, 0, codecOf(8)))).toBe(false);
    const flipped = frame(1);
    flipped[12] = flipped[12]! ^ 1;
    expect(repeater.repeats(flipped)).toBe(false);
    expect(repeater.repeats(Uint8Array.of(1, 2, 3))).toBe(false);
    expect(repeater.repeats(frame(1))).toBe(true);
  });

  it("forwards the administrator's frames for others, which it cannot read", () => {
    const repeater = repeaterOf();
    const administrator = codecOf(7, () => new Uint8Array(32).fill(3));
    const offer: ServiceFrame = { kind: 'key', to: 0, ticket: 9, wrapped: Uint8Array.of(1, 2, 3) };
    const bytes = administrator.seal({ source: ADMINISTRATOR, boot: 0, sequence: 5 }, offer)!;
    expect([repeater.repeats(bytes), repeater.repeats(bytes)]).toEqual([true, false]);
  });

  it('forwards unreadable frames only rarely and if short, as they may be forged', () => {
    const repeater = repeaterOf();
    const administrator = codecOf(7, () => new Uint8Array(32).fill(3));
    const offer = (ticket: number, bytes: number) =>
      administrator.seal(
        { source: ADMINISTRATOR, boot: 0, sequence: ticket },
        { kind: 'key', to: 0, ticket, wrapped: new Uint8Array(bytes) },
      )!;
    const passed = Array.from({ length: 20 }, (_, ticket) => repeater.repeats(offer(ticket, 56)));
    expect(passed.filter(Boolean)).toHaveLength(1);
    clock.ms += 100;
    expect(repeater.repeats(offer(30, 120))).toBe(false);
    expect(repeater.repeats(offer(31, 56))).toBe(true);
    // What can be read is not held up by it.
    expect(repeater.repeats(frame(1))).toBe(true);
  });

  it('keeps a bounded history, and still repeats new frames', () => {
    const repeater = repeaterOf();
    for (let sequence = 1; sequence <= 1000; sequence += 1)
      expect(repeater.repeats(frame(sequence))).toBe(true);
    expect(repeater.repeats(frame(1000))).toBe(false);
    // Long forgotten, and by its number a recording.
    expect(repeater.repeats(frame(1))).toBe(false);
    expect(repeater.repeats(frame(1001))).toBe(true);
  });

  it('causes no frame to be accepted twice', () => {
    const repeater = repeaterOf();
    const receiver = new Link(codecOf(), 1);
    receiver.prove(0, 1, 0);
    const bytes = frame(1);
    expect(receiver.receive(bytes)).toMatchObject({ type: 'message' });
    expect(repeater.repeats(bytes)).toBe(true);
    expect(receiver.receive(bytes)).toMatchObject({ type: 'drop', reason: 'replayed' });
  });
});
