/** The more pads, the more there is to say of them; whatever has to be left out, elections go on. */
import { expect, test } from 'vitest';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { encodeDurable } from '../../src/runtime/durable-file.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

sampled(test).each([
  [12, 70_000],
  [6, 70_000],
  [7, 70_000],
  [9, 70_000],
  [12, 300],
])('a vote fits the shortest frame: %i pads, epoch %i', (pads, epoch) => {
  const timing = timingOf('xbee', { robots: 5, passive: false, relayed: false });
  const options = { pads, speed: 1, radio: RADIO_PROFILES.xbee, timing };
  const { swarm, run } = makeStage(options);
  run(30_000);
  // Their disks as they are after so many elections.
  for (const robot of swarm.robots) {
    robot.crash('fault', false);
    const durable = robot.disk.stored(swarm.crypto)!;
    robot.disk.bytes = encodeDurable(swarm.crypto, { ...durable, epoch, votedFor: null });
    robot.start();
  }
  run(60_000);
  swarm.hostOf('r5')!.crash('switched off', false);
  run(60_000);
  const shown = ['r1', 'r2', 'r3', 'r4'].map((name) => swarm.hostOf(name)!.role!.describe().leader);
  expect(shown).toEqual(['r4', 'r4', 'r4', 'r4']);
});
