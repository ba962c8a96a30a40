/** Zones of one run do not hear each other, and end together. */
import { expect, test } from 'vitest';
import { nodeCrypto as crypto } from '../../../firmware/platform/crypto.ts';
import { Run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';

const scenario = scenarioWith({ zones: 3, speed: 600, forMs: 60_000, faults: ['crash', 'loss'] });

test('a zone does the same whether there are others or not, in one go or in steps', () => {
  const three = new Run(scenario, { crypto });
  three.advance();
  const alone = new Run({ ...scenario, zones: 1 }, { crypto });
  alone.advance(20_000);
  expect(alone.nowMs).toBe(20_000);
  alone.advance();
  expect(three.zones[0]!.digest.text).toBe(alone.zones[0]!.digest.text);
  expect(new Set(three.zones.map(({ digest }) => digest.text)).size).toBe(3);
  expect(three.result().entries).toBeGreaterThan(3 * 10);
});

test('the first promise that is broken in any zone ends the run', () => {
  const breaking = (swarm: Swarm) => {
    const atMs = { z1: 40_000, z2: 30_000, z3: 35_000 }[swarm.options.zone]!;
    swarm.schedule.after(atMs, () => swarm.fail('S1', swarm.options.zone));
    return [];
  };
  const run = new Run(scenario, { crypto, observe: breaking });
  run.advance();
  expect(run.failure).toEqual({ promise: 'S1', atMs: 30_000, what: 'z2' });
  expect([run.nowMs, run.result().simulatedMs]).toEqual([30_000, 30_000]);
  run.advance();
  expect(run.nowMs).toBe(30_000);
});
