/** The fault `everything`: each seed draws its own mix of faults, and its own hardware. */

import { ALL_FAULTS, FAULT_NAMES, FAULTS, type FaultName } from '../faults/faults.ts';
import { RandomStream } from '../world/random-stream.ts';
import { neededRobots } from './defaults.ts';
import type { Scenario } from './scenario.ts';

/** The probability of each fault. With few or none, the slow consequences of what people do can show. */
const SHARES = [0, 0, 0.05, 0.1, 0.25, 0.6] as const;
/** Half of the seeds have the hardware of docs/start/first-charge.md. */
export const FIRST_CHARGE = {
  padSensors: false,
  padRelays: false,
  minimalPrograms: true,
} as const;

/** `batteries` gives few robots a voltage gauge, so this share of the seeds gives one to all. */
const VOLTAGE_SHARE = 0.15;

/** Replaces the fault `everything` with the mix for this seed. Given faults and settings stay. */
export function withDrawnFaults(scenario: Scenario, seed = scenario.seed): Scenario {
  if (!scenario.faults.includes('everything')) return scenario;
  const random = new RandomStream(seed, 'everything');
  const share = random.pick(SHARES);
  const isVaried = random.happens(0.5);
  const hardware = Object.entries(FIRST_CHARGE).map(([key, usual]) => [
    key,
    isVaried ? random.happens(0.5) : usual,
  ]);
  const hasBatteries = [scenario, ...Object.values(scenario.fleet ?? {})].some(
    (one) => one.battery,
  );
  const readsVoltage =
    !hasBatteries && new RandomStream(seed, 'voltage gauges').happens(VOLTAGE_SHARE);
  // Each fault has a separate stream, so that a new one leaves the other draws unchanged.
  const isDrawn = (name: FaultName): boolean =>
    (name === 'batteries' && readsVoltage) ||
    (fits(scenario, name) &&
      new RandomStream(seed, `draw ${name}`).happens(probabilityOf(name, share)));
  const faults = FAULT_NAMES.filter(
    (name) => name !== 'everything' && (scenario.faults.includes(name) || isDrawn(name)),
  );
  const drawn: Scenario = {
    ...Object.fromEntries(hardware),
    ...scenario,
    ...(readsVoltage && { battery: { gauge: 'voltage' } }),
    faults,
  };
  const { late, visitors } = scenario;
  return scenario.roster || late + visitors > 0 ? drawn : { ...drawn, ...neededRobots(drawn) };
}

/** The faults of `all` are one large group, whereas each other name is a whole group. */
function probabilityOf(name: FaultName, share: number): number {
  if (name === 'people') return 1;
  if (name === 'hub-outage') return 0.8;
  if (name === 'bodies' || name === 'repairs' || name === 'guard-changes') return 0.4;
  return share === 0 || ALL_FAULTS.includes(name) ? share : Math.max(share, 0.2);
}

function fits({ anonymous, guard }: Scenario, name: FaultName): boolean {
  const { breaksClocks, needs, isForHub } = FAULTS[name];
  return !breaksClocks && !(needs && anonymous) && !(isForHub && guard !== 'hub');
}
