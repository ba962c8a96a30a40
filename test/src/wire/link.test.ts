import { describe, expect, it } from 'vitest';
import type { Hello, Message } from '../../../src/protocol/index.ts';
import { type FrameCodec, MAX_SEQUENCE } from '../../../src/wire/frame.ts';
import { type KeyRing, switchedTo, withKey } from '../../../src/wire/keyring.ts';
import { Link } from '../../../src/wire/link.ts';
import { ADMINISTRATOR } from '../../../src/wire/service-frames.ts';
import { codec, FIRST, ringCodec } from './swarm.ts';

const ours = codec();
const CLAIM: Message = { kind: 'claim', epoch: 4 };
const HELLO: Hello = { kind: 'hello', nonce: 1, disk: 2, offPad: false };
const WELCOME: Message = {
  kind: 'welcome',
  answers: [{ to: 0, nonce: 1, boot: 1, otherDisk: false }],
};

function link(self: number, boot: number): Link {
  const created = new Link(ours, self);
  created.startBoot(boot);
  return created;
}

describe('an outgoing frame', () => {
  it('is numbered from one in each boot', () => {
    const a = link(0, 7);
    a.seal(CLAIM);
    expect(ours.open(a.seal(CLAIM)!)).toMatchObject({ source: 0, boot: 7, sequence: 2 });
    a.startBoot(8);
    expect(a.lastSequence).toBe(0);
    expect(ours.open(a.seal(CLAIM)!)).toMatchObject({ boot: 8, sequence: 1 });
    expect(a.lastSequence).toBe(1);
  });

  it('is recognized as an echo, however late it returns', () => {
    const a = link(0, 7);
    const frames = Array.from({ length: 600 }, () => a.seal(CLAIM)!);
    for (const frame of [frames[599]!, frames[0]!, frames[343]!, frames[344]!])
      expect(a.receive(frame)).toMatchObject({ type: 'drop', reason: 'echo' });
    const later = link(0, 8);
    expect(later.receive(frames[0]!)).toMatchObject({ type: 'drop', reason: 'echo' });
  });

  it('is not sent once the boot has run out of sequence numbers', () => {
    const a = link(0, 7);
    (a as unknown as { sequence: number }).sequence = MAX_SEQUENCE - 1;
    expect(a.exhausted).toBe(false);
    expect(a.seal(CLAIM)).not.toBeNull();
    expect(a.exhausted).toBe(true);
    expect(a.seal(CLAIM)).toBeNull();
    a.startBoot(8);
    expect(a.seal(CLAIM)).not.toBeNull();
  });
});

describe('a member with a duplicate ID', () => {
  it('is detected by frames with our ID that we did not send', () => {
    const a = link(0, 7);
    const duplicate = link(0, 7);
    a.seal(CLAIM);
    const other = duplicate.seal({ kind: 'claim', epoch: 5 })!;
    expect(a.receive(other)).toMatchObject({ type: 'own-frame', boot: 7 });
    expect(a.receive(link(0, 9).seal(CLAIM)!)).toMatchObject({ type: 'own-frame', boot: 9 });
  });

  it('in an earlier boot is detected only by HELLO, as other frames may be late', () => {
    const a = link(0, 7);
    const duplicate = link(0, 6);
    expect(a.receive(duplicate.seal(HELLO)!)).toMatchObject({
      type: 'own-hello',
      boot: 6,
      hello: HELLO,
    });
    expect(a.receive(duplicate.seal(CLAIM)!)).toMatchObject({ type: 'drop', reason: 'echo' });
  });

  it('is heard when it answers our HELLO', () => {
    const a = link(0, 7);
    expect(a.receive(link(0, 3).seal(WELCOME)!)).toMatchObject({ type: 'message', from: 0 });
  });
});

