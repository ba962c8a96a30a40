/**
 * What passed and what failed in vitest's JSON result.
 *
 * A test file that could not be loaded has no tests of its own, so it counts as one
 * failure; so does a run that ended badly although every test passed (an unhandled
 * rejection, a dead worker) and a run without a result.
 */

export interface TestCount {
  readonly passed: number;
  /** Where each one is, and what it said first. */
  readonly failures: readonly string[];
}

interface TestResult {
  readonly status?: string;
  readonly fullName?: string;
  readonly failureMessages?: readonly string[];
}

interface FileResult {
  readonly name?: string;
  readonly status?: string;
  readonly message?: string;
  readonly assertionResults?: readonly TestResult[];
}

/** `exitCode` is that of vitest, null when a signal ended it. */
export function countTests(result: unknown, exitCode: number | null): TestCount {
  const files = (result as { testResults?: readonly FileResult[] } | null)?.testResults ?? [];
  let passed = 0;
  const failures: string[] = [];
  for (const { name = 'a file', status, message, assertionResults: tests = [] } of files) {
    const broken = tests.filter((test) => test.status === 'failed');
    passed += tests.filter((test) => test.status === 'passed').length;
    for (const { fullName, failureMessages } of broken)
      failures.push(`${name} > ${fullName}\n    ${firstLines(failureMessages?.[0])}`);
    if (status === 'failed' && broken.length === 0)
      failures.push(`${name}\n    ${firstLines(message)}`);
  }
  if (failures.length > 0) return { passed, failures };
  if (result === null) return { passed, failures: ['vitest wrote no results'] };
  if (exitCode !== 0 && (passed > 0 || exitCode === null))
    return {
      passed,
      failures: [
        `vitest exited with ${exitCode === null ? 'a signal' : `code ${exitCode}`}: see above`,
      ],
    };
  return { passed, failures };
}

const LINES = 4;

function firstLines(message = ''): string {
  const said = message.trim() || '(no error message)';
  return said.split('\n').slice(0, LINES).join('\n    ');
}
