/** Runs robots with one kind of battery in virtual time, and judges them by the true level. */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { quantile } from '../../sim/report/statistics.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Battery, taperFactor } from '../../sim/world/battery-kinds.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import type { Interruption, Observer } from '../../sim/world/observer.ts';
import type { Swarm } from '../../sim/world/swarm.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { siteOf } from '../sim/plan/sites.ts';

const MINUTE_MS = 60_000;
const REST_SHARE = 0.5;

export type Pack = Battery & { readonly workMs: number; readonly chargeMs: number };

function pack(workMinutes: number, chargeMinutes: number, kind: Battery): Pack {
  const times = { workMs: workMinutes * MINUTE_MS, chargeMs: chargeMinutes * MINUTE_MS };
  return { gauge: 'voltage', rest: REST_SHARE, ...kind, ...times };
}

/** A common formula in hobby programs. */
const LI_ION: Battery = {
  chemistry: 'li-ion',
  emptyVolts: 3.2,
  fullVolts: 4.15,
  chargerVolts: 4.2,
};
/** Its dock ends at 4.05 V a cell. */
const HOBBY = { ...LI_ION, chargerVolts: 4.05, liftVolts: 0.14, sagVolts: 0.11, settling: 0.2 };

/** Synthetic packs with the shapes of recorded ones. */
// biome-ignore format: one pack per line is easier to compare.
export const PACKS = {
  hobby: pack(225, 92, { ...HOBBY, emptyVolts: 3.25, fullVolts: 4 }),
  'hobby, wrong ends': pack(225, 92, HOBBY),
  'hobby, peaks': pack(225, 92, { ...HOBBY, emptyVolts: 3.25, fullVolts: 4, peakVolts: 0.12 }),
  'light load': pack(415, 415, { ...LI_ION, emptyVolts: 3.45, liftVolts: 0.04, sagVolts: 0.04, settling: 0.45 }),
  'heavy load': pack(60, 120, { ...LI_ION, liftVolts: 0.07, sagVolts: 0.13, settling: 0.6 }),
  resistive: pack(240, 120, { ...LI_ION, emptyVolts: 3.3, liftVolts: 0.25, sagVolts: 0.15, settling: 0.16 }),
  pulsed: pack(360, 120, { ...LI_ION, emptyVolts: 3.4, liftVolts: 0.18, sagVolts: 0.03, peakVolts: 0.35, settling: 0.16 }),
  'resting table': pack(240, 120, { chemistry: 'li-ion', chargerVolts: 4.2, liftVolts: 0.12, sagVolts: 0.06, settling: 0.4 }),
  lifepo4: pack(300, 90, { chemistry: 'lifepo4', emptyVolts: 3.1, fullVolts: 3.35, chargerVolts: 3.6, liftVolts: 0.06, sagVolts: 0.04, peakVolts: 0.05, settling: 0.4 }),
  nimh: pack(360, 180, { chemistry: 'nimh', emptyVolts: 1.1, fullVolts: 1.35, chargerVolts: 1.55, liftVolts: 0.1, sagVolts: 0.04, settling: 0.5 }),
  'lead-acid': pack(390, 465, { chemistry: 'lead-acid', emptyVolts: 1.85, fullVolts: 2.13, chargerVolts: 2.4, liftVolts: 0.11, sagVolts: 0.04, settling: 0.55 }),
} satisfies Record<string, Pack>;

/** What differs from one robot that works whenever it may. A cycle is about one visit and its work. */
export const SITUATIONS = {
  steady: () => ({}),
  jobs: ({ workMs }) => ({
    jobs: { jobMs: workMs / 4, idleMs: MINUTE_MS, reports: true, needPercent: 80 },
  }),
  'slow day': (_, cycleMs) => ({
    script: [
      { do: 'slow-charger', pad: 'p1', share: 1 / 3, atMs: 4 * cycleMs, forMs: 6 * cycleMs },
    ],
  }),
  'smaller battery': (_, cycleMs) => swap(0.5, 5 * cycleMs),
  'larger battery': (_, cycleMs) => swap(2, 5 * cycleMs),
  queue: () => ({ robots: 3 }),
} satisfies Record<string, (pack: Pack, cycleMs: number) => Partial<Scenario>>;