describe('an incoming frame', () => {
  it('from a verified peer is accepted once', () => {
    const [a, b] = [link(0, 1), link(1, 5)];
    a.prove(1, 5, 0);
    const frame = b.seal(CLAIM)!;
    const heard = { type: 'message', from: 1, boot: 5, sequence: 1, message: CLAIM, proven: true };
    expect(a.receive(frame)).toEqual(heard);
    expect(a.receive(frame)).toMatchObject({ type: 'drop', reason: 'replayed' });
  });

  it('from an unverified peer is accepted only if it is a HELLO or WELCOME', () => {
    const [a, b] = [link(0, 1), link(1, 5)];
    expect(a.receive(b.seal(CLAIM)!)).toMatchObject({ type: 'stranger', from: 1, message: CLAIM });
    expect(a.receive(b.seal(HELLO)!)).toMatchObject({ type: 'message', proven: false });
    expect(a.receive(b.seal(WELCOME)!)).toMatchObject({ type: 'message', proven: false });
    expect(a.receive(b.seal(CLAIM)!)).toMatchObject({ type: 'stranger', from: 1 });
  });

  it('from an earlier boot is dropped, except a HELLO, as the disk may be lost', () => {
    const [a, b] = [link(0, 1), link(1, 4)];
    a.prove(1, 5, 10);
    expect(a.receive(b.seal(CLAIM)!)).toMatchObject({ type: 'drop', reason: 'old-boot' });
    expect(a.receive(b.seal(WELCOME)!)).toMatchObject({ type: 'drop', reason: 'old-boot' });
    expect(a.receive(b.seal(HELLO)!)).toMatchObject({ type: 'message', boot: 4 });
  });

  it("is accepted as a HELLO even if a lost disk resets its first boot's sequence", () => {
    // Its former life said more in boot 1 than this one; else nobody tells it what it forgot (S5).
    const [a, former] = [link(0, 1), link(1, 1)];
    a.prove(1, 1, 0);
    for (let said = 0; said < 100; said += 1) a.receive(former.seal(CLAIM)!);
    const wiped = link(1, 1);
    expect(a.receive(wiped.seal({ ...HELLO, disk: 99 })!)).toMatchObject({
      type: 'message',
      message: { kind: 'hello', disk: 99 },
    });
  });

  it("that is invalid is dropped with the decoder's reason", () => {
    const a = link(0, 1);
    expect(a.receive(Uint8Array.of(1, 2, 3))).toMatchObject({ type: 'drop', reason: 'short' });
    const frame = link(1, 5).seal(CLAIM)!;
    frame[12]! ^= 1;
    expect(a.receive(frame)).toMatchObject({ type: 'drop', reason: 'forged' });
  });
});

describe('keys', () => {
  const second = { id: 2, key: new Uint8Array(32).fill(8), revoked: [], overlapMs: 0 };
  const both = withKey(FIRST, second);

  function watching(ring: KeyRing, self = 0): { link: Link; codec: FrameCodec; heard: string[] } {
    const heard: string[] = [];
    const mine = ringCodec(ring);
    const created = new Link(mine, self, {
      onKey: (keyId) => heard.push(`key ${keyId}`),
      onUnknownKey: (keyId) => heard.push(`unknown ${keyId}`),
    });
    created.startBoot(1);
    return { link: created, codec: mine, heard };
  }

  it('that peers use are reported as either authenticated or unknown', () => {
    const { link: mine, codec: codecOfMine, heard } = watching(both);
    const old = watching(FIRST, 1).link.seal(CLAIM)!;
    const ahead = watching(switchedTo(both, 2), 1).link.seal(CLAIM)!;
    mine.receive(old);
    expect(heard).toEqual(['key 1']);
    mine.receive(ahead);
    expect(heard).toEqual(['key 1', 'key 2']);
    const forged = ahead.slice();
    forged[12]! ^= 1;
    mine.receive(forged);
    expect(heard).toEqual(['key 1', 'key 2']);
    const unknown = ahead.slice();
    unknown[1] = 9;
    mine.receive(unknown);
    expect(heard).toEqual(['key 1', 'key 2', 'unknown 9']);
    codecOfMine.adopt(switchedTo(both, 2));
    mine.receive(ahead);
    mine.receive(old);
    expect(heard).toEqual(['key 1', 'key 2', 'unknown 9', 'key 2', 'key 1']);
  });

  it('can change without resetting sequence numbers or the replay guard', () => {
    const a = watching(both);
    const b = watching(both, 1);
    a.link.prove(1, 1, 0);
    const before = b.link.seal(CLAIM)!;
    expect(a.link.receive(before)).toMatchObject({ type: 'message', sequence: 1 });
    b.codec.adopt(switchedTo(both, 2));
    const after = b.link.seal(CLAIM)!;
    expect(after[1]).toBe(2);
    expect(a.link.receive(after)).toMatchObject({ type: 'message', sequence: 2, proven: true });
    for (const frame of [before, after])
      expect(a.link.receive(frame)).toMatchObject({ type: 'drop', reason: 'replayed' });
    expect(b.link.receive(before)).toMatchObject({ type: 'drop', reason: 'echo' });
  });

  it('are accepted from the administrator even in repeated frames', () => {
    const { link: mine } = watching(both);
    const administrator = ringCodec(both);
    const header = { source: ADMINISTRATOR, boot: 0, sequence: 1 };
    const roll = administrator.seal(header, { kind: 'roll', keyId: 2 })!;
    for (const _ of [1, 2])
      expect(mine.receive(roll)).toMatchObject({
        type: 'aside',
        aside: { kind: 'roll', keyId: 2 },
      });
  });
});
