import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT, readSource } from '../../scripts/affected.ts';
import { AREAS, areaOf, FULL_AREAS, matchesPattern, SLOW_UNIT_TESTS } from '../../scripts/areas.ts';
import { listTests } from '../../scripts/select-tests.ts';

const found = await listTests(['--project=*']);
const projectsOf = (path: string) =>
  found.flatMap(({ file, project }) => (file === path ? project : [])).sort();
const unitFiles = found.flatMap(({ file, project }) => (project === 'unit' ? file : []));

test('every test file belongs to a project, and to the gate or an area', () => {
  const files = globSync('test/**/*.test.*', {
    cwd: ROOT,
    exclude: ['**/*.snap', '**/node_modules'],
  });
  expect(files.filter((path) => projectsOf(path).length === 0)).toEqual([]);
  expect(found.filter((test) => areaOf(test) === undefined)).toEqual([]);
});

test('every pattern adds a file to its area, so a renamed file cannot leave the gate unnoticed', () => {
  const isUnused = (area: string, isUnit: boolean) => (pattern: string) =>
    !found.some(
      (test) =>
        (test.project === 'unit') === isUnit &&
        matchesPattern(test.file, pattern) &&
        areaOf(test) === area,
    );
  const unused = Object.entries(AREAS).flatMap(([name, area]) =>
    area.filter(isUnused(name, false)),
  );
  expect([...unused, ...SLOW_UNIT_TESTS.filter(isUnused('slow', true))]).toEqual([]);
});

test('the scheduled workflow and CONTRIBUTING.md list every area', () => {
  const { jobs } = parse(readSource('.github/workflows/nightly.yml'));
  const commands: string[] = jobs.test.strategy.matrix.command;
  expect(commands.flatMap((line) => /^\.ci\/full (.*)/.exec(line)?.[1] ?? [])).toEqual(FULL_AREAS);
  const rows = [...readSource('CONTRIBUTING.md').matchAll(/^\| `([\w-]+)` \|/gm)];
  expect(rows.map(([, area]) => area)).toEqual(FULL_AREAS);
});

test('a file that leaves tests to the campaigns, also through a contract, runs in both projects', () => {
  const samples = /support\/campaign\.ts'|\b(supervision|election|exclusion)Contract\(/;
  const sampling = unitFiles.filter((file) => samples.test(readSource(file)));
  expect(sampling).toContain('test/sim/regressions.test.ts');
  for (const file of sampling) expect(projectsOf(file), file).toContain('campaigns-sampled');
});

test('no other projects share a file', () => {
  const shared = found.map(({ file }) => projectsOf(file)).filter(({ length }) => length > 1);
  expect(new Set(shared.map(String))).toEqual(new Set(['campaigns-sampled,unit']));
});

test('a unit test finds only base programs', () => {
  expect(spawnSync('sed', ['--version']).status).toBe(0);
  expect(spawnSync('whoami').error).toMatchObject({ code: 'ENOENT' });
});

// These find their programs without the PATH.
test('no unit test starts Mosquitto, a browser or an SSH server', () => {
  const starts = /^import (?!type ).*\/support\/(mosquitto|browser|ssh-server)\.ts'/m;
  expect(unitFiles.filter((file) => starts.test(readSource(file)))).toEqual([]);
});

test.each<[string[], (area: string, project: string, file: string) => boolean]>([
  [[], (area) => area === 'unit'],
  [['-t', 'full disk'], (area) => area === 'unit'],
  [['--project=unit'], (_, project) => project === 'unit'],
  [['--area=gate'], (area) => area === 'gate'],
  [['--area=full'], (area) => FULL_AREAS.includes(area)],
  [['--area=hardware', '--project=system'], (...is) => is[0] === 'hardware' && is[1] === 'system'],
  [['firmware/store'], (_area, _project, file) => file.includes('firmware/store')],
  [['no-such-file'], () => false],
])('the arguments %j select their files', async (args, isSelected) => {
  const expected = found.filter((test) => isSelected(areaOf(test)!, test.project, test.file));
  const lines = (tests: typeof found) => tests.map((test) => JSON.stringify(test)).sort();
  expect(lines(await listTests(args))).toEqual(lines(expected));
});

test.each(['seed', '', 'constructor'])(
  'the area %j is refused, with the valid names',
  async (name) => {
    await expect(listTests(['--area=seeds', `--area=${name}`])).rejects.toThrow(
      FULL_AREAS.join(', '),
    );
  },
);
