/** A program gets as much from this checkout as it got from the latest release. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runDay } from './days/day.ts';
import { type Outcome, regressions } from './days/outcome.ts';
import { PROGRAMS } from './days/programs.ts';
import { LATEST_RELEASE, RELEASES } from './releases.ts';

const CHECKOUT = join(import.meta.dirname, '../..');

/** Without a dock sensor, these cannot tell their cable from a pad, which `offDock: cable` reports. */
const INTENDED: Readonly<Record<string, Partial<Outcome>>> = {
  cable: { alarms: ['may-be-on-pad'] },
  'cable overnight': { alarms: ['may-be-on-pad'] },
};

function recorded(version: string): Record<string, Outcome> {
  return JSON.parse(RELEASES.find(({ name }) => name === version)!.text('days.json'));
}

test.each(Object.entries(PROGRAMS))('a program is served no worse: %s', async (name, program) => {
  const before = { ...recorded(LATEST_RELEASE.name)[name]!, ...INTENDED[name] };
  expect(regressions(await runDay(CHECKOUT, program), before)).toEqual([]);
});

test('the comparison finds exactly the known faults in 0.5.0', () => {
  const [before, after] = [recorded('0.4.0'), recorded('0.5.0')];
  const isWorse = (name: string) => regressions(after[name]!, before[name]!).length > 0;
  expect(Object.keys(before).filter(isWorse)).toEqual([
    'one low reading',
    'flag guessed from rest',
    'flag from braking',
    'solar panel',
    'strong solar panel with clouds',
    'unreported pause',
    'unreported pause at a low level',
  ]);
});
