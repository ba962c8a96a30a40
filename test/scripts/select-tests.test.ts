import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { AREAS, areaOf, FULL_AREAS, matchesPattern } from '../../scripts/areas.ts';
import { findTests, selectTests } from '../../scripts/select-tests.ts';
import { ROOT, readSource, TIERS } from '../../scripts/tiers.ts';

const found = await findTests([]);
const find: typeof findTests = async (filters) => (filters.length > 0 ? findTests(filters) : found);
const select = async (...args: string[]) => (await selectTests(args, find)).tests;
const groupsOf = (path: string) =>
  found.flatMap(({ file, group }) => (file === path ? group : [])).sort();
const unitFiles = found.flatMap(({ file, tier }) => (tier === 'unit' ? file : []));

test('every test file belongs to the gate or to exactly one area', async () => {
  const run = [await select(), await select('--area=gate'), await select('--area=full')].flat();
  const files = globSync('test/**/*.test.*', { cwd: ROOT }).filter((f) => !f.endsWith('.snap'));
  expect(files.filter((path) => !run.some(({ file }) => file === path))).toEqual([]);
  expect(found.filter((one) => run.filter((other) => other === one).length !== 1)).toEqual([]);
});

test('a plain npm test leaves out the slow unit files, and --unit includes them', async () => {
  const groups = async (...args: string[]) =>
    new Set((await select(...args)).map(({ group }) => group));
  expect(await groups()).toEqual(new Set(['unit']));
  expect(await groups('--unit')).toEqual(new Set(['unit', 'unit-slow']));
});

test('every pattern adds a file to its area, so a renamed file cannot leave the gate unnoticed', () => {
  const unused = Object.entries(AREAS).flatMap(([name, area]) =>
    TIERS.flatMap((tier) => {
      const files = found.filter((test) => test.tier === tier).map(({ file }) => file);
      const isUsed = (pattern: string) =>
        files.some((file) => matchesPattern(file, tier, pattern) && areaOf(file, tier) === name);
      return (area[tier] ?? []).filter((pattern) => !isUsed(pattern));
    }),
  );
  expect(unused).toEqual([]);
});

test('the scheduled workflow and CONTRIBUTING.md list every area', () => {
  const { jobs } = parse(readSource('.github/workflows/nightly.yml'));
  const commands: string[] = jobs.test.strategy.matrix.command;
  expect(commands.flatMap((line) => /^\.ci\/full (.*)/.exec(line)?.[1] ?? [])).toEqual(FULL_AREAS);
  const rows = [...readSource('CONTRIBUTING.md').matchAll(/^\| `([\w-]+)` \|/gm)];
  expect(rows.map(([, area]) => area)).toEqual(FULL_AREAS);
});

test('a file that leaves tests to the campaigns, also through a contract, runs in both tiers', () => {
  const samples = /support\/campaign\.ts'|\b(supervision|election|exclusion)Contract\(/;
  const sampling = unitFiles.filter((file) => samples.test(readSource(file)));
  expect(sampling).toContain('test/sim/regressions.test.ts');
  for (const file of sampling) expect(groupsOf(file), file).toContain('sampled');
});

test('no other groups share a file', () => {
  const shared = found.map(({ file }) => groupsOf(file)).filter(({ length }) => length > 1);
  expect(new Set(shared.map(String))).toEqual(new Set(['sampled,unit', 'sampled,unit-slow']));
});

// These find their programs without the PATH, so the unit tier's short PATH does not stop them.
test('no unit test starts Mosquitto, a browser or an SSH server', () => {
  const starts = /^import (?!type ).*\/support\/(mosquitto|browser|ssh-server)\.ts'/m;
  expect(unitFiles.filter((file) => starts.test(readSource(file)))).toEqual([]);
});

test.each([
  [[], ['unit']],
  [['-t', 'full disk'], ['unit']],
  [['--integration'], ['integration']],
  [
    ['--system', '--integration'],
    ['integration', 'system'],
  ],
  [['--all'], ['unit', 'campaigns', 'integration', 'system']],
  [['--all', '--nightly'], TIERS],
  [['--area=gate'], ['unit', 'campaigns', 'integration']],
  [['--area=hardware', '--system'], ['system']],
  [['test/mutants'], ['campaigns']],
  [['firmware/store'], ['unit', 'integration']],
  [['--unit', 'firmware/radio'], ['unit']],
  [['no-such-file'], []],
])('the arguments %j select the tiers %j', async (args, tiers) => {
  expect(new Set((await select(...args)).map(({ tier }) => tier))).toEqual(new Set(tiers));
});

test.each(['seed', '', 'constructor'])(
  'the area %j is refused, with the valid names',
  async (name) => {
    await expect(select('--area=seeds', `--area=${name}`)).rejects.toThrow(FULL_AREAS.join(', '));
  },
);
