/** The seed decides everything: a run can be done again, from its seed, or from a script of what it did. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { asScript } from '../../sim/campaign/shrink.ts';
import type { ScenarioEvent } from '../../sim/faults/faults.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { parseScenario } from '../../sim/file/read.ts';
import { Recording } from '../../sim/run/recording.ts';
import { type RunResult, run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { scenarioText } from '../../sim/scenario/write.ts';
import { sampled } from '../support/campaign.ts';

const crypto = nodeCrypto;
const base = scenarioWith({ faults: ALL_FAULTS });
const scenarioOf = (seed: number, forMs: number): Scenario =>
  mixScenario({ ...base, forMs }, seed, new Set());

function traced(scenario: Scenario): { lines: string[]; result: RunResult } {
  const lines: string[] = [];
  const result = run(scenario, {
    crypto,
    traceFrames: true,
    observe: (swarm) => [new Recording(swarm, (record) => lines.push(JSON.stringify(record)))],
  });
  return { lines, result };
}

function decided(scenario: Scenario): { decisions: ScenarioEvent[]; result: RunResult } {
  const decisions: ScenarioEvent[] = [];
  const result = run(scenario, { crypto, onDecision: (decision) => decisions.push(decision) });
  return { decisions, result };
}

describe('a run with a given seed', () => {
  sampled(test).each([
    [11, 12_000],
    [11, 60_000],
    [12, 60_000],
  ])('repeats record for record, with or without observers: seed %i, %i ms', (seed, forMs) => {
    const first = traced(scenarioOf(seed, forMs));
    const second = traced(scenarioOf(seed, forMs));
    expect(first.lines.length).toBeGreaterThan(forMs / 20);
    expect(second.lines.join('\n')).toBe(first.lines.join('\n'));
    expect(second.result).toEqual(first.result);
    expect(first.result.traceHash).toMatch(/^[0-9a-f]{16}$/);
    expect(run(scenarioOf(seed, forMs), { crypto }).traceHash).toBe(first.result.traceHash);
    expect(decided(scenarioOf(seed, forMs)).result.traceHash).toBe(first.result.traceHash);
  });

  test('differs from the runs of other seeds', () => {
    const hashes = [11, 12, 13].map(
      (seed) => run({ ...base, seed, forMs: 5000 }, { crypto }).traceHash,
    );
    expect(new Set(hashes).size).toBe(3);
  });
});

describe('the script of a run', () => {
  // Whoever lost its disk counts its boots anew: a name may then stand for two frames, and a script can't tell.
  const faults = ALL_FAULTS.filter((fault) => fault !== 'lost-disk' && fault !== 'power-loss');
  const lossless = (seed: number, forMs: number): Scenario => ({
    ...scenarioOf(seed, forMs),
    faults,
  });

  sampled(test).each([
    [12, 12_000, 0],
    [12, 60_000, 20],
    [3, 60_000, 20],
    [14, 60_000, 20],
    [18, 60_000, 20],
  ])('repeats the run, also from a scenario file: seed %i, %i ms', (seed, forMs, minDecisions) => {
    const { decisions, result } = decided(lossless(seed, forMs));
    expect(decisions.length).toBeGreaterThan(minDecisions);
    const text = scenarioText(asScript(lossless(seed, forMs), decisions));
    const { eventCount: _, ...again } = run(parseScenario(text, 'script.yaml', []), { crypto });
    expect(result).toMatchObject(again);
    // Without its script the seed alone does something else.
    const alone = run(asScript(lossless(seed, forMs), []), { crypto });
    expect(alone.traceHash).not.toBe(result.traceHash);
  });
});
