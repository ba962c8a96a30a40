/** Plans the visit for one deadline: its goal, its latest start, and whether it can end in time. */
import type { Deadline } from '../../protocol/index.ts';
import type { Estimator } from '../battery/estimator.ts';
import { midpointOf, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { marginOf, type Situation } from '../decisions/situation.ts';
import type { Claim } from '../queue/claims.ts';
import { works } from '../queue/outlook.ts';
import { latestStarts, shortestWaitMs } from './slots.ts';

export type Planning = Situation & { readonly battery: Estimator };

interface Task {
  readonly to: number;
  readonly untilMs: number;
  readonly stage: Deadline['stage'];
  /** The robot has made its visit, or can do without one. */
  readonly rests: boolean;
}

interface Swarm {
  readonly others: readonly Claim[];
  /** The others order this robot by the rank that it has sent. */
  readonly rankMs: number | undefined;
  readonly robots: number;
}

export interface Plan {
  readonly claim: Claim;
  readonly goal: number;
  /** When this robot must request a pad, and when the first of the robots before it must. */
  readonly startMs: number;
  readonly firstStartMs: number;
  /** A robot without this deadline may take a pad at any time. */
  readonly hasRivals: boolean;
  /** The wait and the charge from now on, without margins. */
  readonly waitMs: number;
  readonly chargeMs: number;
}

/** Safety factor on a visit. Its reserve for a swap is two drives. */
const MARGIN = 1.04;
/** Until a rate is learned, the plan errs on the early side. */
export const UNLEARNED = { chargePointMs: 120_000, workPointMs: 60_000 } as const;
const LAST_WARNING_SETTLES = 10;
/** Deadlines that the pads cannot meet must not stop the fleet all day. */
const MAX_REST_MS = 6 * 3_600_000;
/** Among similar deadlines, the emptiest battery goes first, so that the others rest less. */
const LEVEL_WEIGHT = 1 / 8;

/** The reading that stands for `to` on this robot's gauge. */
export function readingOf({ battery, targets }: Planning, to: number): number {
  return battery.time.scale({ ...targets, chargeTo: to }).chargeTo;
}

/** A full battery loses a few points after it has made room for the next robot. */
export function requiredOf(situation: Planning, to: number): number {
  return Math.min(readingOf(situation, to), 100 - WORTHWHILE_PERCENT);
}

/** The level after `ms` without work. */
export function afterRest({ battery }: Planning, ms: number): number {
  return (battery.percent ?? 0) - ms / (battery.restMs(1, 0) ?? UNLEARNED.workPointMs);
}

/** The time to lift a low battery to the midpoint, after which its robot gives way to a deadline. */
export function shortVisitMs(situation: Planning): number {
  return visitMs(situation, situation.levels.requestBelow, midpointOf(situation.levels));
}

function visitMs({ battery, pads, trips }: Planning, from: number, to: number): number {
  if (from >= to) return 0;
  const guessMs = (to - from) * UNLEARNED.chargePointMs;
  const times = pads.map(({ pad }) => battery.plannedChargeMs(pad, from, to) ?? guessMs);
  return MARGIN * Math.max(0, ...times) + 2 * (trips.longestMs ?? 0);
}

/** The goal and the length of a visit that begins at `startMs`, if the robot works until then. */
function visitAt(
  situation: Planning,
  task: Task,
  level: number,
  startMs: number,
): [goal: number, ms: number] {
  const { battery, levels, nowMs, isParked } = situation;
  const percent = battery.percent ?? levels.requestBelow;
  const pointMs = (isParked ? battery.restMs(1, 0) : battery.workMs(1, 0)) ?? UNLEARNED.workPointMs;
  const worked = percent - (startMs - nowMs) / pointMs - (battery.gauge.step - 1);
  const from = Math.max(worked, Math.min(percent, levels.requestBelow));
  const restMs = task.untilMs - startMs - visitMs(situation, from, Math.min(level, 100));
  const lost = (battery.percent ?? 0) - afterRest(situation, Math.max(0, restMs));
  // A coarse gauge shows the goal only at its next step.
  const { step } = battery.gauge;
  const goal = Math.min(Math.ceil(Math.round(level + lost) / step) * step, 100);
  return [goal, task.rests || worked >= goal ? 0 : visitMs(situation, from, goal)];
}

/** `guessMs` is the start that the last plan had. */
export function planOf(situation: Planning, task: Task, swarm: Swarm, guessMs: number): Plan {
  const { battery, levels, pads, nowMs } = situation;
  const { to, untilMs, stage } = task;
  const percent = battery.percent ?? 0;
  const lastsMs = battery.workMs(percent, levels.requestBelow) ?? percent * UNLEARNED.workPointMs;
  const rankMs = untilMs + LEVEL_WEIGHT * (nowMs + lastsMs - untilMs);
  const working = pads.filter(works).map(({ pad }) => pad);
  const eachMs = shortVisitMs(situation);
  const allies = 1 + swarm.others.filter((one) => Math.abs(one.untilMs - untilMs) < eachMs).length;
  // Robots that take turns skip the slowest points, during which the first ones would lose as many.
  const level =
    (allies > working.length ? requiredOf : readingOf)(situation, to) + marginOf(battery);
  const [goal, needsMs] = visitAt(situation, task, level, Math.max(nowMs, guessMs));
  const claim = { stage, untilMs, rankMs, needsMs, pads: pads.map(({ pad }) => pad), atMs: nowMs };
  const known = { ...claim, rankMs: swarm.rankMs ?? rankMs };
  const claims = [known, ...swarm.others];
  const starts = latestStarts(claims, working);
  const ownMs = starts.get(known) ?? untilMs;
  const before = [...starts].filter(([other]) => other.untilMs > ownMs).map(([, atMs]) => atMs);
  const earliestMs = untilMs - needsMs - MAX_REST_MS;
  const hasRivals = needsMs > 0 && swarm.robots > Math.max(allies, working.length);
  const queues = pads.map(({ queue }) => queue.filter(({ isDue }) => !isDue).length);
  const leadMs = hasRivals ? eachMs * (1 + Math.min(...queues)) : 0;
  const required = requiredOf(situation, to);
  const times = pads.map(({ pad }) => battery.plannedChargeMs(pad, percent, required) ?? 0);
  // Whatever the rates say, a level that is still missing is announced before the deadline.
  const leastMs = (LAST_WARNING_SETTLES + required - percent) * situation.settleMs;
  return {
    claim,
    goal,
    hasRivals,
    startMs: Math.max(earliestMs, ownMs - leadMs),
    firstStartMs: Math.max(earliestMs, Math.min(ownMs, ...before) - leadMs),
    waitMs: shortestWaitMs(known, claims, working) / MARGIN,
    chargeMs: percent >= required ? 0 : Math.max(leastMs, Math.min(...times)),
  };
}
