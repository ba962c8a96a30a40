import { expect, test } from 'vitest';
import { OutdatedPeers } from '../../../firmware/member/wire-versions.ts';
import type { Frame } from '../../../src/wire/frame.ts';

const PEER = 1;
/** docs/inside/wire.md, HELLO */
const markOf = (boot: number) => (boot ^ 0xc1ea) * 2 ** 16;
const hello = (boot: number, nonce: number) =>
  ({ source: PEER, boot, message: { kind: 'hello', nonce } }) as Frame;
const beat = (boot: number, source = PEER) =>
  ({ source, boot, message: { kind: 'beat' } }) as Frame;

function start(stored?: { boot: number; nonce: number }) {
  const time = { ms: 0 };
  const peers = { [PEER]: { boot: 3, disk: 1, bootDisk: 1, otherBoot: 0, hello: stored } };
  return { time, outdated: new OutdatedPeers({ peers }, { nowMs: () => time.ms }) };
}

test('a peer without the mark is ignored and named, until it is updated', () => {
  const { outdated } = start();
  const verdicts = [hello(3, 7), beat(3), beat(3, 2)].map((frame) => outdated.ignores(frame));
  expect([verdicts, outdated.running]).toEqual([[true, true, false], [PEER]]);
  const updated = [hello(4, markOf(4)), beat(4)].map((frame) => outdated.ignores(frame));
  expect([updated, outdated.running]).toEqual([[false, false], []]);
});

test('a peer that kept running during the update is known from its stored HELLO', () => {
  const { outdated, time } = start({ boot: 3, nonce: 7 });
  expect(outdated.running).toEqual([]);
  expect([outdated.ignores(beat(3)), outdated.running]).toEqual([true, [PEER]]);
  time.ms += 600_000;
  expect(outdated.running).toEqual([]);
});

test('a replayed HELLO from before its update does not cut a peer off', () => {
  const { outdated } = start({ boot: 4, nonce: markOf(4) });
  outdated.ignores(hello(3, 7));
  expect([outdated.ignores(beat(4)), outdated.running]).toEqual([false, []]);
});
