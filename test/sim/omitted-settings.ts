/** Removes random optional settings from a file of `roost init`, and runs fault storms on the rest. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { planOf } from '../../bin/commands/sim/plan.ts';
import { ConfigError } from '../../firmware/config/config-error.ts';
import { isMapping, loadZones } from '../../firmware/config/index.ts';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import type { FaultName } from '../../sim/index.ts';
import { type RunResult, run } from '../../sim/run/run.ts';
import { RandomStream } from '../../sim/world/random-stream.ts';
import { roostHere } from '../bin/roost-here.ts';

const MINUTE_MS = 60_000;
/** Short batteries, so that the robots compete for the pads in a short run. */
const DUTY = { for: 20 * MINUTE_MS, work: 12 * MINUTE_MS, charge: 2 * MINUTE_MS, drive: 10_000 };
/** The probabilities with which a seed removes each setting. */
const SHARES = [0.3, 0.6, 1] as const;
/** These destroy no record and move no robot, so Roost knows of every robot that is in the way. */
const DEATHS: readonly FaultName[] = ['dead-on-pad', 'crash', 'power-loss', 'freeze', 'partition'];

type Setting = readonly [mapping: Record<string, unknown>, key: string];

/** The settings of a mapping come before the mapping itself. */
function settingsIn(value: unknown): Setting[] {
  if (Array.isArray(value)) return value.flatMap(settingsIn);
  if (!isMapping(value)) return [];
  return Object.keys(value).flatMap((key) => [...settingsIn(value[key]), [value, key] as const]);
}

function loads(file: string, swarm: unknown): boolean {
  writeFileSync(file, stringify(swarm));
  try {
    loadZones(file, { env: {} });
    return true;
  } catch (error) {
    if (error instanceof ConfigError) return false;
    throw error;
  }
}

/** A setting is optional if the file loads without it. Returns the new text. */
function omitSettings(file: string, seed: number): string {
  const swarm: unknown = parse(readFileSync(file, 'utf8'));
  const random = new RandomStream(seed, 'omitted settings');
  const share = random.pick(SHARES);
  for (const [mapping, key] of settingsIn(swarm).filter(() => random.happens(share))) {
    const value = mapping[key];
    delete mapping[key];
    if (!loads(file, swarm)) mapping[key] = value;
  }
  const text = stringify(swarm);
  writeFileSync(file, text);
  return text;
}

/** No pad has a sensor, which would hide a robot that the protocol has forgotten. */
function storm(config: string, seed: number, faults: readonly FaultName[]): RunResult {
  const { scenario } = planOf(null, { config, seed, faults, ...DUTY }, () => {});
  return run({ ...scenario, padSensors: false }, { crypto: nodeCrypto });
}

export async function expectSafeWithOmissions(
  scratch: string,
  options: string,
  seed: number,
): Promise<void> {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  const { code, stderr } = await roostHere(['init', ...options.split(' ')], { cwd });
  expect(code, stderr).toBe(0);
  const file = join(cwd, 'swarm.yaml');
  const text = omitSettings(file, seed);

  const { failure, outcomes, entries } = storm(file, seed, DEATHS);
  expect([failure, outcomes.sentToOccupiedPad], text).toEqual([null, 0]);
  expect(entries, text).toBeGreaterThan(0);
  // Here, S10 fails the run unless Roost could not have known of the robot (sim/world/exceptions.ts).
  expect(storm(file, seed, ['everything']).failure, text).toBeNull();
}
