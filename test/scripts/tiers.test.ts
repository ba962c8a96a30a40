import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { findTests, notRunNotice, selectTests } from '../../scripts/tiers.ts';

const ROOT = join(import.meta.dirname, '../..');
const found = (await findTests(ROOT)).map(({ file, group }) => ({
  file: relative(ROOT, file),
  group,
}));

test('every test file belongs to exactly one group', () => {
  const files = globSync('test/**/*.test.{ts,tsx,js}', { cwd: ROOT });
  expect(found.map(({ file }) => file).sort()).toEqual(files.sort());
});

test('every unit test that samples its cases is imported by a campaign, which runs them all', () => {
  const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
  const sampling = found
    .filter(({ file, group }) => group === 'unit' && /support\/campaign\.ts'/.test(read(file)))
    .map(({ file }) => file);
  const hasCampaign = (file: string): boolean => {
    const campaign = file.replace(/\.test\.ts$/, '.campaign.test.ts');
    return existsSync(join(ROOT, campaign)) && read(campaign).includes(`'./${basename(file)}'`);
  };
  expect(sampling.length).toBeGreaterThan(0);
  expect(sampling.filter((file) => !hasCampaign(file))).toEqual([]);
});

// These find their programs without the PATH, so the unit tier's short PATH does not stop them.
test('no unit test starts Mosquitto, a browser or an SSH server', () => {
  const starts = /^import (?!type ).*\/support\/(mosquitto|browser|ssh-server)\.ts'/m;
  const files = found.filter(({ group }) => group === 'unit').map(({ file }) => file);
  expect(files.filter((file) => starts.test(readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});

test.each([
  [[], ['unit']],
  [['-t', 'full disk'], ['unit']],
  [['--integration'], ['integration']],
  [
    ['--system', '--integration'],
    ['integration', 'system'],
  ],
  [['--all'], ['unit', 'integration', 'system']],
  [
    ['--all', '--nightly'],
    ['unit', 'integration', 'system', 'nightly'],
  ],
  [['test/mutants'], ['system']],
  [['firmware/store'], ['unit', 'integration']],
  [['--unit', 'firmware/radio'], ['unit']],
  [['no-such-file'], []],
])('the arguments %j select the tiers %j', async (args, tiers) => {
  const { groups } = await selectTests(ROOT, args);
  expect([...new Set(groups.map(({ tier }) => tier))]).toEqual(tiers);
});

test('a run names the tiers that it left out', () => {
  expect(notRunNotice(['unit', 'integration', 'system', 'nightly'])).toBe('');
  expect(notRunNotice(['unit'])).toMatchInlineSnapshot(`
    "not run: the integration tier (Mosquitto, serial ports, SSH, a browser): npm test -- --integration
    not run: the system tier (containers, emulated chips, fault campaigns): npm test -- --system
    not run: the nightly tier (RabbitMQ, a real kernel): npm test -- --nightly
    "
  `);
});
