import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as election from '../../../sim/tour/election/compare.ts';
import * as faultRuns from '../../../sim/tour/exclusion/faults.ts';
import { EXPERIMENTS } from '../../../sim/tour/experiments/experiments.ts';
import { PROFILE_NAMES, TOPICS } from '../../../sim/tour/names.ts';
import { PROFILES } from '../../../sim/tour/profiles.ts';
import { INJECTED_FAULTS } from '../../../sim/tour/rows.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { comparison, outcomes } from '../../sim/tour/report/sample.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('the command line offers every topic and every profile', () => {
  expect(Object.keys(TOPICS).sort()).toEqual(
    ['elections', 'policies', ...EXPERIMENTS.map(({ name }) => name)].sort(),
  );
  expect([...PROFILE_NAMES].sort()).toEqual(Object.keys(PROFILES).sort());
});

test('--json has a row for each algorithm', async () => {
  // test/sim/tour/exclusion/faults.test.ts runs the fault experiments.
  const faults = vi
    .spyOn(faultRuns, 'outcomesOf')
    .mockImplementation(({ name }) =>
      outcomes().map((one) => ({ ...one, live: name === 'Roost' || one.strike !== 'crash' })),
    );
  onTestFinished(() => faults.mockRestore());
  const args = ['compare', '--robots', '4', '--medium', 'unicast', '--seed', '3', '--json'];
  const one = await roostHere(args);
  expect([one.code, one.stderr]).toEqual([0, '']);
  const { schemaVersion, rows } = JSON.parse(one.stdout);
  expect(schemaVersion).toBe(1);
  expect(rows).toHaveLength(8);
  const last = rows.at(-1);
  expect(last).toMatchObject({
    algorithm: 'Roost',
    robots: 4,
    medium: 'unicast',
    profile: 'lan',
    framesPerEntry: 16,
    safeUnder: Object.keys(INJECTED_FAULTS),
    liveUnder: Object.keys(INJECTED_FAULTS),
  });
  for (const name of ['bytesPerEntry', 'clientDelayMs', 'syncDelayMs', 'waitP50Ms', 'waitP99Ms'])
    expect(last[name]).toBeGreaterThan(0);
  expect(rows[0].safeUnder).toContain('crash');
  expect(rows[0].liveUnder).not.toContain('crash');
  expect(faults).toHaveBeenCalledWith(
    expect.anything(),
    expect.objectContaining({ medium: 'unicast', seed: 3 }),
  );
});

test('--pictures writes the diagrams and prints their paths', async () => {
  const folder = join(scratch, 'pictures');
  const drawn = await roostHere(['compare', '--pictures', folder]);
  expect(drawn.code).toBe(0);
  expect(drawn.stdout.trimEnd().split('\n')).toHaveLength(readdirSync(folder).length);
});

test('elections --report writes a page with the command that repeats it', async () => {
  // test/sim/tour/election measures the elections.
  const rows = vi.spyOn(election, 'electionRows').mockReturnValue([...comparison().elections]);
  onTestFinished(() => rows.mockRestore());
  const report = join(scratch, 'report.html');
  const written = await roostHere(['compare', 'elections', '--robots', '3', '--report', report]);
  expect([written.code, written.stderr]).toEqual([0, expect.stringContaining(report)]);
  expect(readFileSync(report, 'utf8')).toContain('roost compare elections --robots 3');
  expect(rows).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ sizes: [3], seed: 1 }));
});

describe('invalid arguments are refused with a fix', () => {
  test.each([
    [['nonsense']],
    [['leases', '--robots', '5']],
    [['policies', '--profile', 'lan']],
    [['policies', '--robots', '65']],
    [['--profile', 'moon']],
    [['--robots', '1']],
    [['leases', '--report', 'x.html']],
    [['leases', '--pictures', 'x']],
    [['elections', '--pictures', 'x']],
    [['--pictures', 'x', '--profile', 'hc12']],
  ])('%j', async (args) => {
    const { code, stdout, stderr } = await roostHere(['compare', ...args]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatchSnapshot();
  });
});

test('leases prints the timeline of each method', async () => {
  expect((await roostHere(['compare', 'leases'])).stdout).toMatchSnapshot();
});
