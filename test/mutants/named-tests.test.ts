/** A mutant that random runs cannot detect must make its named test fail. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../bin/run-roost.ts';
import { scratchFolder } from '../support/scratch.ts';
import { CONTROL, MUTANTS, type Mutant } from './catalogue.ts';

const VITEST = join(import.meta.dirname, '../../node_modules/vitest/vitest.mjs');
const CONFIG = join(import.meta.dirname, 'vitest.config.ts');

const scratch = scratchFolder();

interface Result {
  readonly numPassedTests: number;
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly failureMessages: readonly string[] }[];
  }[];
}

async function runNamedTest(mutant: Mutant): Promise<{ passed: number; failures: string[] }> {
  const [file, name] = mutant.test!;
  const output = join(scratch, `${mutant.name}.json`);
  const report = ['--reporter', 'json', '--outputFile', output];
  const options = [
    '--config',
    CONFIG,
    '--configLoader',
    'native',
    '--bail',
    '1',
    ...report,
    '-t',
    name,
  ];
  const command = [`MUTANT=${mutant.name}`, process.execPath, VITEST, 'run', ...options, file];
  await run('env', command);
  const result = JSON.parse(readFileSync(output, 'utf8')) as Result;
  const failures = result.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .flatMap(({ failureMessages }) => failureMessages);
  return { passed: result.numPassedTests, failures };
}

test.each(MUTANTS.filter((mutant) => mutant.test))(
  '$name makes its named test fail',
  async (mutant) => {
    const { failures } = await runNamedTest(mutant);
    // An expectation has to fail: a mutant that times out or does not even run shows nothing.
    expect(failures[0] ?? 'no test failed').toMatch(/^AssertionError/);
  },
);

test('a mutant that changes nothing passes its named test', async () => {
  const { passed, failures } = await runNamedTest(CONTROL);
  expect(failures).toEqual([]);
  expect(passed).toBeGreaterThan(0);
});
