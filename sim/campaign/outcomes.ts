/** Charging outcomes of one or more runs, for summaries and for display. */
import { formatCount, plural } from '../../src/common/format.ts';
import { EXCEPTION_NAMES, EXCEPTIONS, type ExceptionCounts } from '../world/exceptions.ts';
import type { Interruption } from '../world/observer.ts';
import { type Outcomes, sumOutcomes } from '../world/outcomes.ts';

export interface OutcomeFigures {
  readonly outcomes: Omit<Outcomes, 'interruptions'>;
  /** The interrupted charges by cause. */
  readonly interruptions: Outcomes['interruptions'];
  /** The runs that these figures cover: summaries of older releases have no outcomes. */
  readonly runsWithOutcomes: number;
  /** Of those, the runs in which no charge was completed. A sum would hide them. */
  readonly runsWithoutCharge: number;
}

export const NO_OUTCOMES: OutcomeFigures = {
  outcomes: {
    dockings: 0,
    chargesCompleted: 0,
    chargesInterrupted: 0,
    ranEmpty: 0,
    avoidablyEmpty: 0,
    falseReady: 0,
    falseAlarms: 0,
    sentToOccupiedPad: 0,
    personNeeded: 0,
    closedPadMs: 0,
    longestClosedPadMs: 0,
  },
  interruptions: {},
  runsWithOutcomes: 0,
  runsWithoutCharge: 0,
};

/** The figures of one run. */
export function outcomeFigures({ interruptions, ...outcomes }: Outcomes): OutcomeFigures {
  const runsWithoutCharge = outcomes.chargesCompleted === 0 ? 1 : 0;
  return { outcomes, interruptions, runsWithOutcomes: 1, runsWithoutCharge };
}

export function mergeOutcomes(one: OutcomeFigures, other: OutcomeFigures): OutcomeFigures {
  const { interruptions, ...outcomes } = sumOutcomes(
    [one, other].map((part) => ({ ...part.outcomes, interruptions: part.interruptions })),
  );
  return {
    outcomes,
    interruptions,
    runsWithOutcomes: one.runsWithOutcomes + other.runsWithOutcomes,
    runsWithoutCharge: one.runsWithoutCharge + other.runsWithoutCharge,
  };
}

const CAUSES: Readonly<Record<Interruption, string>> = {
  'not-renewed': 'the robot left because its lease was not renewed in time',
  'lease-over': 'the lease expired while the robot was on the pad',
  released: 'an operator sent the robot off the pad',
  'no-charge': 'the battery did not charge',
  paused: 'the charge paused',
  slipped: 'the robot lost the current, and docked again',
  'missed-dock': 'the robot missed the contacts',
  'timed-out': 'the robot did not arrive in time',
  'pad-occupied': 'a robot docked out of turn',
  fault: 'the robot could not drive',
  'gauge-lost': 'the battery sensor failed',
  shutdown: 'the robot left to shut down',
  restart: 'the charge could not continue after an update',
  stopped: 'the robot was stopped on the pad',
  'robot-down': 'the robot crashed or lost power on the pad',
  misjudged: 'the robot took its battery for full',
};

/** Descriptions of why charges were interrupted, the most frequent cause first. */
export function describeCauses({
  interruptions,
}: OutcomeFigures): [cause: string, count: number][] {
  return Object.entries(interruptions)
    .sort(([, a], [, b]) => b - a)
    .map(([cause, count]) => [CAUSES[cause as Interruption] ?? cause, count]);
}

/** The outcomes, and how often a named exception excused a guarantee. */
export type JudgedFigures = OutcomeFigures & {
  readonly exceptions?: ExceptionCounts;
  readonly situations?: ExceptionCounts;
};

/** The verdict on runs without a violation. */
export function verdictText(figures: JudgedFigures): string {
  const warning = outcomeWarning(figures);
  const count = describeExceptions(figures).reduce((sum, [, times]) => sum + times, 0);
  if (count === 0)
    return warning === null ? 'all guarantees held' : `${warning}, but no guarantee was violated`;
  const held = `the guarantees held only with ${plural(count, 'exception')}`;
  return warning === null ? held : `${warning}; ${held}`;
}

export function describeExceptions(figures: JudgedFigures): [text: string, count: number][] {
  return EXCEPTION_NAMES.flatMap((name) => {
    const [count, situations] = [figures.exceptions?.[name], figures.situations?.[name]];
    const within = situations ? `, in ${plural(situations, 'situation')}` : '';
    return count ? [[`${EXCEPTIONS[name]} (${name}${within})`, count]] : [];
  });
}

/** Why the runs are a poor result even if no guarantee was violated; null if they are not. */
export function outcomeWarning(figures: OutcomeFigures): string | null {
  const { sentToOccupiedPad: sent = 0 } = figures.outcomes;
  const charging = chargingWarning(figures);
  if (sent === 0) return charging;
  const danger =
    sent === 1
      ? 'a robot was sent to an occupied pad'
      : `robots were sent to an occupied pad ${formatCount(sent)} times`;
  return charging === null ? danger : `${danger}, and ${charging}`;
}

/** The part of `outcomeWarning` that more pads or other levels may cure. */
export function chargingWarning(figures: OutcomeFigures): string | null {
  const { runsWithOutcomes: runs, runsWithoutCharge } = figures;
  const { chargesCompleted, chargesInterrupted, ranEmpty } = figures.outcomes;
  const warnings: string[] = [];
  if (runsWithoutCharge > 0)
    warnings.push(
      `no charge was completed${runs > 1 ? ` in ${formatCount(runsWithoutCharge)} of ${formatCount(runs)} runs` : ''}`,
    );
  else if (chargesInterrupted > chargesCompleted) warnings.push('most charges were interrupted');
  if (ranEmpty === 1) warnings.push('a battery ran empty');
  if (ranEmpty > 1) warnings.push(`batteries ran empty ${formatCount(ranEmpty)} times`);
  return warnings.length === 0 ? null : warnings.join(' and ');
}

/** With a decimal, since radios and policies differ by a point or two. */
export function formatShare(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}
