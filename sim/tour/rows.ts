/** A comparison's results per algorithm: the data of `roost compare --json` and of the report. */
import type { Medium } from './names.ts';

/** The faults that are injected, one at a time, while a robot is on the pad. */
export const INJECTED_FAULTS = {
  loss: '10 % of all frames are lost',
  delay: 'frames are delayed and reordered',
  freeze: 'the robot on the pad freezes temporarily, then resumes without noticing the pause',
  partition: 'the robot on the pad and some other members are temporarily cut off from the rest',
  crash: 'the robot on the pad crashes permanently, and a person removes it',
  restart: 'the robot on the pad crashes and restarts, losing its in-memory state',
  'coordinator-crash':
    "the coordinator (the central queue, Roost's leader, or otherwise a waiting robot) crashes permanently",
  'coordinator-restart': 'the coordinator crashes and restarts, losing its in-memory state',
} as const;

export type InjectedFault = keyof typeof INJECTED_FAULTS;

export interface Verdict {
  /** Whether two robots were never on the pad at once. */
  readonly safe: boolean;
  /** Whether every live robot that requested the pad got it within the observed time. */
  readonly live: boolean;
  /** The median time from the fault to another robot's entry; null if there was none. */
  readonly recoveryMs: number | null;
}

export interface Outcome<Fault extends string = InjectedFault> extends Verdict {
  readonly strike: Fault;
}

export interface Theory {
  readonly formula: string;
  /** The formula's value for this size. Null if there is no bound. */
  readonly frames: number | null;
}

/** What one algorithm was measured with. */
export interface ComparedRow {
  readonly algorithm: string;
  readonly robots: number;
  readonly medium: Medium;
  readonly profile: string;
  /** The paper's cost: of an entry without retries, or of the worst election. */
  readonly theory: Theory;
  readonly outcomes: readonly Outcome<string>[];
  /** The group size under faults and churn. A weakness shows at any size. */
  readonly struckRobots: number;
}

/** Null means that a value could not be measured, because no robot entered the pad. */
export interface ExclusionRow extends ComparedRow {
  /** Under full load, excluding heartbeats, renewals and elections. */
  readonly framesPerEntry: number | null;
  readonly bytesPerEntry: number | null;
  /** Without contention. */
  readonly aloneFramesPerEntry: number | null;
  /** The time from request to entry, without contention. */
  readonly clientDelayMs: number | null;
  /** The time from one robot's exit to the next one's entry, under full load. */
  readonly syncDelayMs: number | null;
  readonly waitP50Ms: number | null;
  readonly waitP99Ms: number | null;
  readonly waitMaxMs: number | null;
  /** Jain's index of entries: 1 if all entered equally often, 1 / robots if only one did. */
  readonly fairness: number | null;
  readonly entriesPerMinute: number | null;
  /** Channel utilization under full load, 0 to 1; null if there is no shared channel. */
  readonly channelShare: number | null;
  /** While no robot wants the pad. */
  readonly idleFramesPerMinute: number;
  readonly outcomes: readonly Outcome[];
  /** Results while members keep crashing and restarting; null if not tried. */
  readonly churn: Churn | null;
}

export interface Churn {
  readonly safe: boolean;
  readonly entriesPerMinute: number;
  /** The median time until entries stopped; null if they continued to the end. */
  readonly lastedMs: number | null;
}

/** The names of the faults whose verdict satisfies `ended`. */
export function faultsWhere<Name extends string>(
  { outcomes }: { readonly outcomes: readonly Outcome<Name>[] },
  ended: (verdict: Verdict) => boolean,
): Name[] {
  return outcomes.filter(ended).map(({ strike }) => strike);
}

/** The faults that are injected into elections. */
export const ELECTION_FAULTS = {
  loss: 'the leader crashes while 10 % of all frames are being lost',
  'winner-crash': 'the leader crashes, and its successor crashes just before winning the election',
  restart: 'the leader crashes and restarts immediately, losing its in-memory state',
  'power-cut': 'all members crash at the same time and restart, losing their in-memory state',
  freeze: 'the leader freezes until the others suspect it, then resumes without noticing the pause',
  partition:
    'the leader is cut off in a minority partition until both sides time out, then the partition heals',
  split: 'the leader crashes, and the remaining members are temporarily split into two halves',
} as const;

export type ElectionFault = keyof typeof ELECTION_FAULTS;

/**
 * - safe: two leaders with followers never shared an epoch, or never coexisted if epochs are not
 *   numbered.
 * - live: in the end all live robots followed one leader.
 * - recoveryMs: the time until then, from the crash or from the end of a temporary fault.
 */
export type ElectionOutcome = Outcome<ElectionFault>;

export interface ElectionRow extends ComparedRow {
  /**
   * The median from the leader's crash until all live robots agree. Null if any election failed.
   */
  readonly framesPerElection: number | null;
  readonly worstFrames: number | null;
  /** Includes the time to detect the crash. */
  readonly electionMs: number | null;
  readonly worstMs: number | null;
  readonly outcomes: readonly ElectionOutcome[];
}
