/** A member takes its time, random numbers, disk and connections from its platform alone. */

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { IdentityTaken } from '../../../firmware/store/identity-lock.ts';
import { sampled } from '../../support/campaign.ts';
import { SEED } from '../../support/seed.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, type SwarmOptions, withSwarm } from './virtual-swarm.ts';

const OPTIONS = {
  batteries: [30, 30, 30],
  speed: 300,
  telemetry: true,
  traceFrames: true,
  set: ['telemetry.vda5050="3.0"', 'telemetry.homeAssistant=true'],
};

/** Everything that the members record or publish in a run with a crash and a restart. */
async function outputOf(options: SwarmOptions): Promise<string[]> {
  const published: string[] = [];
  const trace = await withSwarm(options, async (swarm) => {
    swarm.broker.openLink('recorder', {
      ...{
        url: '',
        clientName: 'recorder',
        topics: ['#'],
        backlogBytes: 0,
        onUp() {},
        onDown() {},
      },
      onMessage: (topic, payload) =>
        void published.push(`${swarm.nowMs} ${topic} ${Buffer.from(payload).toString('latin1')}`),
    });
    await swarm.startAll();
    const { from: robot } = await swarm.nextCharge();
    swarm.crash(robot);
    await swarm.start(robot);
    await swarm.eachEnters();
  });
  return [...trace.map((line) => JSON.stringify(line)), ...published];
}

sampled(describe).each([
  ['MQTT', {}],
  ['a serial radio with a repeater', { serial: true, repeater: true }],
] as const)('over %s', (_radio, radio) => {
  test('the same seed gives the same trace and messages, and another seed does not', async () => {
    const first = await outputOf({ ...OPTIONS, ...radio, seed: SEED });
    expect(await outputOf({ ...OPTIONS, ...radio, seed: SEED })).toEqual(first);
    expect(await outputOf({ ...OPTIONS, ...radio, seed: SEED + 1 })).not.toEqual(first);
  });

  test('members set no system timers', async () => {
    const spies = [vi.spyOn(globalThis, 'setTimeout'), vi.spyOn(globalThis, 'setInterval')];
    for (const spy of spies) onTestFinished(() => spy.mockRestore());
    await outputOf({ ...OPTIONS, ...radio });
    for (const spy of spies) expect(spy).not.toHaveBeenCalled();
  });
});

test('a member keeps its state on the disk of its platform, and restarts from it', async () => {
  await withSwarm(OPTIONS, async (swarm) => {
    await swarm.startAll();
    await swarm.nextCharge();
    swarm.crash('r1');
    await swarm.start('r1');
    await swarm.line({ event: 'boot', from: 'r1' });

    expect(swarm.lines({ event: 'boot', from: 'r1' })).toMatchObject([{ boot: 1 }, { boot: 2 }]);
    expect([...swarm.machine('r1').files.keys()].map((path) => basename(path))).toContain(
      'r1.state',
    );
    expect(existsSync(swarm.config.state)).toBe(false);
  });
});

test('a member does not start while another process holds its identity', async () => {
  await withSwarm(OPTIONS, async (swarm) => {
    await swarm.start('r1');
    await expect(swarm.start('r1')).rejects.toThrow(IdentityTaken);
  });
});

test('an idle member repeats its availability every 30 s', async () => {
  await withSwarm({ batteries: [90, 90, 90], telemetry: true }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.run(2 * MINUTE_MS + 1000);
    expect(operator.received(topicOf('r1', 'availability'))).toEqual(Array(5).fill('online'));
  });
});
