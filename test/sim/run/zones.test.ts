/** Zones of one run do not hear each other, and end together. */
import { expect, test } from 'vitest';
import { nodeCrypto as crypto } from '../../../firmware/platform/crypto.ts';
import { Run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';

/** The unit tier runs a fifth of the campaign's duration. */
const STEP_MS = 5000;
const scenario = scenarioWith({
  zones: 3,
  speed: 600,
  forMs: 12 * STEP_MS,
  faults: ['crash', 'loss'],
});

test('a zone runs the same with or without other zones, in one step or several', () => {
  const three = new Run(scenario, { crypto });
  three.advance();
  const alone = new Run({ ...scenario, zones: 1 }, { crypto });
  alone.advance(4 * STEP_MS);
  expect(alone.nowMs).toBe(4 * STEP_MS);
  alone.advance();
  expect(three.zones[0]!.digest.text).toBe(alone.zones[0]!.digest.text);
  expect(new Set(three.zones.map(({ digest }) => digest.text)).size).toBe(3);
  expect(three.result().entries).toBeGreaterThan((6 * STEP_MS) / 1000);
});

test('the first violation in any zone ends the run', () => {
  const breaking = (swarm: Swarm) => {
    const atMs = { z1: 8, z2: 6, z3: 7 }[swarm.options.zone]! * STEP_MS;
    swarm.schedule.after(atMs, () => swarm.fail('S1', swarm.options.zone));
    return [];
  };
  const run = new Run(scenario, { crypto, observe: breaking });
  run.advance();
  expect(run.failure).toEqual({ promise: 'S1', atMs: 6 * STEP_MS, what: 'z2' });
  expect([run.nowMs, run.result().simulatedMs]).toEqual([6 * STEP_MS, 6 * STEP_MS]);
  run.advance();
  expect(run.nowMs).toBe(6 * STEP_MS);
});
