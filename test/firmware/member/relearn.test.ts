/** An owner sees what a robot has learned about its battery, and makes it forget that. */
import { describe, expect, test } from 'vitest';
import { Operator, topicOf } from './operator.ts';
import { ScriptedProgram } from './scripted-program.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

describe.each([
  ['over MQTT', false],
  ['through a gateway', true],
])('%s', (_, serial) => {
  const options = { batteries: [50], speed: 10, telemetry: true, serial };

  test('a robot publishes its facts, and when its charge will end', async () => {
    await withSwarm(options, async (swarm) => {
      const operator = new Operator(swarm);
      const state = () => operator.json(topicOf('r1', 'state')).at(-1)!;
      await swarm.startAll();
      await swarm.nextCharge();
      await swarm.run(MINUTE_MS);
      const endMs = swarm.nowMs + 1000 * Number(state().chargeSecondsLeft);
      await swarm.line({ from: 'r1', phase: 'leaving' });
      expect(Math.abs(swarm.nowMs - endMs)).toBeLessThan(20_000);
      await swarm.run(2 * MINUTE_MS);
      expect(state()).toMatchObject({ batteryFacts: { gauge: 'fuel' } });
      expect(state()).not.toHaveProperty('chargeSecondsLeft');
    });
  });

  test('relearn clears the memory and the file, and keeps the level', async () => {
    await withSwarm(options, async (swarm) => {
      const operator = new Operator(swarm);
      const hasLearned = () => 'chargeSeconds' in swarm.status('r1');
      await swarm.startAll();
      await swarm.until('r1 has learned', hasLearned);
      await swarm.run(MINUTE_MS);
      expect(await operator.command('r1', 'relearn')).toMatchObject({ status: 'ok' });
      expect(hasLearned()).toBe(false);
      expect(swarm.status('r1').battery).toBeGreaterThan(50);
      await swarm.run(1000);
      swarm.crash('r1');
      await swarm.start('r1');
      expect(hasLearned()).toBe(false);
      await swarm.until('r1 has learned again', hasLearned);
    });
  });
});

test('relearn on a pad does not end the charge', async () => {
  await withSwarm({ batteries: [36], speed: 10, telemetry: true }, async (swarm) => {
    await swarm.startAll();
    await swarm.nextCharge();
    await swarm.run(MINUTE_MS);
    await new Operator(swarm).command('r1', 'relearn');
    await swarm.line({ from: 'r1', phase: 'leaving' }, 0);
    expect(swarm.status('r1').battery).toBeGreaterThan(85);
  });
});

test('a robot on a cable stands still after relearn, and after the next restart', async () => {
  const program = Object.assign(new ScriptedProgram(), { pointMs: MINUTE_MS });
  const bodies = { r1: program.makeBody };
  const expectedAlarms = ['charging-off-dock', 'program-unavailable'] as const;
  await withSwarm({ batteries: [50], telemetry: true, bodies, expectedAlarms }, async (swarm) => {
    const moves = () => program.orders.filter((order) => order.do !== 'stop');
    await swarm.startAll();
    for (const charging of [false, true]) {
      program.extraFields = { charging, roostDockSensor: true };
      await swarm.run(20_000);
    }
    program.orders = [];
    await new Operator(swarm).command('r1', 'relearn');
    await swarm.run(MINUTE_MS);
    expect(moves()).toEqual([]);
    swarm.crash('r1');
    await swarm.start('r1');
    await swarm.run(MINUTE_MS);
    expect(moves()).toEqual([]);
  });
});
