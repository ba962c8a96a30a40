/**
 * `npm test`: runs tests, and ends with the failures and one line `N passed, N failed`.
 *
 *   npm test                                    the unit tier, without its slow files
 *   npm test -- --integration --system          these tiers (tiers.ts), or `--all`
 *   npm test -- --area=gate --area=monitor      these areas (areas.ts), or `--area=full`
 *   npm test -- --changed[=COMMIT]              the unit tests that uncommitted or later changes affect
 *   npm test -- test/firmware -t "full disk"    the matching files; other options go to vitest
 *
 * The count comes from vitest's JSON result and not from its exit code alone, so that a file that
 * fails to load, a dead worker or a filter that matches nothing never counts as success.
 */

import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { basePath } from './base-system.ts';
import { countTests, type TestCount } from './count-tests.ts';
import { cpuSeconds } from './cpu-time.ts';
import { stopLeftRunning } from './left-running.ts';
import { writeProgram } from './package/write-program.ts';
import { selectTests } from './select-tests.ts';
import { formatTimes, readTimes } from './test-times.ts';
import { PROVISIONED_TIERS, ROOT, TIERS, type Tier } from './tiers.ts';

const selection = await selectTests(process.argv.slice(2)).catch((error: Error) => {
  console.error(error.message);
  process.exit(2);
});
if (selection.affected) {
  const { selected, of } = selection.affected;
  process.stdout.write(`the changes affect ${selected} of ${of} test files\n`);
  if (selected === 0) process.exit(0);
}
const tiers = TIERS.filter((tier) => selection.tests.some((test) => test.tier === tier));

const toProvision = tiers.filter((tier) => PROVISIONED_TIERS.includes(tier));
if (toProvision.length > 0) {
  const { status } = spawnSync(join(ROOT, 'scripts/provision'), toProvision, { stdio: 'inherit' });
  // A few chosen files may not need the packages that are missing.
  if (status !== 0 && !selection.isFiltered) process.exit(1);
}

// Tests create files that other users must be able to read.
process.umask(0o022);
const scratch = mkdtempSync(join(tmpdir(), 'roost-tests-'));
// The times of all files are kept after a complete tier or area, for finding what to shorten.
const timesFolder = selection.isFiltered ? scratch : join(ROOT, 'node_modules/.cache/test-times');
mkdirSync(timesFolder, { recursive: true });
const env: NodeJS.ProcessEnv = {
  ...process.env,
  // Every process that a test starts inherits this, so stopLeftRunning finds it.
  TEST_RUN: `${scratch}/`,
  // Perl and bash warn about a locale that is not installed, and other programs translate messages.
  LC_ALL: 'C.UTF-8',
};

/** The installed form of the current sources starts a third faster (test/bin/run-roost.ts). */
async function layRoost(): Promise<string> {
  const program = join(scratch, 'program');
  await writeProgram(program);
  const command = join(scratch, 'roost');
  const start = `exec '${process.execPath}' '${program}/lib/roost.mjs' "$@"`;
  writeFileSync(command, `#!/bin/sh\nROOST_COMMAND=roost ${start}\n`, { mode: 0o755 });
  return command;
}

function unitEnvironment(): NodeJS.ProcessEnv {
  // vitest would store a token in the user's home.
  return { ...env, PATH: basePath(join(scratch, 'bin')), XDG_DATA_HOME: join(scratch, 'data') };
}

async function vitest(tier: Tier): Promise<TestCount> {
  const tests = selection.tests.filter((test) => test.tier === tier);
  const resultFile = join(scratch, `${tier}.json`);
  const args = [
    ...[join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run'],
    ...['--reporter=default', '--reporter=json', `--outputFile.json=${resultFile}`],
    `--reporter=${join(ROOT, 'scripts/test-times.ts')}`,
    ...new Set(tests.map(({ group }) => `--project=${group}`)),
    ...(selection.isWholeGroups ? [] : tests.map(({ file }) => file)),
    ...selection.vitestArgs,
  ];
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    env: tier === 'unit' ? unitEnvironment() : env,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const exitCode = await new Promise<number | null>((resolve) => child.once('close', resolve));

  let result: unknown = null;
  try {
    result = JSON.parse(readFileSync(resultFile, 'utf8'));
  } catch (error) {
    console.error(`cannot read the test results: ${String(error)}`);
  }
  return countTests(result, exitCode);
}

async function runTier(tier: Tier): Promise<TestCount[]> {
  const start = { startMs: Date.now(), cpuSeconds: cpuSeconds() };
  env.TEST_TIMES = join(timesFolder, `${[...selection.areas, tier].join('-')}.ndjson`);
  rmSync(env.TEST_TIMES, { force: true });
  if (tier !== 'unit' && !selection.isFiltered) env.ROOST_LAID ??= await layRoost();
  const count = await vitest(tier);
  const left = await stopLeftRunning(scratch);
  const total = { ...start, endMs: Date.now(), cpuSeconds: cpuSeconds() - start.cpuSeconds };
  process.stdout.write(formatTimes(tier, total, readTimes(env.TEST_TIMES)));
  const failures = left.map((command) => `a test left this process running: ${command}`);
  return [count, { passed: 0, failures }];
}

const counts: TestCount[] = [];
try {
  for (const tier of tiers) counts.push(...(await runTier(tier)));
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

const passed = counts.reduce((sum, count) => sum + count.passed, 0);
const failures = counts.flatMap((count) => count.failures);
if (passed + failures.length === 0)
  console.error('no tests ran; check that the filter matches a file');
process.exitCode = failures.length > 0 || passed === 0 ? 1 : 0;
// Failures are repeated here, because the output of later tests has scrolled them away.
for (const failure of failures)
  process.stdout.write(`failed: ${failure.replaceAll(`${ROOT}/`, '')}\n`);
if (failures.length > 0 && process.env.ROOST_SEED)
  process.stdout.write(`to reproduce, set ROOST_SEED=${process.env.ROOST_SEED}\n`);
if (process.argv.length === 2)
  process.stdout.write(
    'These were the quick unit tests. .ci/run and .ci/full run the slower ones.\n',
  );
process.stdout.write(`${passed} passed, ${failures.length} failed\n`);
