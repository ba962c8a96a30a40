/** The fault `batteries`: a random but working battery, gauge and charger for each robot. */

import { type Battery, CHARGERS, GAUGES } from '../world/battery-kinds.ts';
import { Chance } from '../world/chance.ts';
import type { RobotOverrides } from '../world/fleet.ts';
import type { Scenario } from './scenario.ts';

const MINUTE_MS = 60_000;

/** Replaces the fault `batteries` with the settings that it stands for. Given settings stay. */
export function withRandomBatteries(scenario: Scenario, seed = scenario.seed): Scenario {
  const { faults, robots, pads, fleet } = scenario;
  if (!faults.includes('batteries')) return scenario;
  const ids = Array.from({ length: robots }, (_, index) => `r${index + 1}`);
  const own = ids.map((id) => [
    id,
    randomRobot(scenario, fleet?.[id], new Chance(seed, `kit ${id}`)),
  ]);
  const random = new Chance(seed, 'pad rates');
  return {
    padRates: Array.from({ length: pads }, () => (6 + random.below(5)) / 10),
    ...scenario,
    faults: faults.filter((fault) => fault !== 'batteries'),
    fleet: Object.fromEntries(own),
  };
}

function randomRobot(
  scenario: Scenario,
  given: RobotOverrides = {},
  random: Chance,
): RobotOverrides {
  const drawn = randomBattery(random, !scenario.bodies);
  const known = { ...scenario.battery, ...given.battery };
  const battery = { ...(known.recording ? { charger: drawn.charger } : drawn), ...known };
  const needPercent = 40 + random.below(51);
  const jobs = { jobMs: 20 * MINUTE_MS, idleMs: 10 * MINUTE_MS, reports: true, needPercent };
  const hasJobs = random.happens(0.5) && !scenario.jobs;
  // The owner of a robot with a cut-off has set `emptyAt`.
  const emptyAt = scenario.charging.emptyAt ?? battery.emptyAt;
  return { ...(hasJobs && { jobs }), ...given, battery, charging: { emptyAt, ...given.charging } };
}

function randomBattery(random: Chance, hasRandomPace: boolean): Battery {
  const minutes = (low: number, high: number): number =>
    (low + random.below(high - low + 1)) * MINUTE_MS;
  const pace = {
    workMs: minutes(180, 480),
    chargeMs: minutes(45, 100),
    rest: (1 + random.below(7)) / 10,
  };
  return {
    chemistry: random.pick(['li-ion', 'lifepo4', 'lead-acid'] as const),
    ...(hasRandomPace && pace),
    fullAt: random.happens(0.25) ? 75 + random.below(21) : 100,
    emptyAt: random.happens(0.25) ? 5 + random.below(8) : 0,
    gauge: random.pick(GAUGES),
    step: random.pick([5, 10, 10, 25]),
    sensor: random.happens(0.5),
    charger: random.happens(0.5) ? random.pick(CHARGERS.slice(1)) : 'steady',
  };
}
