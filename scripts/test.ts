/**
 * `npm test`: runs tests, and ends with the failures and one line `N passed, N failed`.
 *
 *   npm test                                    the unit tests, without their slow files
 *   npm test -- --project='integration*'        these projects (vitest.config.ts)
 *   npm test -- --area=gate --area=monitor      these areas (areas.ts), or `--area=full`
 *   npm test -- --changed[=COMMIT]              the unit tests that uncommitted or later changes affect
 *   npm test -- test/firmware -t "full disk"    the matching files; other options go to vitest
 *
 * The count comes from vitest's JSON result and not from its exit code alone, so that a file that
 * fails to load, a dead worker or a filter that matches nothing never counts as success.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from './affected.ts';
import { provisionOf } from './areas.ts';
import { countTests } from './count-tests.ts';
import { cpuSeconds } from './cpu-time.ts';
import { stopLeftRunning } from './left-running.ts';
import { selectTests } from './select-tests.ts';
import { formatTimes, saveTimes, timesOf } from './test-times.ts';

// Tests create files that other users must be able to read.
process.umask(0o022);
process.chdir(ROOT);
// Perl and bash warn about a locale that is not installed, and other programs translate messages.
process.env.LC_ALL = 'C.UTF-8';
// Vitest's own command sets these.
Object.assign(process.env, { TEST: 'true', VITEST: 'true', NODE_ENV: 'test' });
const scratch = mkdtempSync(join(tmpdir(), 'roost-tests-'));
process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
const resultFile = join(scratch, 'result.json');

const args = process.argv.slice(2);
const { vitest, tests, isFiltered, changedAmong } = await selectTests(args, {
  reporters: ['default', ['json', { outputFile: resultFile }]],
}).catch((error: Error) => {
  console.error(error.message);
  process.exit(2);
});
if (changedAmong !== undefined) {
  process.stdout.write(`the changes affect ${tests.length} of ${changedAmong} test files\n`);
  if (tests.length === 0) process.exit(0);
}

const needed = [...new Set(tests.flatMap((test) => provisionOf(test) ?? []))];
if (needed.length > 0) {
  const { status } = spawnSync(join(ROOT, 'scripts/provision'), needed, { stdio: 'inherit' });
  // A few chosen files may not need the packages that are missing.
  if (status !== 0 && !isFiltered) process.exit(1);
}

/** The installed form of the current sources starts a third faster (test/bin/run-roost.ts). */
async function layRoost(): Promise<string> {
  const { writeProgram } = await import('./package/write-program.ts');
  const program = join(scratch, 'program');
  await writeProgram(program);
  const command = join(scratch, 'roost');
  const start = `exec '${process.execPath}' '${program}/lib/roost.mjs' "$@"`;
  writeFileSync(command, `#!/bin/sh\nROOST_COMMAND=roost ${start}\n`, { mode: 0o755 });
  return command;
}

const start = { startMs: Date.now(), cpuSeconds: cpuSeconds() };
if (!isFiltered && tests.some(({ project }) => project !== 'unit'))
  process.env.ROOST_LAID ??= await layRoost();
// Every process that starts from now on inherits this, so stopLeftRunning finds it.
process.env.TEST_RUN = `${scratch}/`;
await vitest.standalone();
const specifications = tests.map(({ specification }) => specification);
const { testModules } = await vitest.runTestSpecifications(specifications, !isFiltered);
await vitest.close();

const count = countTests(
  JSON.parse(readFileSync(resultFile, 'utf8')),
  Number(process.exitCode ?? 0),
);
const left = await stopLeftRunning(scratch);
const total = { ...start, endMs: Date.now(), cpuSeconds: cpuSeconds() - start.cpuSeconds };
const times = timesOf(testModules);
process.stdout.write(formatTimes(total, times));
if (!isFiltered) saveTimes(args, times);

const { passed } = count;
const failures = [
  ...count.failures,
  ...left.map((command) => `a test left this process running: ${command}`),
];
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
// Something that vitest has left open must not keep the run from ending.
setTimeout(() => process.exit(), vitest.config.teardownTimeout).unref();
