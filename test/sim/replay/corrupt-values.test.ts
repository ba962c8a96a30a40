/** No value in a trace makes the replay crash or hang. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TraceError } from '../../../sim/replay/lines.ts';
import { sampled } from '../../support/campaign.ts';
import { replay, traceOf } from './storms.ts';

/** Sets the value at a path, of which each step is taken round the fields that there are. */
function spoil(value: unknown, path: readonly number[], by: unknown): unknown {
  if (typeof value !== 'object' || value === null || path.length === 0) return by;
  const keys = Object.keys(value);
  const key = keys[path[0]! % Math.max(1, keys.length)] ?? 'more';
  const spoilt = spoil((value as Record<string, unknown>)[key], path.slice(1), by);
  if (!Array.isArray(value)) return { ...value, [key]: spoilt };
  return Object.assign([...value], { [Number(key) || 0]: spoilt });
}

sampled(it).each([40, 400])(
  'a corrupt value is rejected, reported as a difference, or harmless (%i runs)',
  async (numRuns) => {
    const trace = traceOf(1, 4000)
      .filter((line) => JSON.parse(line).from === 'r1')
      .slice(0, 200);
    const values = fc.constantFrom(0, -1, 1.5, 1e300, 4294967296, null, true, '', 'r1/1/1', [], {});
    const path = fc.array(fc.nat(20), { minLength: 1, maxLength: 6 });
    let refused = 0;
    await fc.assert(
      fc.property(fc.nat(trace.length - 1), path, values, (index, at, by) => {
        const line = JSON.stringify(spoil(JSON.parse(trace[index]!), at, by));
        try {
          replay(trace.with(index, line));
        } catch (error) {
          if (!(error instanceof TraceError)) throw error;
          refused += 1;
        }
      }),
      { numRuns, examples: [[0, [10, 1, 3], 0]] },
    );
    expect(refused).toBeGreaterThan(numRuns / 8);
  },
);
