/** Weeks of six robots on two pads, which should be full at 07:00, and how they are judged. */
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { withLevels } from '../../../sim/plan/week.ts';
import { runObserved } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';
import { calmWeekOf } from './weeks.ts';

export const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The runs start at noon. */
const FIRST_DEADLINE_MS = 19 * HOUR_MS;
/** Dockings are counted in this time before each deadline. */
const NIGHT_MS = 6 * HOUR_MS;

export const WAYS = {
  none: [],
  deadline: [{ by: '07:00', chargeTo: 100 }],
  window: [{ from: '04:00', to: '07:00', topUpBelow: 95, chargeTo: 100 }],
  park: [{ from: '04:00', to: '07:00', park: true, chargeTo: 100 }],
};

/** The default robots of `roost plan`, with the levels of `roost init` and a tapering charger. */
export function deadlineWeekOf(way: keyof typeof WAYS, seed: number, days = 7): Scenario {
  const times = { batteryMs: 8 * HOUR_MS, chargeMs: 1.5 * HOUR_MS, wayMs: 60_000 };
  const week = calmWeekOf(
    { ...times, ...RECOMMENDED_CHARGING },
    { seed, robots: 6, pads: 2, days },
  );
  return {
    ...withLevels(week, RECOMMENDED_CHARGING),
    battery: { chemistry: 'li-ion' },
    startMinute: 12 * 60,
    schedule: WAYS[way],
  };
}

/** Judges by the true batteries. */
export function judgeWeek(week: Scenario) {
  const levels: number[] = [];
  const results: { status: string; cause?: string; percent: number; warnedMs: number | null }[] =
    [];
  const dockings = { all: 0, atNight: 0 };
  const lateAtMs = new Map<string, number>();
  const { observer, failure } = runObserved(nodeCrypto, week, (swarm) => {
    const bodies = () => swarm.robots.map((host) => robotBodyOf(host)!);
    for (let atMs = FIRST_DEADLINE_MS; atMs < week.forMs; atMs += DAY_MS)
      swarm.schedule.at(atMs, () => levels.push(...bodies().map((body) => body.batteryPercent!)));
    return {
      swarm,
      bodies,
      onDock() {
        dockings.all += 1;
        const untilMs = (FIRST_DEADLINE_MS - swarm.schedule.nowMs + 7 * DAY_MS) % DAY_MS;
        if (untilMs < NIGHT_MS) dockings.atNight += 1;
      },
      onEvent(host, event) {
        if (event.event !== 'charge') return;
        const key = `${host.name} ${event.transaction}`;
        const { nowMs } = swarm.schedule;
        if (event.status === 'late') return void lateAtMs.getOrInsert(key, nowMs);
        const warnedMs = lateAtMs.has(key) ? nowMs - lateAtMs.get(key)! : null;
        results.push({ ...event, percent: robotBodyOf(host)!.batteryPercent!, warnedMs });
      },
    };
  });
  const workedMs = observer.bodies().reduce((total, body) => total + body.workedMs, 0);
  const { ranEmpty } = observer.swarm.outcomes.total;
  return {
    failure,
    ranEmpty,
    levels,
    results,
    dockings,
    workShare: workedMs / week.robots / week.forMs,
  };
}
