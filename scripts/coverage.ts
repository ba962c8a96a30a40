/**
 * Runs the unit tests and measures which branches of the product they reach. Prints a summary and
 * writes an HTML report.
 *
 * Arguments go to vitest: `npm run coverage -- test/src/wire`. Code that a test runs in a child process
 * is not counted.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const SOURCE_FOLDERS = ['src', 'hardware', 'firmware', 'tools', 'monitor', 'sim', 'bin'];
const REPORT_FOLDER = 'coverage';

const root = join(import.meta.dirname, '..');
const report = join(root, REPORT_FOLDER, 'index.html');
const args = process.argv.slice(2);

/** Vitest adds up repeated options, so a default is left out when the arguments give that option. */
function byDefault(option: string, values: readonly string[]): string[] {
  if (args.some((arg) => arg.split('=')[0] === option)) return [];
  return values.map((value) => `${option}=${value}`);
}

// A run that writes no report must not point to that of an earlier run.
rmSync(report, { force: true });
const { status } = spawnSync(
  process.execPath,
  [
    join(root, 'node_modules/vitest/vitest.mjs'),
    'run',
    '--project=unit',
    '--coverage.enabled',
    '--coverage.reportOnFailure',
    '--coverage.exclude=**/*.d.ts',
    ...byDefault('--coverage.reportsDirectory', [REPORT_FOLDER]),
    ...byDefault('--coverage.reporter', ['text-summary', 'html']),
    ...byDefault(
      '--coverage.include',
      SOURCE_FOLDERS.map((folder) => `${folder}/**/*.{ts,tsx}`),
    ),
    ...args,
  ],
  { cwd: root, stdio: 'inherit' },
);
if (existsSync(report)) process.stdout.write(`HTML report: ${report}\n`);
process.exitCode = status ?? 1;