export type Situation = keyof typeof SITUATIONS;

function swap(size: number, atMs: number): Partial<Scenario> {
  return { script: [{ do: 'swap-battery', robot: 'r1', size, percent: 100, atMs }] };
}

/** The figures leave out this many visits after the start or the last change. */
const LEARNING_VISITS = 3;
const CYCLES = 14;
/** A visit that adds fewer true points is no charge. */
const MIN_GAIN = 10;

interface Visit {
  readonly fromMs: number;
  readonly toMs: number;
  readonly fromPercent: number;
  readonly toPercent: number;
  /** The robot's total so far. */
  readonly workedMs: number;
  isCharge: boolean;
}

/**
 * Records the visits of the first robot, and what happens to any robot once that one has learned.
 * If it never completes its learning visits, the whole run counts.
 */
class Recorder implements Observer {
  readonly visits: Visit[] = [];
  readonly alarms: string[] = [];
  /** What the robot reported at each docking. */
  readonly statuses: Readonly<Record<string, unknown>>[] = [];
  lowest = 100;
  ranEmpty = 0;
  /** The last visit of the learning period, and the false `ready` commands until then. */
  start: { readonly visit: Visit; readonly falseReady: number } | null = null;
  readonly swarm: Swarm;
  private arrival = { fromMs: 0, fromPercent: 0 };
  private readonly changedAtMs: number;

  constructor(swarm: Swarm, changedAtMs: number) {
    this.swarm = swarm;
    this.changedAtMs = changedAtMs;
  }

  onDock(host: Host): void {
    if (host !== this.swarm.robots[0]) return;
    this.arrival = { fromMs: host.nowMs, fromPercent: robotBodyOf(host)!.batteryPercent! };
    if (this.start) this.statuses.push({ ...host.role?.describe() });
  }

  onUndock(host: Host): void {
    if (host !== this.swarm.robots[0]) return;
    const { batteryPercent, workedMs } = robotBodyOf(host)!;
    const end = { toMs: host.nowMs, toPercent: batteryPercent!, workedMs, isCharge: false };
    this.visits.push({ ...this.arrival, ...end });
    const visit = this.visits.filter(({ fromMs }) => fromMs >= this.changedAtMs)[
      LEARNING_VISITS - 1
    ];
    if (!visit || this.start) return;
    this.start = { visit, falseReady: this.swarm.signals.falseReady };
    this.alarms.length = 0;
    this.lowest = 100;
    this.ranEmpty = 0;
  }

  onChargeEnd(host: Host, cause: Interruption | null): void {
    const visit = this.visits.at(-1);
    if (host === this.swarm.robots[0] && visit?.fromMs === this.arrival.fromMs)
      visit.isCharge = cause === null && visit.toPercent - visit.fromPercent >= MIN_GAIN;
  }

  onReport(host: Host): void {
    this.lowest = Math.min(this.lowest, robotBodyOf(host)!.batteryPercent!);
  }

  onEvent(_: Host, event: TraceEvent): void {
    if (event.event === 'alarm') this.alarms.push(event.code);
  }

  onDown(_: Host, reason: string): void {
    if (reason === 'battery empty') this.ranEmpty += 1;
  }
}

/** The scenario has the levels of `roost init`. `scenarioText` turns it into a file. */
export function trialOf(battery: Pack, situation: Situation, seed = 1) {
  const cycleMs = (battery.workMs + battery.chargeMs * taperFactor(battery, 40, 90)) / 2;
  const parts: Partial<Scenario> = SITUATIONS[situation](battery, cycleMs);
  const [event] = parts.script ?? [];
  const change = { atMs: 0, forMs: 0, size: 1, ...event };
  const changedAtMs = change.atMs + change.forMs!;
  const site = siteOf(
    { seed, robots: 1, pads: 1, guard: 'controller', restShare: REST_SHARE },
    'none',
  );
  const forMs = changedAtMs + CYCLES * cycleMs * Math.max(1, change.size);
  return { scenario: { ...site, battery, forMs, ...parts }, changedAtMs };
}

