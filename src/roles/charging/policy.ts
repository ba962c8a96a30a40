/**
 * Queueing policies: each one computes the urgency of a robot's request. The queue lets urgent
 * robots overtake, but only a bounded number of times (L2), so mixing policies in a swarm is safe.
 */
import type { Urgency } from '../../protocol/index.ts';

/** The urgency of a robot that is about to run empty. */
export const MAX_URGENCY: Urgency = 3;

/** The inputs of a policy. */
export interface Need {
  /** The urgency from the battery level alone. */
  readonly byLevel: Urgency;
  /** Time until the battery is empty if the robot has to wait; null if unknown. */
  readonly emptyMs: number | null;
  /** Typical time for which one robot occupies a pad; null if unknown. */
  readonly visitMs: number | null;
  /** The fraction of recent time, from 0 to 1, that the robot spent waiting instead of working. */
  readonly idleShare: number;
}

export interface Policy {
  readonly urgencyOf: (need: Need) => Urgency;
  /** Robots announce every increase in urgency, and charge less while the queue is long. */
  readonly looksAhead: boolean;
}

/** Thresholds for urgency 3, 2 and 1: remaining battery time, measured in visits. */
const VISITS_LEFT = [3, 6, 12] as const;

/** Thresholds for urgency 1 and 2: the fraction of time spent idle. */
const IDLE_SHARES = [0.1, 0.2] as const;

/**
 * Prefers the robot that would run empty first. The unit is visits, which are the same for all
 * robots at a pad.
 */
function byTimeLeft({ byLevel, emptyMs, visitMs }: Need): Urgency {
  if (byLevel === MAX_URGENCY || emptyMs === null || visitMs === null) return byLevel;
  const [soon, later, late] = VISITS_LEFT;
  const visits = emptyMs / visitMs;
  if (visits < soon) return MAX_URGENCY;
  if (visits < later) return 2;
  return visits < late ? 1 : 0;
}

/** Prefers the robot that has lost the most working time, unless another is about to run empty. */
function byShare(need: Need): Urgency {
  if (byTimeLeft(need) === MAX_URGENCY) return MAX_URGENCY;
  const [some, much] = IDLE_SHARES;
  if (need.idleShare > much) return 2;
  return need.idleShare > some ? 1 : 0;
}

export const POLICIES = {
  level: { urgencyOf: ({ byLevel }) => byLevel, looksAhead: false },
  fifo: { urgencyOf: () => 0, looksAhead: false },
  urgency: { urgencyOf: byTimeLeft, looksAhead: true },
  fair: { urgencyOf: byShare, looksAhead: true },
} as const satisfies Record<string, Policy>;

export type PolicyName = keyof typeof POLICIES;

export const POLICY_NAMES = Object.keys(POLICIES) as PolicyName[];

export function policyOf({
  policy = 'level',
}: {
  readonly policy?: PolicyName | undefined;
}): Policy {
  return POLICIES[policy];
}

/** Idle and busy time, weighted toward recent visits: the input of the `fair` policy. */
interface Idleness {
  readonly idleMs: number;
  readonly busyMs: number;
}

export const NEVER_IDLE: Idleness = { idleMs: 0, busyMs: 0 };

/** The weight of a visit relative to the one after it. */
const IDLE_DECAY = 1 / 2;

export function addIdleSample(
  { idleMs, busyMs }: Idleness,
  tookMs: number,
  idle: boolean,
): Idleness {
  return idle ? { idleMs: idleMs + tookMs, busyMs } : { idleMs, busyMs: busyMs + tookMs };
}

/** Called at the end of each visit. */
export function decayIdleness({ idleMs, busyMs }: Idleness): Idleness {
  return { idleMs: IDLE_DECAY * idleMs, busyMs: IDLE_DECAY * busyMs };
}

/** From 0 to 1. */
export function idleShareOf({ idleMs, busyMs }: Idleness): number {
  const allMs = idleMs + busyMs;
  return allMs > 0 ? idleMs / allMs : 0;
}
