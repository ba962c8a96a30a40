/** A robot decides anew when something is new, and not at each frame: nothing that it decides by may change unnoticed. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { faultsOf } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { Member } from '../../src/protocol/index.ts';
import { sampled } from '../support/campaign.ts';

const base = scenarioWith({
  faults: faultsOf(['all', 'upkeep']),
  pads: 2,
});
const hashOf = (seed: number, forMs: number): string =>
  run(mixScenario({ ...base, forMs }, seed, new Set()), { crypto: nodeCrypto }).traceHash;

/** Wraps each step of every member. A spy would be slow, because it records every call. */
function around(look: (member: Member, step: () => void) => void): void {
  const { step } = Member.prototype;
  onTestFinished(() => {
    Member.prototype.step = step;
  });
  Member.prototype.step = function (this: Member, input, nowMs) {
    let outputs: ReturnType<typeof step> = [];
    look(this, () => {
      outputs = step.call(this, input, nowMs);
    });
    return outputs;
  };
}

/** What robots go by, of all pads. */
const knownBy = ({ pads }: Member): string =>
  JSON.stringify(
    pads.map(({ view }) => {
      const { holder, inside, queue, heard, lastServed } = view as Record<string, unknown>;
      return { holder, inside, queue, heard, lastServed };
    }),
  );

sampled(describe).each([
  [25, 20_000],
  [25, 60_000],
  [29, 60_000],
])('in a run of seed %i for %i ms', (seed, forMs) => {
  test('every change in the view of a pad increments `news`', () => {
    const changes = { noticed: 0, unnoticed: 0 };
    around((member, step) => {
      const [known, { news }] = [knownBy(member), member];
      step();
      if (knownBy(member) !== known) changes[member.news === news ? 'unnoticed' : 'noticed'] += 1;
    });
    hashOf(seed, forMs);
    expect(changes.noticed).toBeGreaterThan(forMs / 300);
    expect(changes.unnoticed).toBe(0);
  });

  test('the trace is unchanged if robots decide again at every step', () => {
    const hash = hashOf(seed, forMs);
    around(({ layers }, step) => {
      layers.context.news += 1;
      step();
    });
    expect(hashOf(seed, forMs)).toBe(hash);
  });
});
