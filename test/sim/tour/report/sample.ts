/** Rows as a comparison makes them, with round numbers: `robots` frames for an entry of one algorithm, ten times as many of the other. */
import type { ComparisonInput } from '../../../../sim/tour/report/comparison.ts';
import {
  ELECTION_FAULTS,
  type ElectionRow,
  type ExclusionRow,
  INJECTED_FAULTS,
  type InjectedFault,
  type Verdict,
} from '../../../../sim/tour/rows.ts';

const setup = { medium: 'broadcast', profile: 'hall' } as const;

export function outcomes<Name extends string = InjectedFault>(
  parts: Partial<Verdict> = {},
  faults: Readonly<Record<Name, string>> = INJECTED_FAULTS as Readonly<Record<string, string>>,
): (Verdict & { readonly strike: Name })[] {
  return (Object.keys(faults) as Name[]).map((strike) => ({
    strike,
    safe: true,
    live: true,
    recoveryMs: 1500,
    ...parts,
  }));
}

export function exclusionRow(parts: Partial<ExclusionRow> = {}): ExclusionRow {
  const { robots = 5 } = parts;
  return {
    ...setup,
    algorithm: 'quick',
    robots,
    struckRobots: 5,
    outcomes: outcomes(),
    churn: null,
    framesPerEntry: robots,
    bytesPerEntry: 40 * robots,
    aloneFramesPerEntry: 3,
    theory: { formula: 'N', frames: robots },
    idleFramesPerMinute: 0,
    clientDelayMs: 20,
    syncDelayMs: 10,
    waitP50Ms: 30,
    waitP99Ms: 60,
    waitMaxMs: 80,
    fairness: 1,
    entriesPerMinute: 600,
    channelShare: 0.25,
    ...parts,
  };
}

function electionRow(parts: Partial<ElectionRow> = {}): ElectionRow {
  const { robots = 5 } = parts;
  return {
    ...setup,
    algorithm: 'loud',
    robots,
    struckRobots: 5,
    outcomes: outcomes({}, ELECTION_FAULTS),
    framesPerElection: robots ** 2,
    worstFrames: 2 * robots ** 2,
    electionMs: 900,
    worstMs: 2000,
    theory: { formula: 'N²', frames: robots ** 2 },
    ...parts,
  };
}

export function comparison(parts: Partial<ComparisonInput> = {}): ComparisonInput {
  const sizes = [3, 5, 20];
  return {
    title: 'Robots in a hall',
    command: 'roost compare --profile hall',
    advice: 'Take the quick one.',
    text: 'First paragraph.\n\nSecond paragraph.',
    exclusion: [
      ...sizes.map((robots) => exclusionRow({ robots })),
      ...sizes.map((robots) =>
        exclusionRow({ algorithm: 'slow', robots, framesPerEntry: 10 * robots }),
      ),
    ],
    elections: sizes.map((robots) => electionRow({ robots })),
    ...parts,
  };
}
