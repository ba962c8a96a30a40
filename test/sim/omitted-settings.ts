/** Removes random optional settings from a file of `roost init`, and runs fault storms on the rest. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { isMapping, loadZones } from '../../firmware/config/index.ts';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { ConfigError } from '../../firmware/settings/config-error.ts';
import { parseScenario } from '../../sim/file/read.ts';
import type { FaultName, Scenario } from '../../sim/index.ts';
import { run } from '../../sim/run/run.ts';
import { RandomStream } from '../../sim/world/random-stream.ts';
import { planOf } from '../../tools/sim/plan.ts';
import { roostHere } from '../bin/roost-here.ts';

const MINUTE_MS = 60_000;
/** Short batteries, so that the robots compete for the pads in a short run. */
const DUTY = { for: 20 * MINUTE_MS, work: 12 * MINUTE_MS, charge: 2 * MINUTE_MS, drive: 10_000 };
/** The probabilities with which a seed removes each setting. */
const SHARES = [0.3, 0.6, 1] as const;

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
function scenarioOf(config: string, seed: number, faults: readonly FaultName[]): Scenario {
  const { scenario } = planOf(null, { config, seed, faults, ...DUTY }, () => {});
  return { ...scenario, padSensors: false };
}

/** A storm's faults rarely outlast a docked lease, so here r1 stays off during its turn. */
function withLastingDeath(scenario: Scenario): Scenario {
  const { robots, seed } = scenario;
  const seconds = 65 + new RandomStream(seed, 'death').below(25);
  const script = [
    { at: '0s', 'ignore-alarms': 'all' },
    { at: '0s', 'set-batteries': 'all', to: 75 },
    { at: '60s', 'charge-robot': 'r1' },
    { at: `${seconds}s`, 'switch-off': 'r1', for: '1h' },
  ];
  const scripted = parseScenario(JSON.stringify({ robots, for: '2h', script }), 'death.yaml');
  return { ...scenario, script: scripted.script };
}

export async function expectSafeWithOmissions(
  scratch: string,
  options: string,
  seed: number,
): Promise<void> {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  // The default name is that of the folder, and would make the ranks random.
  const args = ['init', '--swarm', 'orchard', ...options.split(' ')];
  const { code, stderr } = await roostHere(args, { cwd });
  expect(code, stderr).toBe(0);
  const file = join(cwd, 'swarm.yaml');
  const text = omitSettings(file, seed);

  const death = run(withLastingDeath(scenarioOf(file, seed, [])), { crypto: nodeCrypto });
  expect([death.failure, death.outcomes.sentToOccupiedPad], text).toEqual([null, 0]);
  expect(death.entries, text).toBeGreaterThan(0);
  // S10 fails this run unless Roost could not have known of the robot (sim/world/exceptions.ts).
  const storm = run(scenarioOf(file, seed, ['everything']), { crypto: nodeCrypto });
  expect(storm.failure, text).toBeNull();
}
