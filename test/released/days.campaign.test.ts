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
const FAULTY: Record<string, string[]> = {
  '0.5.0': [
    'one low reading',
    'flag guessed from rest',
    'flag from braking',
    'solar panel',
    'strong solar panel with clouds',
    'unreported pause',
    'unreported pause at a low level',
  ],
  '0.6.0': ['voltage with long load peaks'],
};

function recorded(version: string): Record<string, Outcome> {
  return JSON.parse(RELEASES.find(({ name }) => name === version)!.text('days.json'));
}

test.each(Object.entries(PROGRAMS))('a program is served no worse: %s', async (name, program) => {
  const versions = RELEASES.map(({ reportedVersion }) => reportedVersion)
    .filter((version) => semver.gte(version, program.since))
    .filter((version) => !FAULTY[version]?.includes(name));
  expect(versions).not.toEqual([]);
  const now = await runDay(CHECKOUT, program);
  const found = versions.flatMap((version) =>
    regressions(now, recorded(version)[name]!).map((text) => `${text} with ${version}`),
  );
  expect(found).toEqual([]);
});

test.each([
  ['0.5.0', '0.4.0'],
  ['0.6.0', '0.5.0'],
])('the comparison finds exactly the listed faults in %s', (version, previous) => {
  const [before, after] = [recorded(previous), recorded(version)];
  const names = Object.keys(before).filter((name) => !FAULTY[previous]?.includes(name));
  const isWorse = (name: string) => regressions(after[name]!, before[name]!).length > 0;
  expect(names.filter(isWorse)).toEqual(FAULTY[version]);
});
