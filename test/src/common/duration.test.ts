import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { parseCommand } from '../../../sim/emulators/ether/commands.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { scenarioSchemaJson } from '../../../sim/file/schema.ts';
import { durationAmbiguity, parseDuration, parseTime } from '../../../src/common/duration.ts';
import { parseBench } from '../../../tools/bench/parse.ts';
import { duration } from '../../../tools/cli/arguments.ts';

const HOUR = 3_600_000;

test.each([
  ['1h30m', 1.5 * HOUR],
  ['1h 30min', 1.5 * HOUR],
  ['1H30M', 1.5 * HOUR],
  ['1,5h', 1.5 * HOUR],
  ['8 hours', 8 * HOUR],
  ['8 Hrs', 8 * HOUR],
  ['2 days', 48 * HOUR],
  ['90 seconds', 90_000],
  ['5MIN', 300_000],
  ['1m500ms', 60_500],
  ['1.500ms', 1.5],
  ['0,500s', 500],
  ['-1h30m', -1.5 * HOUR],
])('%s is %d ms', (text, ms) => {
  expect(parseTime(text)).toBe(ms);
});

test.each(['1h30', '30m1h', '1m 1m', '1:30', '2 months', '1,000,000ms', '1h -5m', '1 5s', '-'])(
  '%s is refused',
  (text) => {
    expect([parseTime(text), durationAmbiguity(text)]).toEqual([null, null]);
  },
);

test.each(['1,500ms', '1h 12,250s', '5M'])('%s is refused as ambiguous', (text) => {
  expect(parseTime(text)).toBeNull();
  const reason = durationAmbiguity(text)!;
  expect(reason).toMatchSnapshot();
  expect(() => duration('8h')(text)).toThrow(reason);
  expect(() => parseScenario(`for: "${text}"`, 's.yaml')).toThrow(reason);
  expect(() => parseScenario(`stalls: { for: "1s..${text}" }`, 's.yaml')).toThrow(reason);
  expect(parseCommand(`jam ${text}`, [])).toEqual({ do: 'none', wrong: reason });
  expect(parseBench(`relay close ${text}`, 'pad')).toEqual({ do: 'none', wrong: reason });
});

test('a number with one short unit is exactly their product, as in every release', async () => {
  const units = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: HOUR, d: 24 * HOUR };
  const numbers = fc.stringMatching(/^\d{1,20}(\.\d{1,20})?$/);
  await fc.assert(
    fc.property(numbers, fc.constantFrom(...Object.entries(units)), (number, [unit, ms]) => {
      expect(parseTime(`${number}${unit}`)).toBe(Number(number) * ms);
    }),
  );
});

const UNITS = [
  [24 * HOUR, ['d', 'day', 'days']],
  [HOUR, ['h', 'hr', 'hrs', 'hour', 'hours']],
  [60_000, ['min', 'mins', 'minute', 'minutes']],
  [1000, ['s', 'sec', 'secs', 'second', 'seconds']],
  [1, ['ms', 'msec', 'millisecond', 'milliseconds']],
] as const;
const space = fc.constantFrom('', ' ');
const part = ([unitMs, names]: (typeof UNITS)[number]) =>
  fc
    .tuple(
      fc.nat(999),
      fc.constantFrom('', '.5', ',5'),
      space,
      fc.mixedCase(fc.constantFrom<string>(...names)),
      space,
    )
    .map((parts) => ({ text: parts.join(''), ms: (parts[0] + (parts[1] ? 0.5 : 0)) * unitMs }));
const durations = fc
  .subarray([...UNITS], { minLength: 1 })
  .chain((units) => fc.tuple(...units.map(part)))
  .map((parts) => ({
    text: parts.map(({ text }) => text).join(''),
    ms: parts.reduce((sum, { ms }) => sum + ms, 0),
  }));

test('parts add up, however they are spelled', async () => {
  await fc.assert(
    fc.property(durations, ({ text, ms }) => {
      expect(parseTime(text)).toBe(ms);
    }),
  );
});

test('the published schema accepts exactly what the parser reads', async () => {
  const editor = z.fromJSONSchema(JSON.parse(scenarioSchemaJson()));
  const pieces = [...'0015.,- dhmMs', '00', '500', 'ms', 'min', 'hours', '..', '1s', '0s'];
  const noise = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((all) => all.join(''));
  const texts = fc.oneof(
    noise,
    noise,
    noise,
    durations.map(({ text }) => text),
  );
  const accepts = (file: object) => editor.safeParse(file).success;
  await fc.assert(
    fc.property(texts, texts, (text, other) => {
      expect(accepts({ for: text })).toBe(parseDuration(text) !== null);
      const isMoment = parseTime(text) !== null && !text.includes('-');
      expect(accepts({ script: [{ at: text, crash: 'r1' }] })).toBe(isMoment);
      const range = `${text}..${other}`;
      const bounds = range.split('..').map(parseDuration);
      const isRange = bounds.length === 2 && !bounds.includes(null);
      expect(accepts({ stalls: { for: range } })).toBe(isRange);
    }),
    { numRuns: 1000 },
  );
});

test.each(['2s', '2 seconds', '1s 1000ms', '2,0 S'])('%s means the same everywhere', (text) => {
  expect([
    { forMs: duration('8h')(text) },
    parseScenario(`for: ${text}`, 's.yaml'),
    parseCommand(`jam ${text}`, []),
    parseBench(`relay close ${text}`, 'pad'),
    parseBench(`motor both forward 60 ${text}`, 'robot'),
  ]).toMatchObject(Array(5).fill({ forMs: 2000 }));
});

test("an option's error shows that option's examples", () => {
  expect(() => duration('8h')('8')).toThrowErrorMatchingInlineSnapshot(
    `[InvalidArgumentError: Use a duration with a unit, for example 8h.]`,
  );
  expect(() => duration('8h')('0h')).toThrowErrorMatchingInlineSnapshot(
    `[InvalidArgumentError: Use a duration greater than 0, for example 8h.]`,
  );
});
