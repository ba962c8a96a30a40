/** What a comparison says of one algorithm: plain data, as `roost compare --json` prints it and the report draws it. */
import type { Medium } from './baselines/medium.ts';

/** What may go wrong, each on its own, while a robot is on the pad. */
export const STRIKES = {
  loss: 'a tenth of all frames is lost',
  delay: 'frames come late, and overtake each other',
  freeze: 'the robot on the pad stands still for a while, and goes on as if nothing had happened',
  partition: 'that robot and some of the others are cut off for a while',
  crash: 'the robot on the pad crashes, and stays down',
  restart: 'it crashes, and starts again without what it had in memory',
  'coordinator-crash':
    'the pad that keeps the queue, the leader of Roost, or else a robot that waits crashes and stays down',
  'coordinator-restart': 'the same crashes, and starts again without what it had in memory',
} as const;

export type Strike = keyof typeof STRIKES;

export interface Verdict {
  /** Never were two robots on the pad at the same time. */
  readonly safe: boolean;
  /** Everybody who was up and wanted the pad came onto it, within the time that was watched. */
  readonly live: boolean;
  /** From the strike to the next entry of another robot, in the median; null when there was none. */
  readonly recoveryMs: number | null;
}

export interface Outcome extends Verdict {
  readonly strike: Strike;
}

/** Null stands for what could not be measured: nobody came onto the pad. */
export interface ExclusionRow {
  readonly algorithm: string;
  readonly robots: number;
  readonly medium: Medium;
  readonly profile: string;
  /** Everybody wants the pad all the time. Without beats, renewals and elections. */
  readonly framesPerEntry: number | null;
  readonly bytesPerEntry: number | null;
  /** Nobody else wants the pad. */
  readonly aloneFramesPerEntry: number | null;
  /** What the paper says for an entry, in words and for this number of robots; without repeats and acknowledgements. */
  readonly theory: { readonly formula: string; readonly frames: number | null };
  /** From wanting the pad to being on it, when nobody else wants it. */
  readonly clientDelayMs: number | null;
  /** From one robot's exit to the next one's entry, when many want the pad. */
  readonly syncDelayMs: number | null;
  readonly waitP50Ms: number | null;
  readonly waitP99Ms: number | null;
  readonly waitMaxMs: number | null;
  /** Jain's index of entries: 1 when all entered as often as each other, 1 / robots when one did alone. */
  readonly fairness: number | null;
  readonly entriesPerMinute: number | null;
  /** Of the time, how much a frame is on the air while everybody wants the pad, 0 to 1; null where frames do not share a channel. */
  readonly channelShare: number | null;
  /** While nobody wants the pad. */
  readonly idleFramesPerMinute: number;
  readonly outcomes: readonly Outcome[];
  /** While members come and go all the time; null where that was not tried. */
  readonly churn: Churn | null;
  /** Of how many robots `outcomes` and `churn` are: what an algorithm lacks, it lacks at any size. */
  readonly struckRobots: number;
}

export interface Churn {
  readonly safe: boolean;
  readonly entriesPerMinute: number;
  /** After so long nobody came onto the pad any more, in the median; null when it went on to the end. */
  readonly lastedMs: number | null;
}

/** The names of the strikes that ended so. */
export function strikesWhere<Name extends string>(
  { outcomes }: { readonly outcomes: readonly (Verdict & { readonly strike: Name })[] },
  ended: (verdict: Verdict) => boolean,
): Name[] {
  return outcomes.filter(ended).map(({ strike }) => strike);
}

/** What may befall those who elect. */
export const ELECTION_STRIKES = {
  loss: 'the leader crashes, and a tenth of all frames is lost for a while',
  'winner-crash': 'the leader crashes, and so does the next one, just before it has won',
  restart: 'the leader crashes, and starts again at once without what it had in memory',
  'power-cut': 'all crash at once, and start again without what they had in memory',
  freeze:
    'the leader stands still until others have given it up, and goes on as if nothing had happened',
  partition:
    'the leader and almost half of the others are cut off until both sides have done without each other, and come back',
  split: 'the leader crashes, and the others are cut into two halves for a while',
} as const;

export type ElectionStrike = keyof typeof ELECTION_STRIKES;

/**
 * safe: never did two lead who both had followers, in the same epoch, or at the same time where epochs have no number. live: in the end
 * everybody who was up followed one leader. recoveryMs: until then, from the crash or from the end of what passes.
 */
export interface ElectionOutcome extends Verdict {
  readonly strike: ElectionStrike;
}

export interface ElectionRow {
  readonly algorithm: string;
  readonly robots: number;
  readonly medium: Medium;
  readonly profile: string;
  /** From the crash of the leader until all who are up know the same new one, in the median. Null where that did not always come. */
  readonly framesPerElection: number | null;
  readonly worstFrames: number | null;
  /** With the time that it takes to miss the leader. */
  readonly electionMs: number | null;
  readonly worstMs: number | null;
  /** What the papers say of the worst case; without frames where there is no bound. */
  readonly theory: { readonly formula: string; readonly frames: number | null };
  readonly outcomes: readonly ElectionOutcome[];
  /** Of how many robots `outcomes` are. */
  readonly struckRobots: number;
}
