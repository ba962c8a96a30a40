/** Builds the input of the decisions. It is frozen, so a decision that writes to it throws. */
import type { Urgency } from '../../../../src/protocol/index.ts';
import type { ChargeProgress } from '../../../../src/roles/battery/charge-verdict.ts';
import { beginVisit, updateVisit } from '../../../../src/roles/battery/visit.ts';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import type { LastVisit, Situation } from '../../../../src/roles/decisions/situation.ts';
import type { PadOutlook, Waiter } from '../../../../src/roles/queue/outlook.ts';
import { DemandRecord } from '../../../../src/roles/robot/demand.ts';
import { LAN } from '../../protocol/stage.ts';

export const MINUTE_MS = 60_000;
/** The midpoint is 62.5. */
export const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const VISIT_MS = 30 * MINUTE_MS;

type Merged = 'levels' | 'battery' | 'demand' | 'trips';
export type Change = Partial<Omit<Situation, Merged>> & { [K in Merged]?: Partial<Situation[K]> };

function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null) Object.values(value).forEach(deepFreeze);
  return Object.freeze(value);
}

/** A robot at time 0 with one free pad. A point takes a minute to charge or use, and four at rest. */
export function situationAt(percent: number | null, change: Change = {}): Situation {
  const levels = { ...LEVELS, ...change.levels };
  return deepFreeze<Situation>({
    nowMs: 0,
    id: 'r1',
    timing: { ...LAN },
    settleMs: 3000,
    targets: targetsOf(levels, null),
    isCritical: percent !== null && percent <= levels.criticalBelow,
    defect: null,
    report: {},
    isParked: false,
    lastVisit: null,
    idleShare: 0,
    pads: [freePad()],
    outageMs: 0,
    visitMs: VISIT_MS,
    padId: (pad) => `p${pad + 1}`,
    ...change,
    levels,
    demand: { ...new DemandRecord().current, askedAtPercent: percent ?? 0, ...change.demand },
    trips: {
      usualMs: null,
      longestMs: null,
      fromWorkMs: null,
      usualMsTo: () => null,
      ...change.trips,
    },
    battery: {
      percent,
      limit: null,
      gauge: { step: 1, noise: 0 },
      uncertainty: 1,
      isSettling: false,
      needsRest: false,
      followsVoltage: false,
      workMs: (from, to) => (from - to) * MINUTE_MS,
      restMs: (from, to) => (from - to) * 4 * MINUTE_MS,
      chargeMs: (_, from, to) => (to - from) * MINUTE_MS,
      ...change.battery,
    },
  });
}

export function freePad(change: Partial<PadOutlook> = {}): PadOutlook {
  return deepFreeze<PadOutlook>({
    pad: 0,
    atMs: 0,
    occupant: null,
    freeInMs: 0,
    queue: [],
    before: change.queue?.length ?? 0,
    waitMs: 0,
    turnInMs: 0,
    health: 'working',
    backOff: null,
    spareSinceMs: 0,
    ...change,
  });
}

/** The occupant and each of the `waiting` robots need half an hour. */
export function occupiedPad(waiting = 0, change: Partial<PadOutlook> = {}): PadOutlook {
  return freePad({
    occupant: { robot: 1, use: 'charge' },
    freeInMs: VISIT_MS,
    queue: Array.from({ length: waiting }, (_, at) => ({ ...waiter(), robot: 2 + at })),
    waitMs: (1 + waiting) * VISIT_MS,
    turnInMs: (1 + (change.before ?? waiting)) * VISIT_MS,
    spareSinceMs: null,
    ...change,
  });
}

export function waiter(lastsMinutes: number | null = null, urgency: Urgency = 0): Waiter {
  return { robot: 2, urgency, lastsMs: lastsMinutes && lastsMinutes * MINUTE_MS, needsMs: null };
}

/** A full charge, of which the robot has used `usedPercent`. */
export function lastVisitOf(usedPercent: number, metPercent = 0): LastVisit {
  return {
    percent: 90,
    goal: 90,
    isComplete: true,
    usedPercent,
    maxUsedPercent: usedPercent,
    metPercent,
  };
}

/** With a `reading`, the charge is timed, and `percent` is the estimate. */
export type Reading = readonly [
  minute: number,
  percent: number | null,
  charging?: boolean,
  reading?: number | null,
];

/** A visit to a known pad, where the battery usually gains a point a minute. */
export function progressOf(
  readings: readonly Reading[],
  change: Partial<ChargeProgress> = {},
): ChargeProgress {
  const [first, ...others] = readings.map(([minute, batteryPercent, charging = null, reading]) => ({
    atMs: minute * MINUTE_MS,
    report: { batteryPercent, charging, reading },
  }));
  const visit = others.reduce(
    (before, { atMs, report }) => updateVisit(before, atMs, report),
    beginVisit(first!.atMs, first!.report),
  );
  return deepFreeze({
    visit,
    turnSinceMs: visit.sinceMs,
    percent: readings.at(-1)![1],
    lostPercent: (visit.maxPercent ?? 0) - (visit.percent ?? 0),
    uncertainty: 1,
    seenUncertainty: change.uncertainty ?? 1,
    noise: 0,
    pointMs: MINUTE_MS,
    restPointMs: 0,
    isPadKnown: true,
    highest: 0,
    limit: null,
    stop: null,
    ...change,
  });
}
