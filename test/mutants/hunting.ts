/** The search behind hunt.ts. It loads the core, so import it only after applying the mutant. */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { asScript, shrink } from '../../sim/campaign/shrink.ts';
import type { ScenarioEvent } from '../../sim/faults/faults.ts';
import { Run } from '../../sim/run/run.ts';
import type { GuaranteeName, Scenario } from '../../sim/scenario/scenario.ts';
import { scenarioText } from '../../sim/scenario/write.ts';
import type { Failure } from '../../sim/world/failure.ts';
import { huntScenario } from './hunt-scenario.ts';
import { minDecisions } from './min-decisions.ts';
import type { Caught, Hunt, Mutant } from './mutant.ts';

const crypto = nodeCrypto;

export function hunt(mutant: Mutant & { readonly hunt: Hunt }, shrinks: boolean): Caught {
  const startedAtMs = performance.now();
  const seeds = Array.from({ length: mutant.hunt.withinSeeds }, (_, index) => index + 1);
  for (const seed of new Set([mutant.knownSeed ?? 1, ...seeds])) {
    const scenario = huntScenario(mutant.hunt, seed);
    const failure = failureOf(scenario, mutant.hunt.maxRequests ?? null);
    if (!failure) continue;
    const huntMs = performance.now() - startedAtMs;
    const { promise, atMs, what } = failure;
    const found = { mutant: mutant.name, seed, promise, atMs, what, huntMs };
    if (promise === 'cost' || !shrinks)
      return { ...found, decisions: 0, length: 0, least: null, tried: 0, shrinkMs: 0, text: null };
    const before = performance.now();
    const shrunk = shrink(scenario, crypto)!;
    const shrinkMs = performance.now() - before;
    return {
      ...found,
      decisions: shrunk.decisions,
      length: shrunk.scenario.script.length,
      least: minDecisions(shrunk.scenario, decisionsOf(scenario), promise, play),
      tried: shrunk.tried,
      shrinkMs,
      text: scenarioText({ ...shrunk.scenario, expect: { promise: promise as GuaranteeName } }),
    };
  }
  const none = {
    seed: null,
    promise: null,
    atMs: 0,
    what: '',
    decisions: 0,
    length: 0,
    least: null,
  };
  const huntMs = performance.now() - startedAtMs;
  return { mutant: mutant.name, ...none, tried: 0, huntMs, shrinkMs: 0, text: null };
}

function failureOf(scenario: Scenario, maxRequests: number | null): Failure | null {
  const made = play(scenario);
  if (made.failure || maxRequests === null) return made.failure;
  const { entries, frames } = made.result();
  const requests = (frames.request ?? 0) / entries;
  if (requests <= maxRequests) return null;
  return {
    promise: 'cost',
    atMs: scenario.forMs,
    what: `${requests.toFixed(1)} REQUEST frames for each entry`,
  };
}

function play(scenario: Scenario): Run {
  const made = new Run(scenario, { crypto });
  made.advance();
  return made;
}

function decisionsOf(scenario: Scenario): readonly ScenarioEvent[] {
  const decisions: ScenarioEvent[] = [];
  new Run(scenario, { crypto, onDecision: (decision) => decisions.push(decision) }).advance();
  return asScript(scenario, decisions).script;
}
