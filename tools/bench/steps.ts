/**
 * Test sequences as data: each step has an action and an expected result. The runner reports what
 * it observes and stops at the first failure. The sequences themselves are in docking.ts.
 */

import type { LedPattern } from '../../hardware/drivers/led-patterns.ts';
import { formatSeconds, plural } from '../../src/common/format.ts';
import { type BenchContext, confirm, DONE, failed, type Outcome, waitFor } from './context.ts';

export type StepAction =
  | { readonly do: 'nothing' }
  | { readonly do: 'led'; readonly pattern: LedPattern }
  | { readonly do: 'approach' | 'leave' }
  | { readonly do: 'relay'; readonly closed: boolean };

export interface Step<Readings> {
  readonly title: string;
  /** A question to confirm first, for steps that move or power something. */
  readonly confirm?: string;
  readonly act: StepAction;
  /** What must be observed, and how soon. If absent, only the operator can judge the step. */
  readonly expect?: {
    readonly what: string;
    readonly withinMs: number;
    /** If set, a missed expectation does not end the sequence, and this hint is printed. */
    readonly otherwise?: string;
    isSeen(readings: Readings): boolean;
    /** Formats the measured value, such as the current. */
    found?(readings: Readings): string;
  };
}

export interface StepDriver<Readings> {
  readings(): Readings;
  /** Returns a failure, or null on success. */
  act(act: StepAction): Promise<Outcome | null>;
}

type StepContext = Omit<BenchContext, 'bench' | 'file'>;

export async function runSteps<Readings>(
  steps: readonly Step<Readings>[],
  driver: StepDriver<Readings>,
  context: StepContext,
): Promise<Outcome> {
  let doubts = 0;
  for (const [index, step] of steps.entries()) {
    const { dialog } = context;
    dialog.print(`${index + 1}/${steps.length} ${step.title}`);
    if (context.isStopped()) return failed('stopped', 'timeout');
    const refusal = step.confirm === undefined ? null : await confirm(context, step.confirm);
    const failure = refusal ?? (await driver.act(step.act));
    if (failure !== null) return failure;
    const { expect } = step;
    if (expect === undefined) continue;
    const isSeen = await waitFor(context, () => expect.isSeen(driver.readings()), expect.withinMs);
    const found =
      expect.found === undefined ? '' : ` (measured ${expect.found(driver.readings())})`;
    if (isSeen) dialog.print(`    OK: ${expect.what}${found}`);
    else if (context.isStopped()) return failed('stopped', 'timeout');
    else if (expect.otherwise === undefined) {
      const within = formatSeconds(expect.withinMs, 1);
      return failed(`timed out after ${within} waiting for: ${expect.what}${found}`, 'timeout');
    } else {
      doubts += 1;
      dialog.print(`    WARNING: expected ${expect.what}${found}; ${expect.otherwise}`);
    }
  }
  context.dialog.print(
    doubts === 0 ? 'all steps passed' : `all steps completed, with ${plural(doubts, 'warning')}`,
  );
  return DONE;
}
