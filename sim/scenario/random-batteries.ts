/** The fault `batteries`: a random but working battery, gauge and charger for each robot. */

import { type Battery, CHARGERS, cellOf, GAUGES } from '../world/battery-kinds.ts';
import type { RobotOverrides } from '../world/fleet.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { Scenario } from './scenario.ts';

const MINUTE_MS = 60_000;

/** Replaces the fault `batteries` with the settings that it stands for. Given settings stay. */
export function withRandomBatteries(scenario: Scenario, seed = scenario.seed): Scenario {
  const { faults, robots, pads } = scenario;
  if (!faults.includes('batteries')) return scenario;
  const ids = Array.from({ length: robots }, (_, index) => `r${index + 1}`);
  const own = ids.map((id) => [id, randomRobot(scenario, id, seed)]);
  const random = new RandomStream(seed, 'pad rates');
  return {
    padRates: Array.from({ length: pads }, () => (6 + random.below(5)) / 10),
    ...scenario,
    faults: faults.filter((fault) => fault !== 'batteries'),
    fleet: Object.fromEntries(own),
  };
}

function randomRobot(scenario: Scenario, id: string, seed: number): RobotOverrides {
  const given = scenario.fleet?.[id] ?? {};
  const random = new RandomStream(seed, `kit ${id}`);
  const drawn = randomBattery(random, !scenario.bodies);
  const known = { ...scenario.battery, ...given.battery };
  // The voltages have a separate stream, so that a seed keeps its other values.
  const voltages = randomVoltages(drawn, known, new RandomStream(seed, `voltages ${id}`));
  const defaults = known.recording ? { charger: drawn.charger } : { ...drawn, ...voltages };
  const battery = { ...defaults, ...known };
  const needPercent = 40 + random.below(51);
  const jobs = { jobMs: 20 * MINUTE_MS, idleMs: 10 * MINUTE_MS, reports: true, needPercent };
  const hasJobs = random.happens(0.5) && !scenario.jobs;
  // The owner of a robot with a cut-off has set `emptyAt`.
  const emptyAt = scenario.charging.emptyAt ?? battery.emptyAt;
  return { ...(hasJobs && { jobs }), ...given, battery, charging: { emptyAt, ...given.charging } };
}

function randomBattery(random: RandomStream, hasRandomPace: boolean): Battery {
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

/** Ranges in volts per cell. `reserve` is the true points left when a formula shows 0 at work. */
// biome-ignore format: one chemistry per line is easier to compare.
const CELLS = {
  'li-ion': { charger: [4.05, 4.2], lift: [0.04, 0.25], sag: [0.03, 0.15], peak: [0.05, 0.35], reserve: [2, 8] },
  lifepo4: { charger: [3.55, 3.65], lift: [0.03, 0.08], sag: [0.015, 0.05], peak: [0.02, 0.08], reserve: [7, 12] },
  'lead-acid': { charger: [2.35, 2.45], lift: [0.05, 0.12], sag: [0.02, 0.05], peak: [0.02, 0.08], reserve: [0, 6] },
  nimh: { charger: [1.5, 1.55], lift: [0.05, 0.1], sag: [0.02, 0.05], peak: [0.02, 0.08], reserve: [4, 10] },
} as const;

/** The traits of a voltage gauge. A formula reaches 0 before the cut-off. */
function randomVoltages(drawn: Battery, known: Battery, random: RandomStream): Battery {
  const drawnChemistry = random.happens(0.25) ? 'nimh' : drawn.chemistry!;
  const { chemistry = drawnChemistry } = known;
  const { emptyAt = 0, gauge } = { ...drawn, ...known };
  if (gauge !== 'voltage' || chemistry === 'ideal') return {};
  const draw = ([low, high]: readonly [number, number]): number =>
    Math.round(1000 * random.between(low, high)) / 1000;
  const ranges = CELLS[chemistry];
  const traits = {
    chemistry,
    chargerVolts: draw(ranges.charger),
    liftVolts: draw(ranges.lift),
    sagVolts: draw(ranges.sag),
    peakVolts: random.happens(1 / 3) ? draw(ranges.peak) : 0,
    settling: draw([0.15, 0.6]),
  };
  if (random.happens(0.25) || (known.emptyVolts ?? known.fullVolts)) return traits;
  const { restingAt, sag } = cellOf({ ...traits, ...known });
  return {
    ...traits,
    emptyVolts: Math.round(restingAt(emptyAt + draw(ranges.reserve)) - sag) / 1000,
    fullVolts: Math.round(restingAt(100) - random.between(0, sag)) / 1000,
  };
}
