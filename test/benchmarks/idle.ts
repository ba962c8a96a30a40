/** Measures an idle swarm: a robot's CPU time, and frames per leader heartbeat. */

import { setTimeout as sleep } from 'node:timers/promises';
import { loadSwarm } from '../../firmware/config/load.ts';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { openMqttRadio } from '../../firmware/radio/mqtt-radio.ts';
import { loadKey } from '../../firmware/settings/key.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import type { Swarm } from '../integration/processes/swarm.ts';
import { cpuMs, progress, withContenders } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const RUNS = 3;
const MEASURED_MS = 8000;

export async function idle(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const robots of [3, 8]) {
    const shares: number[] = [];
    const perBeat: number[] = [];
    await withContenders('told', { name: `idle-${robots}`, robots }, async (swarm) => {
      await settle(swarm);
      const ear = await listen(swarm);
      for (let run = 1; run <= RUNS; run += 1) {
        const before = swarm.robots.map((id) => cpuMs(swarm.process(id).pid));
        ear.reset();
        await sleep(MEASURED_MS);
        const used = swarm.robots.map((id, index) => cpuMs(swarm.process(id).pid) - before[index]!);
        shares.push((100 * used.reduce((sum, ms) => sum + ms, 0)) / robots / MEASURED_MS);
        perBeat.push(ear.frames() / ear.beats());
        progress(`idle, ${robots} robots, ${run}/${RUNS}: ${ear.frames()} frames`);
      }
      await ear.close();
    });
    figures.push(
      figure(`idle, ${robots} robots: CPU use per robot`, '%', shares),
      figure(`idle, ${robots} robots: frames per heartbeat`, 'frames', perBeat),
    );
  }
  return figures;
}

/** The highest rank leads, another robot has the token, and nobody wants the pad. */
async function settle(swarm: Swarm): Promise<void> {
  const leader = swarm.robots.at(-1)!;
  swarm.startAll();
  await swarm.line(
    `${leader} is the leader`,
    ({ event, leader: who, from }) => event === 'leader' && who === leader && from === 'r1',
    0,
    60_000,
  );
  for (const [word, event] of [
    ['want', 'enter'],
    ['leave', 'exit'],
  ] as const) {
    const since = swarm.mark();
    swarm.process('r1').send(word);
    await swarm.line(`r1: ${event}`, (line) => line.event === event && line.from === 'r1', since);
  }
  // Until the slow beat has begun. A member also uses about 200 ms once, in its first half minute.
  await sleep(35_000);
}

interface Ear {
  reset(): void;
  frames(): number;
  beats(): number;
  close(): Promise<void>;
}

/** Counts what is said on the radio topic. */
async function listen(swarm: Swarm): Promise<Ear> {
  const config = loadSwarm(swarm.file);
  const codec = new FrameCodec({
    crypto: nodeCrypto,
    swarmKey: loadKey(config),
    keyId: 1,
    swarm: config.swarm,
    zone: config.zone,
    roster: config.roster,
  });
  const up = Promise.withResolvers<void>();
  let frames = 0;
  let beats = 0;
  const radio = openMqttRadio({
    url: swarm.broker.url,
    topic: `roost/${config.swarm}/radio/${config.zone}`,
    listener: {
      onDrop: () => {},
      onLink: (isUp) => isUp && up.resolve(),
      onFrame(bytes) {
        const frame = codec.open(bytes);
        frames += 1;
        if (typeof frame !== 'string' && frame.message.kind === 'beat') beats += 1;
      },
    },
  });
  await up.promise;
  return {
    reset() {
      frames = 0;
      beats = 0;
    },
    frames: () => frames,
    beats: () => beats,
    close: () => radio.close(),
  };
}