const median = (values: readonly number[]): number =>
  quantile(
    values.toSorted((a, b) => a - b),
    0.5,
  );

/** The learned time that is furthest from the true one, as a ratio. An unknown time gives 0. */
function worstRatio({ statuses }: Recorder, key: string, trueMs: number): number {
  const ratios = statuses.map((status) => (1000 * Number(status[key] ?? 0)) / trueMs);
  return ratios.sort((a, b) => Math.max(b, 1 / b) - Math.max(a, 1 / a))[0] ?? 0;
}

/** Over whole cycles, unless the cycles have stopped. */
function workPercent({ swarm, start }: Recorder, visits: readonly Visit[]): number {
  const first = start?.visit ?? { toMs: 0, workedMs: 0 };
  const end = { toMs: swarm.schedule.nowMs, workedMs: robotBodyOf(swarm.robots[0]!)!.workedMs };
  const last = visits.at(-1) ?? end;
  const { toMs, workedMs } = end.toMs - last.toMs > (end.toMs - first.toMs) / 3 ? end : last;
  return (100 * (workedMs - first.workedMs)) / (toMs - first.toMs);
}

function measure(battery: Pack, situation: Situation, seed: number) {
  const { scenario, changedAtMs } = trialOf(battery, situation, seed);
  let recorder!: Recorder;
  const observe = (swarm: Swarm): Observer[] => {
    recorder = new Recorder(swarm, changedAtMs);
    return [recorder];
  };
  new Run(scenario, { crypto: nodeCrypto, observe }).advance();
  const { swarm, start, alarms, lowest, ranEmpty } = recorder;
  const visits = recorder.visits.filter(({ toMs }) => start && toMs > start.visit.toMs);
  const { batterySize, fullAt } = robotBodyOf(swarm.robots[0]!)!;
  const { workMs, chargeMs, emptyAt = 0 } = battery;
  const size = (batterySize * (fullAt - emptyAt)) / 100;
  return {
    failure: swarm.failure,
    ranEmpty,
    lowest,
    alarms,
    falseReady: swarm.signals.falseReady - (start?.falseReady ?? 0),
    dockings: visits.length,
    dockingsPerCharge: (visits.length || 1) / visits.filter(({ isCharge }) => isCharge).length,
    fromPercent: median(visits.map((visit) => visit.fromPercent)),
    toPercent: median(visits.map((visit) => visit.toPercent)),
    visitMinutes: median(visits.map((visit) => (visit.toMs - visit.fromMs) / MINUTE_MS)),
    runRatio: worstRatio(recorder, 'runSeconds', size * workMs),
    chargeRatio: worstRatio(
      recorder,
      'chargeSeconds',
      size * chargeMs * taperFactor(battery, emptyAt, 100),
    ),
    // A violated guarantee stops the run, which leaves no share to compare.
    workPercent: swarm.failure ? Number.NaN : workPercent(recorder, visits),
    /** Including those of the learning period. */
    allVisits: recorder.visits,
  };
}

/** The figures after three visits, those of an exact gauge, and the goals that were missed. */
export function tryGauge(battery: Pack, situation: Situation = 'steady', seed = 1) {
  const result = measure(battery, situation, seed);
  const exact = measure({ ...battery, gauge: 'smooth' }, situation, seed);
  const isClose = (ratio: number): boolean => Math.max(ratio, 1 / ratio) <= 1.5;
  // On an overloaded pad, an exact gauge has short visits, alarms and empty batteries too.
  const isShared = situation === 'queue';
  const goals = {
    guarantee: result.failure === null,
    empty: result.ranEmpty <= (isShared ? exact.ranEmpty : 0),
    reserve: result.lowest > 5 || exact.lowest <= 5,
    ready: result.falseReady === 0,
    alarm: result.alarms.every((code) => isShared && exact.alarms.includes(code)),
    dockings: isShared || result.dockingsPerCharge <= 1.1,
    run: isShared || isClose(result.runRatio),
    charge: isShared || isClose(result.chargeRatio),
    work: isShared || result.workPercent >= exact.workPercent - 3,
  };
  const missed = Object.entries(goals).flatMap(([goal, isMet]) => (isMet ? [] : goal));
  return { ...result, exact, missed };
}
