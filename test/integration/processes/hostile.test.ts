import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { FrameCodec } from '../../../src/wire/frame.ts';
import { SEED } from '../../support/seed.ts';
import { judge } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

const TOPIC = 'roost/processes/radio/test';
const A_BURST = 6;
const BURST_EVERY_MS = 20;
const RECORDED = 400;
const MIN_FRAMES = 1000;
const DROP_REASONS = ['short', 'version', 'oversized', 'foreign', 'forged', 'replayed'];

const random = new RandomStream(SEED, 'hostile frames');
const randomBytes = (length: number) =>
  Buffer.from(Array.from({ length }, () => random.below(256)));

/** Frames of a swarm that has another name but the same key. */
function foreignFrames(swarm: Swarm): () => Buffer {
  const { roster } = loadSwarm(swarm.file);
  const swarmKey = Buffer.from(readFileSync(swarm.keyFile, 'utf8').trim(), 'hex');
  const names = { keyId: 1, swarm: 'others', zone: 'test' };
  const codec = new FrameCodec({ crypto: nodeCrypto, swarmKey, ...names, roster });
  let sequence = 0;
  return () => {
    sequence += 1;
    const header = { source: random.below(swarm.members.length), boot: 1, sequence };
    return Buffer.from(codec.seal(header, { kind: 'election', epoch: 9 })!);
  };
}

/** Everything that somebody without the key can send. */
function hostileFrame(recorded: readonly Buffer[], foreign: () => Buffer): Buffer {
  const heard = random.pick(recorded);
  switch (random.below(7)) {
    case 0:
      return randomBytes(random.below(300));
    case 1:
      return foreign();
    case 2:
      return heard; // a replay
    case 3:
      return heard.subarray(0, random.below(heard.length));
    case 4:
      return Buffer.concat([heard, randomBytes(1 + random.below(5000))]);
    case 5:
      return randomBytes(random.pick([256, 258, 260, 261, 60_000]));
    default: {
      const forged = Buffer.from(heard);
      const at = random.below(forged.length);
      forged[at] = forged[at]! ^ (1 << random.below(8));
      return forged;
    }
  }
}

test('members drop and count malformed, forged and replayed frames, and keep charging', async () => {
  await withSwarm({ name: 'hostile', robots: 3, telemetry: true }, async (swarm) => {
    const client = await swarm.connect();
    const recorded: Buffer[] = [];
    const states = new Map<string, { frames: { dropped: Record<string, number> } }>();
    let recording = true;
    client.on('message', (topic, payload) => {
      const [, , , id, what] = topic.split('/');
      if (topic === TOPIC) {
        if (recording && recorded.length < RECORDED) recorded.push(payload);
      } else if (what === 'state') states.set(id!, JSON.parse(payload.toString()));
    });
    await client.subscribeAsync([TOPIC, 'roost/processes/+/+/state']);
    swarm.startAll();
    await swarm.entries(1);
    await swarm.until('frames are recorded', () => recorded.length > 0);
    recording = false;

    const foreign = foreignFrames(swarm);
    let sent = 0;
    const flood = setInterval(() => {
      for (let count = 0; count < A_BURST; count += 1)
        client.publish(TOPIC, hostileFrame(recorded, foreign));
      sent += A_BURST;
    }, BURST_EVERY_MS);
    swarm.defer(() => clearInterval(flood));
    await swarm.entries(1);
    // A member that starts now knows nobody's sequence numbers yet.
    const before = swarm.mark();
    const robot = await swarm.someoneInside();
    await swarm.kill(robot, 'p1');
    swarm.start(robot);
    swarm.start('p1');
    await swarm.entries(1, swarm.busy, before);
    await swarm.until(`${MIN_FRAMES} frames are sent`, () => sent > MIN_FRAMES);
    for (const id of swarm.members) {
      const isCounted = (reason: string) => reason in (states.get(id)?.frames.dropped ?? {});
      await swarm.until(`${id} counts ${DROP_REASONS.join()}`, () => DROP_REASONS.every(isCounted));
    }
    clearInterval(flood);

    await swarm.entries(1);
    // Some forged frames look like those of another wire version, which raises an alarm.
    const lines = swarm.lines().filter((line) => !('wire' in line));
    expect(judge(lines, { robots: swarm.busy })).toEqual([]);
    for (const id of swarm.members)
      expect(swarm.process(id).isAlive(), swarm.process(id).log()).toBe(true);
  });
});
