/** A robot decides anew when something is new, and not at each frame: nothing that it decides by may change unnoticed. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { faultsOf } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { Member } from '../../src/protocol/index.ts';

const base = scenarioWith({ faults: faultsOf(['all', 'upkeep']), pads: 2, forMs: 60_000 });
const hashOf = (seed: number): string =>
  run(mixScenario(base, seed, new Set()), { crypto: nodeCrypto }).traceHash;

/** Goes around each step of every member. */
function around(look: (member: Member, step: () => void) => void): void {
  const { step } = Member.prototype;
  vi.spyOn(Member.prototype, 'step').mockImplementation(function (this: Member, input, nowMs) {
    let outputs: ReturnType<typeof step> = [];
    look(this, () => {
      outputs = step.call(this, input, nowMs);
    });
    return outputs;
  });
}

/** What robots go by, of all pads. */
const knownBy = ({ pads }: Member): string =>
  JSON.stringify(
    pads.map(({ view }) => {
      const { holder, inside, queue, heard, lastServed } = view as Record<string, unknown>;
      return { holder, inside, queue, heard, lastServed };
    }),
  );

afterEach(() => vi.restoreAllMocks());

describe.each([25, 29])('in the run of seed %i', (seed) => {
  test('whatever changes of the pads is news', () => {
    const changes = { noticed: 0, unnoticed: 0 };
    around((member, step) => {
      const [known, { news }] = [knownBy(member), member];
      step();
      if (knownBy(member) !== known) changes[member.news === news ? 'unnoticed' : 'noticed'] += 1;
    });
    hashOf(seed);
    expect(changes.noticed).toBeGreaterThan(200);
    expect(changes.unnoticed).toBe(0);
  });

  test('robots do the same when they think at each frame', () => {
    const hash = hashOf(seed);
    around(({ layers }, step) => {
      layers.context.news += 1;
      step();
    });
    expect(hashOf(seed)).toBe(hash);
  });
});
