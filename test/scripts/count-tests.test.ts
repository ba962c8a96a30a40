import { expect, test } from 'vitest';
import { countTests } from '../../scripts/count-tests.ts';

const file = (status: string, ...tests: string[]) => ({
  status,
  assertionResults: tests.map((each) => ({ status: each })),
});

test.each([
  ['all is well', { testResults: [file('passed', 'passed', 'passed')] }, 0, 2, 0],
  ['one fails', { testResults: [file('failed', 'passed', 'failed')] }, 1, 1, 1],
  [
    'skipped ones count as neither',
    { testResults: [file('passed', 'passed', 'skipped')] },
    0,
    1,
    0,
  ],
  ['a file does not load', { testResults: [file('failed'), file('passed', 'passed')] }, 1, 1, 1],
  ['a hook breaks after its tests', { testResults: [file('failed', 'passed')] }, 1, 1, 1],
  ['the run ends badly all the same', { testResults: [file('passed', 'passed')] }, 1, 1, 1],
  ['a signal ends it', { testResults: [file('passed', 'passed')] }, null, 1, 1],
  ['nothing runs', { testResults: [] }, 1, 0, 0],
  ['there is no result', null, 0, 0, 1],
])('%s', (_what, result, exitCode, passed, failed) => {
  const count = countTests(result, exitCode);
  expect(count.passed).toBe(passed);
  expect(count.failures).toHaveLength(failed);
});

test('a failure has its location and the start of its message', () => {
  const broken = {
    status: 'failed',
    fullName: 'a pad is free',
    failureMessages: ['not free\n  at x'],
  };
  const files = [
    { name: 'test/a.test.ts', status: 'failed', assertionResults: [broken] },
    { name: 'test/b.test.ts', status: 'failed', message: 'no such module', assertionResults: [] },
  ];
  expect(countTests({ testResults: files }, 1).failures).toEqual([
    'test/a.test.ts > a pad is free\n    not free\n      at x',
    'test/b.test.ts\n    no such module',
  ]);
});
