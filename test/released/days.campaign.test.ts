/** A program gets as much from this checkout as it got from each release that it was written for. */
import { join } from 'node:path';
import semver from 'semver';
import { expect, test } from 'vitest';
import { runDay } from './days/day.ts';
import { type Outcome, regressions } from './days/outcome.ts';
import { PROGRAMS } from './days/programs.ts';
import { RELEASES } from './releases.ts';

const CHECKOUT = join(import.meta.dirname, '../..');

/** These days were worse than with the release before, so they set no standard. */
const FAULTY_IN_0_5_0 = [
  'one low reading',
  'flag guessed from rest',
  'flag from braking',
  'solar panel',
  'strong solar panel with clouds',
  'unreported pause',
  'unreported pause at a low level',
];

function recorded(version: string): Record<string, Outcome> {
  return JSON.parse(RELEASES.find(({ name }) => name === version)!.text('days.json'));
}

test.each(Object.entries(PROGRAMS))('a program is served no worse: %s', async (name, program) => {
  const versions = RELEASES.map(({ reportedVersion }) => reportedVersion)
    .filter((version) => semver.gte(version, program.since))
    .filter((version) => version !== '0.5.0' || !FAULTY_IN_0_5_0.includes(name));
  expect(versions).not.toEqual([]);
  const now = await runDay(CHECKOUT, program);
  const found = versions.flatMap((version) =>
    regressions(now, recorded(version)[name]!).map((text) => `${text} with ${version}`),
  );
  expect(found).toEqual([]);
});

test('the comparison finds exactly the listed faults in 0.5.0', () => {
  const [before, after] = [recorded('0.4.0'), recorded('0.5.0')];
  const isWorse = (name: string) => regressions(after[name]!, before[name]!).length > 0;
  expect(Object.keys(before).filter(isWorse)).toEqual(FAULTY_IN_0_5_0);
});
