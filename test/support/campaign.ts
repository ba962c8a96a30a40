/**
 * Divides the tests of one file between two projects, so that each runs once. `campaigns-sampled`
 * runs those that are declared with `inCampaign`, and `unit` runs the others (vitest.config.ts).
 */

import { type RunnerTask, type SuiteAPI, type TestAPI, TestRunner } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    isCampaign?: true;
  }
}

/** Leaves the tests and suites that `declare` adds to the campaigns. */
export function inCampaign(declare: () => void): void {
  if (process.env.ROOST_PART === 'unit') return;
  const { tasks } = TestRunner.getCurrentSuite();
  const before = tasks.length;
  declare();
  for (const added of tasks.slice(before)) {
    const task = added.type === 'collector' ? added.suite! : added;
    task.meta = { ...task.meta, isCampaign: true };
  }
}

type Table = (cases: readonly unknown[]) => (...args: unknown[]) => void;

/** Like `test` or `describe`, but leaves all cases after the first `count` to the campaigns. */
export function sampled<Api extends TestAPI | SuiteAPI>(
  api: Api,
  count = 1,
): Pick<Api, 'each' | 'for'> {
  const tables = api as unknown as Record<'each' | 'for', Table>;
  const divided =
    (method: 'each' | 'for'): Table =>
    (cases) =>
    (...args) => {
      tables[method](cases.slice(0, count))(...args);
      inCampaign(() => tables[method](cases.slice(count))(...args));
    };
  return { each: divided('each'), for: divided('for') } as unknown as Api;
}

/** Skips the tests that the project `unit` runs. */
export function skipUnitTests(task: RunnerTask): void {
  if (task.meta.isCampaign) return;
  if (task.type === 'suite') {
    for (const child of task.tasks) skipUnitTests(child);
    return;
  }
  task.mode = 'skip';
  task.result = { state: 'skip' };
}
