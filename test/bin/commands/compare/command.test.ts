import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { EXPERIMENTS } from '../../../../sim/compare/experiments/experiments.ts';
import { PROFILE_NAMES, TOPICS } from '../../../../sim/compare/names.ts';
import { PROFILES } from '../../../../sim/compare/profiles.ts';
import { STRIKES } from '../../../../sim/compare/rows.ts';
import { RECOMMENDED_CHARGING } from '../../../../src/roles/charging/levels.ts';
import { POLICY_NAMES } from '../../../../src/roles/charging/policy.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { roostHere } from '../../roost-here.ts';

const scratch = scratchFolder();

test('every topic and every place of the command line is there', () => {
  expect(Object.keys(TOPICS).sort()).toEqual(
    ['elections', 'policies', ...EXPERIMENTS.map(({ name }) => name)].sort(),
  );
  expect([...PROFILE_NAMES].sort()).toEqual(Object.keys(PROFILES).sort());
});

test('as JSON: a row for each algorithm', async () => {
  const args = ['compare', '--robots', '4', '--medium', 'unicast', '--seed', '3', '--json'];
  const one = await roostHere(args);
  expect([one.code, one.stderr]).toEqual([0, '']);
  const { schemaVersion, rows } = JSON.parse(one.stdout);
  expect(schemaVersion).toBe(1);
  expect(rows).toHaveLength(8);
  const last = rows.at(-1);
  expect(last).toMatchObject({
    ...{ algorithm: 'Roost', robots: 4, medium: 'unicast', profile: 'lan', framesPerEntry: 16 },
    ...{ safeUnder: Object.keys(STRIKES), liveUnder: Object.keys(STRIKES) },
  });
  for (const name of ['bytesPerEntry', 'clientDelayMs', 'syncDelayMs', 'waitP50Ms', 'waitP99Ms'])
    expect(last[name]).toBeGreaterThan(0);
  expect(rows[0].liveUnder).not.toContain('crash');
}, 180_000);

test('policies: a row for each policy, and apart from them init, the dispatcher and the limit', async () => {
  const { code, stdout } = await roostHere(['compare', 'policies', '--robots', '2', '--json']);
  const { rows, recommended, dispatcher, limit } = JSON.parse(stdout);
  expect([code, rows.map(({ policy }: { policy: string }) => policy)]).toEqual([0, POLICY_NAMES]);
  expect(recommended.charging).toEqual(RECOMMENDED_CHARGING);
  expect(limit.hasCapacity).toBe(true);
  for (const { workShare } of [...rows, recommended, dispatcher])
    expect(workShare).toBeLessThan(limit.workShare);
}, 180_000);

test('pictures go into a folder, and a report into a file', async () => {
  const folder = join(scratch, 'pictures');
  const drawn = await roostHere(['compare', '--pictures', folder]);
  expect(drawn.code).toBe(0);
  expect(drawn.stdout.trimEnd().split('\n')).toHaveLength(readdirSync(folder).length);
  const report = join(scratch, 'report.html');
  const written = await roostHere(['compare', 'elections', '--robots', '3', '--report', report]);
  expect([written.code, written.stderr]).toEqual([0, expect.stringContaining(report)]);
  expect(readFileSync(report, 'utf8')).toContain('roost compare elections --robots 3');
}, 180_000);

describe('what makes no sense is refused, with the mend', () => {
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
