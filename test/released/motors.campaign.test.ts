/** Each style of `runRobot` program gets as much as the latest release gave it. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Figure, type Result, worseFigures } from './motors/result.ts';
import { runStyle } from './motors/run.ts';
import { STYLES } from './motors/styles.ts';
import { LATEST_RELEASE, RELEASES, type Release } from './releases.ts';

const CHECKOUT = join(import.meta.dirname, '../..');

const recorded = ({ text }: Release): Record<string, Result> => JSON.parse(text('motors.json'));

function shortfalls(name: string, result: Result, before: Result): string[] {
  const { needs = {} } = STYLES[name]!;
  const unmet = Object.entries(needs)
    .filter(([key, value]) => result[key as Figure] !== value)
    .map(([key, value]) => `${key}: ${result[key as Figure]}, must be ${value}`);
  const worse = worseFigures(result, before)
    .filter((key) => !(key in needs))
    .map((key) => `${key}: ${result[key]}, was ${before[key]}`);
  return [...unmet, ...worse];
}

test.each(Object.entries(STYLES))('a style is served no worse: %s', async (name, style) => {
  const result = await runStyle(CHECKOUT, style);
  expect(shortfalls(name, result, recorded(LATEST_RELEASE)[name]!)).toEqual([]);
});

test('the comparison finds the known faults in 0.6.0', () => {
  const [faulty, fixed] = ['0.6.0', '0.7.0'].map((version) =>
    recorded(RELEASES.find(({ name }) => name === version)!),
  );
  const fails = (name: string) => shortfalls(name, faulty![name]!, fixed![name]!).length > 0;
  expect(Object.keys(faulty!).filter(fails)).toEqual(
    expect.arrayContaining(['serial stop, SIGTERM', 'one error in work', 'needs two back-offs']),
  );
});
