/** The level and the deadline of `charge`, in the forms that the manual lists. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chargeOrderOf, chargePayloadOf } from '../../../firmware/telemetry/charge-order.ts';
import { parseCommand } from '../../../firmware/telemetry/command.ts';
import { orderOf, orderText } from '../../../firmware/telemetry/commands.ts';
import { SEED } from '../../support/seed.ts';

const HOUR_MS = 3_600_000;
const at = (time: string, timeZone = 'Europe/Berlin') => ({ wallMs: Date.parse(time), timeZone });
const EVENING = at('2030-01-07T21:00Z');

test.each([
  ['07:00', EVENING, 9],
  [' 7:00 ', EVENING, 9],
  ['23:00', EVENING, 1],
  ['24:00', EVENING, 2],
  ['22:00', EVENING, 24],
  ['07:00', at('2030-01-07T21:00Z', 'Asia/Kolkata'), 4.5],
  ['07:00', at('2030-03-30T21:00Z'), 8],
  ['07:00', at('2030-10-26T20:00Z'), 10],
  ['02:30', at('2030-03-30T21:00Z'), 3.5],
  ['02:30', at('2030-10-26T20:00Z'), 4.5],
  ['2030-01-08T07:00', EVENING, 9],
  ['2030-01-08 07:00', EVENING, 9],
  ['2030-01-08T07:00:00.000Z', EVENING, 10],
  ['2030-01-08T07:00-05:00', EVENING, 15],
  ['1h30m', at('1970-01-01T00:00Z'), 1.5],
])('%s at %j is in %d hours', (until, clock, hours) => {
  expect(chargeOrderOf({ until }, clock)).toEqual({
    transaction: null,
    to: null,
    inMs: hours * HOUR_MS,
  });
});

test.each<readonly [object, string]>([
  [{ until: '2030-01-07T07:00' }, 'has passed; the clock shows 2030-01-07 22:00 in Europe/Berlin'],
  [{ until: '-5min' }, 'has passed'],
  [{ until: '0s' }, 'has passed'],
  [{ until: '2031-01-08T07:00' }, 'more than 7 days away'],
  [{ until: '7am' }, 'such as 07:00'],
  [{ until: '2030-02-31T07:00' }, 'is invalid'],
  [{ until: '' }, 'is invalid'],
  ...['0.8', '1', '101', '', 'full'].map((to) => [{ to }, 'a whole percentage'] as const),
  [{ to: '80', transaction: 'two words' }, 'without spaces'],
  [{ to: '80', transaction: 'x'.repeat(41) }, 'at most 40'],
])('%j is refused', (fields, text) => {
  expect(chargeOrderOf(fields, EVENING)).toContain(text);
});

test('a plain charge needs no usable name, and a signed one is named by its nonce', () => {
  expect(chargeOrderOf({ transaction: 'two words' }, EVENING)).toBeUndefined();
  const transaction = 'sig1.1.5f0a9c2e71d4b836.7c19e04ab2d3.ca6302354b490b4ad8e61917';
  expect(chargeOrderOf({ transaction, to: '80 %' }, EVENING)).toMatchObject({
    transaction: '7c19e04ab2d3',
    to: 80,
  });
});

test.each([
  ['charge', { to: 100, by: '07:00' }, 'state the deadline in until'],
  ['hold', { until: '07:00' }, 'only the charge of a robot'],
  ['charge', { to: 80, pad: 'p1' }, 'only the charge of a robot'],
])('%s with %j is refused', (verb, payload, text) => {
  const parsed = parseCommand(verb, Buffer.from(JSON.stringify(payload)));
  expect(parsed).toHaveProperty('error', expect.stringContaining(text));
});

test('any text is refused, or means the same after a sender and a radio have passed it on', async () => {
  const time = fc.stringMatching(
    /^(\d{1,2}:\d\d|\d{1,3}(h|min|s)|2030-01-0\d[T ]\d\d:\d\d(Z|\+0\d:00)?)$/,
  );
  const fields = fc.record(
    {
      transaction: fc.string({ maxLength: 45 }),
      to: fc.oneof(fc.integer({ min: 0, max: 101 }).map(String), fc.string()),
      until: fc.oneof(time, time, fc.string()),
    },
    { requiredKeys: [] },
  );
  const holds = fc.property(fields, (given) => {
    const charge = chargeOrderOf(given, EVENING);
    if (typeof charge !== 'object') return;
    const payload = chargePayloadOf(given, EVENING) as object;
    expect(chargeOrderOf({ ...given, ...payload }, at('1970-01-01T00:00Z'))).toEqual(charge);
    const text = orderText({ verb: 'charge', pad: null, charge });
    expect(text.length).toBeLessThanOrEqual(64);
    expect(orderOf(text)).toEqual({ verb: 'charge', pad: null, charge });
  });
  await fc.assert(holds, { seed: SEED, numRuns: 500 });
});
