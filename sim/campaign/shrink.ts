/**
 * Shrinks a failing run to a scripted scenario with the fewest random decisions that still violate
 * the same guarantee.
 *
 * Decisions have names (../faults/ledger.ts), so any subset of them is a valid run. The shrinker
 * first drops whole groups (all frame faults, all other faults, all but the last few), then applies
 * delta debugging (ddmin.ts).
 */
import type { Crypto } from '../../src/wire/crypto.ts';
import { CALM } from '../air/impairments.ts';
import { isFrameFault, type ScenarioEvent, type TimedEvent } from '../faults/faults.ts';
import { Run, run } from '../run/run.ts';
import { withDrawnFaults } from '../scenario/everything.ts';
import { withRandomBatteries } from '../scenario/random-batteries.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Failure } from '../world/failure.ts';
import { ddmin } from './ddmin.ts';

interface ShrinkResult {
  /** Has no random faults: its script is complete. */
  readonly scenario: Scenario;
  readonly failure: Failure;
  /** Number of decisions in the original run, and of candidate runs. */
  readonly decisions: number;
  readonly tried: number;
}

/** A run with fewer decisions may fail a little later than the first one. */
const LATER_MS = 5000;
const LATER_SHARE = 0.1;
/** After this many candidates the result is small enough, or no longer shrinks quickly. */
const MAX_TRIALS = 200;

/**
 * The smallest scenario found that violates the same guarantee as `scenario`, or null if that
 * violates none. The result depends only on the scenario.
 */
export function shrink(scenario: Scenario, crypto: Crypto): ShrinkResult | null {
  const decisions: ScenarioEvent[] = [];
  const first = run(scenario, { crypto, onDecision: (decision) => decisions.push(decision) });
  if (!first.failure) return null;
  const { promise } = first.failure;
  const script = settled(decisions);
  let tried = 0;
  let failure = first.failure;
  let best: Scenario = scenario;
  const fails = (subset: readonly ScenarioEvent[]): boolean => {
    if (tried >= MAX_TRIALS) return false;
    tried += 1;
    const forMs = Math.min(scenario.forMs, failure.atMs * (1 + LATER_SHARE) + LATER_MS);
    const candidate = scripted(scenario, subset, forMs);
    const made = new Run(candidate, { crypto });
    made.advance();
    if (made.failure?.promise !== promise) return false;
    failure = made.failure;
    best = candidate;
    return true;
  };
  if (!fails(script)) return { scenario, failure, decisions: decisions.length, tried };
  let faults = script.filter((decision): decision is TimedEvent => !isFrameFault(decision));
  let frameFaults = script.filter(isFrameFault);
  if (frameFaults.length > 0 && fails(faults)) frameFaults = [];
  else if (faults.length > 0 && fails(frameFaults)) faults = [];
  faults = lastOf(faults, (subset) => fails([...subset, ...frameFaults]));
  faults = fewest(faults, (subset) => fails([...subset, ...frameFaults]));
  frameFaults = lastOf(frameFaults, (subset) => fails([...faults, ...subset]));
  frameFaults = fewest(frameFaults, (subset) => fails([...faults, ...subset]));
  faults = fewest(faults, (subset) => fails([...subset, ...frameFaults]));
  return { scenario: best, failure, decisions: decisions.length, tried };
}

/** The cause is usually recent. Returns a short failing suffix, or the whole list. */
function lastOf<T>(items: readonly T[], fails: (subset: readonly T[]) => boolean): T[] {
  for (let count = 1; count < items.length; count *= 2) {
    const end = items.slice(-count);
    if (fails(end)) return end;
  }
  return [...items];
}

/** Delta debugging of a list that is known to fail. */
function fewest<T>(items: readonly T[], fails: (subset: readonly T[]) => boolean): T[] {
  return ddmin(items, (subset) => subset.length === items.length || fails(subset));
}

/** The same run as a script of its logged `decisions`, without random faults. */
export function asScript(scenario: Scenario, decisions: readonly ScenarioEvent[]): Scenario {
  return scripted(scenario, settled(decisions), scenario.forMs);
}

/**
 * Removes the weather's probabilities, since the log already has their effect on each frame. Only
 * changes of `lateMs` remain, because the log does not have the delays.
 */
function settled(decisions: readonly ScenarioEvent[]): ScenarioEvent[] {
  let latestMs = 0;
  return decisions.flatMap((decision): ScenarioEvent[] => {
    if (decision.do === 'heal') latestMs = 0;
    if (decision.do !== 'weather') return [decision];
    const { lateMs } = decision.weather;
    if (lateMs === latestMs && decision.forMs === null) return [];
    latestMs = lateMs;
    return [{ ...decision, weather: { ...CALM, lateMs } }];
  });
}

function scripted(scenario: Scenario, script: readonly ScenarioEvent[], forMs: number): Scenario {
  return { ...withRandomBatteries(withDrawnFaults(scenario)), forMs, faults: [], script };
}
