/**
 * Measures the error of `roost plan` against the simulator: several fleets, each simulated three times
 * for a week without faults. It prints one row per fleet; the figures cover all fleets.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { ledgerOf } from '../../sim/plan/compare.ts';
import { type DutyProfile, planOf } from '../../sim/plan/plan.ts';
import { columns } from '../../sim/report/columns.ts';
import { quantile } from '../../sim/report/statistics.ts';
import { formatDuration } from '../../src/common/format.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/levels.ts';
import { calmWeekOf } from '../sim/plan/weeks.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const SEEDS = [1, 2, 3];
const DAYS = 7;
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

const LEVELS = { requestBelow: 35, chargeTo: 90 };
const USUAL = { batteryMs: 8 * HOUR_MS, chargeMs: 90 * MINUTE_MS, wayMs: MINUTE_MS, ...LEVELS };
const FAR = { ...USUAL, wayMs: 10 * MINUTE_MS };
const QUICK = { ...USUAL, batteryMs: 3 * HOUR_MS, chargeMs: 45 * MINUTE_MS };

const TOP_UP = { ...USUAL, ...RECOMMENDED_CHARGING };
const NIGHT = {
  ...TOP_UP,
  schedule: [{ from: '02:00', to: '06:00', topUpBelow: 90, chargeTo: 100 }],
};

const KINDS = new Map<DutyProfile, string>([
  [FAR, ', far away'],
  [QUICK, ', small batteries'],
  [TOP_UP, ', top-ups'],
  [NIGHT, ', top-ups and a schedule'],
]);

const FLEETS: readonly (readonly [robots: number, pads: number, life: DutyProfile])[] = [
  [3, 1, USUAL],
  [5, 1, USUAL],
  [6, 1, USUAL],
  [8, 2, USUAL],
  [10, 2, USUAL],
  [12, 2, USUAL],
  [12, 3, USUAL],
  [20, 4, USUAL],
  [8, 2, FAR],
  [8, 2, QUICK],
  [3, 1, TOP_UP],
  [5, 1, TOP_UP],
  [6, 1, TOP_UP],
  [7, 1, TOP_UP],
  [12, 2, TOP_UP],
  [10, 2, NIGHT],
];

interface Week {
  readonly busyShare: number;
  readonly workShare: number;
  readonly waitMs: number;
  readonly longWaitMs: number;
}

export async function plan(): Promise<Figure[]> {
  const pairs = FLEETS.map(([robots, pads, profile]) => {
    const planned: Week = planOf(robots, pads, profile);
    const simulated = weeks(robots, pads, profile);
    const fleet = fleetName(robots, pads, profile);
    progress(fleet);
    return { fleet, planned, simulated };
  });
  const share = (of: 'busyShare' | 'workShare') =>
    pairs.map(({ planned, simulated }) => 100 * (planned[of] - simulated[of]));
  const minutes = (of: 'waitMs' | 'longWaitMs') =>
    pairs.map(({ planned, simulated }) => (planned[of] - simulated[of]) / MINUTE_MS);
  const head = ['fleet', 'pads busy', 'at work', 'average wait', 'p99 wait'];
  const rows = pairs.map(({ fleet, planned, simulated }) => [
    fleet,
    ...(['busyShare', 'workShare'] as const).map(
      (of) => `${Math.round(100 * planned[of])} / ${Math.round(100 * simulated[of])} %`,
    ),
    ...(['waitMs', 'longWaitMs'] as const).map(
      (of) => `${formatDuration(planned[of])} / ${formatDuration(simulated[of])}`,
    ),
  ]);
  progress(`planned / simulated\n${columns(head, rows)}`);
  return [
    figure('planned minus simulated: pads busy', '% of the time', share('busyShare')),
    figure('planned minus simulated: robots at work', '% of the time', share('workShare')),
    figure('planned minus simulated: average wait', 'min', minutes('waitMs')),
    figure('planned minus simulated: p99 wait', 'min', minutes('longWaitMs')),
  ];
}

function fleetName(robots: number, pads: number, profile: DutyProfile): string {
  const kind = KINDS.get(profile) ?? '';
  return `${robots} robots, ${pads} ${pads === 1 ? 'pad' : 'pads'}${kind}`;
}

function weeks(robots: number, pads: number, profile: DutyProfile): Week {
  const waitsMs: number[] = [];
  let [busyMs, workedMs] = [0, 0];
  for (const seed of SEEDS) {
    const week = calmWeekOf(profile, { seed, robots, pads, days: DAYS });
    const { ledger, failure } = ledgerOf(nodeCrypto, week);
    if (failure) throw new Error(`${failure.promise}: ${failure.what}`);
    waitsMs.push(...ledger.waitsMs);
    busyMs += sum(ledger.busyMs());
    workedMs += sum(ledger.workedMs());
  }
  const weekMs = SEEDS.length * DAYS * 24 * HOUR_MS;
  return {
    busyShare: busyMs / pads / weekMs,
    workShare: workedMs / robots / weekMs,
    waitMs: sum(waitsMs) / waitsMs.length,
    longWaitMs: quantile(waitsMs, 0.99),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
