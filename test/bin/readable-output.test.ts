/** What a new user reads. An updated snapshot accepts any number, so these tests judge its form. */

import { beforeAll, expect, test } from 'vitest';
import { emptySummary } from '../../sim/campaign/index.ts';
import { stoppedText } from '../../tools/shutdown/action.ts';
import { failureText, summaryText } from '../../tools/sim/summary-text.ts';
import { scratchFolder } from '../support/scratch.ts';
import { unreadableNumbers } from '../support/unreadable.ts';
import { roostHere } from './roost-here.ts';

const folder = scratchFolder();
const roost = (line: string) => roostHere(line.split(' '), { cwd: folder });

beforeAll(() => roost('init --swarm yard --robots 2 --board program'));

test.each(['697.31625m', '597s', '1960 frames', '4.16 frames', '30,000 ms', '146.4 s', '1 pads'])(
  '%s counts as unreadable',
  (text) => expect(unreadableNumbers(text)).not.toEqual([]),
);

test.each([
  'init crowd --robots 12 --board program',
  'check --set charging.approachMs=123456 --set charging.settleMs=4321',
  'plan --robots 1 --pads 1',
  'plan --robots 20 --pads 1 --work 12345s --charge 4321s',
  'sim --robots 2 --for 123456ms --faults all',
  'sim --robots 2 --for 12345ms --seeds 1..2 --threads 1',
  'sim -c swarm.yaml --for 3661s --work 12345s --drive 123s',
])('roost %s prints readable numbers', async (line) => {
  const { code, stdout, stderr } = await roost(line);
  expect(code).toBe(0);
  expect(stdout + stderr).toMatch(/\b\d/);
  expect(unreadableNumbers(stdout + stderr)).toEqual([]);
});

test('the summary and the failures of a long campaign have readable numbers', () => {
  const failure = { seed: 7, promise: 'S1', at: 597_550, what: '', command: 'roost sim' } as const;
  const summary = {
    ...emptySummary(null),
    seeds: 3000,
    runsWithOutcomes: 2000,
    runsWithoutCharge: 1000,
    simulatedSeconds: 125_516_925,
    cpuSeconds: 4321.987,
    entries: 12_345,
    framesPerEntry: 1960.46,
    deliveries: 24_201_879,
    worstResumptionMs: 597_550,
  };
  const text = failureText(failure, null) + summaryText(summary, { allFaults: false });
  expect(unreadableNumbers(text)).toEqual([]);
});

test('a slow shutdown prints a readable duration', () => {
  expect(unreadableNumbers(stoppedText(1, 185_912))).toEqual([]);
});

test('a simulation of the default robots points to the swarm file that it does not use', async () => {
  expect((await roost('sim --for 1s')).stderr).toContain('-c swarm.yaml');
});

test.each([
  ['status', 'top'],
  ['history', 'logs'],
])('the unknown command %s points to %s', async (typed, meant) => {
  const { code, stderr } = await roost(typed);
  expect(code).toBe(2);
  expect(stderr).toContain(`roost ${meant}`);
});
