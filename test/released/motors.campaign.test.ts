/** Each style of `runRobot` program gets the best result that any release gave it. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Figure, type Result, worseFigures } from './motors/result.ts';
import { runStyle } from './motors/run.ts';
import { STYLES } from './motors/styles.ts';
import { RELEASES } from './releases.ts';

const CHECKOUT = join(import.meta.dirname, '../..');

const RECORDED: Record<string, Record<string, Result>> = Object.fromEntries(
  RELEASES.filter((release) => release.has('motors.json')).map((release) => [
    release.name,
    JSON.parse(release.text('motors.json')),
  ]),
);

/** No rule serves these styles and the others, so safety wins. These values replace the releases'. */
const CONFLICTS: Readonly<Record<string, Partial<Result>>> = {
  // The event loop must run until a port has sent `stop`, and runs the program's timers too.
  'ignores its signal, exception': { driveMs: 1065 },
  'steering timer, exception': { driveMs: 170 },
  // A robot that will never dock looks like one that must back off once more.
  'never docks': { reversals: 8 },
  // The fourth back-off waits for 30 s, and each attempt meanwhile claims the pad for 2 s.
  'needs four back-offs': { blockedSeconds: 26 },
  // These readings look like a robot that is stuck on its pad, or has slipped off it.
  'isDocked lags by 45 s': { reversals: 3, blockedSeconds: 53, hasFault: true, hasAlarm: true },
  'isDocked turns false at 80 %': { dockings: 3, blockedSeconds: 25 },
  // Only a reading during the work notices a robot that is put on the pad.
  'isDocked shares a port with work': { isWhole: false },
};

function shortfalls(name: string, result: Result): string[] {
  const unmet = Object.entries(STYLES[name]!.needs ?? {})
    .filter(([key, value]) => result[key as Figure] !== value)
    .map(([key, value]) => `${key}: ${result[key as Figure]}, must be ${value}`);
  const worse = Object.entries(RECORDED).flatMap(([version, results]) =>
    worseFigures(result, { ...results[name]!, ...CONFLICTS[name] }).map(
      (key) => `${key}: ${result[key]}, was ${results[name]![key]} with ${version}`,
    ),
  );
  return [...unmet, ...worse];
}

test.each(Object.entries(STYLES))('a style is served no worse: %s', async (name, style) => {
  const result = await runStyle(CHECKOUT, style);
  expect(shortfalls(name, result)).toEqual([]);
  const isWorse = Object.values(RECORDED).some(
    (all) => worseFigures(result, all[name]!).length > 0,
  );
  expect(isWorse, 'whether the style is a conflict').toBe(name in CONFLICTS);
});

test('the comparison finds exactly the known faults in 0.6.0', () => {
  const fails = (name: string) => shortfalls(name, RECORDED['0.6.0']![name]!).length > 0;
  expect(Object.keys(STYLES).filter(fails)).toEqual([
    'leaves a brush on, top-up',
    'serial stop, exception',
    'serial stop, SIGTERM',
    'serial stop, two Ctrl-C',
    'serial steering timer, exception',
    'one error in work',
    'needs two back-offs',
    'needs three back-offs',
    'needs four back-offs',
  ]);
});
