/** Any client of the broker can publish where a plug answers. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shelly } from '../../../hardware/plug/shelly.ts';
import { tasmota } from '../../../hardware/plug/tasmota.ts';
import { SEED } from '../../support/seed.ts';

const TYPES: Record<string, string[]> = {
  on: ['boolean'],
  watts: ['number', 'null'],
  timerMs: ['number', 'null'],
  isSetUp: ['boolean'],
  fault: ['string', 'null'],
  tripped: ['string'],
};

const leaf = fc.oneof(
  fc.jsonValue({ maxDepth: 1 }),
  fc.constantFrom(null, 0, -109, 'OFF', ['overtemp'], { toString: 1 }, [{ toString: 1 }]),
);
const some = (fields: Record<string, fc.Arbitrary<unknown>>) =>
  fc.oneof(leaf, fc.record(fields, { requiredKeys: [] }));
const status = some({ output: leaf, apower: leaf, timer_duration: leaf, errors: leaf });
const shellyAnswer = some({
  id: fc.constantFrom('status', 'set-up', 'on', 7),
  method: fc.constantFrom('NotifyStatus', 'NotifyEvent'),
  params: some({ 'switch:0': status }),
  result: status,
  error: some({ code: leaf, message: leaf }),
});
const tasmotaAnswer = some({
  StatusSNS: some({ ENERGY: some({ Power: leaf }) }),
  StatusSTS: some({ POWER: leaf }),
  PulseTime1: some({ Set: leaf }),
  PowerOnState: leaf,
  POWER1: leaf,
});

test.each([
  ['shelly', shelly, shellyAnswer],
  ['tasmota', tasmota, tasmotaAnswer],
] as const)(
  'malformed replies of a %s plug yield only well-typed data',
  async (_, dialect, answer) => {
    const texts = fc.array(
      fc.oneof(
        fc.string(),
        answer.map((value) => JSON.stringify(value)),
      ),
    );
    await fc.assert(
      fc.property(texts, (sequence) => {
        const { hear } = dialect('plug-barn', 1);
        for (const [key, value] of sequence.flatMap((text) => Object.entries(hear(text) ?? {})))
          expect(TYPES[key]).toContain(value === null ? 'null' : typeof value);
      }),
      { seed: SEED, numRuns: 500 },
    );
  },
);
