/**
 * Test sequences as data: each step has an action and an expected result. The runner reports what
 * it observes and stops at the first failure. The sequences themselves are in docking.ts.
 */

import type { LedPattern } from '../../hardware/drivers/led-patterns.ts';
import { formatSeconds } from '../../src/runtime/format.ts';
import { type Ground, waitFor } from './ground.ts';
import { confirm, DONE, failed, type Outcome } from './talk.ts';

export type Act =
  | { readonly do: 'nothing' }
  | { readonly do: 'led'; readonly pattern: LedPattern }
  | { readonly do: 'approach' | 'leave' }
  | { readonly do: 'relay'; readonly closed: boolean };

export interface Step<Readings> {
  readonly title: string;
  /** A question to confirm first, for steps that move or power something. */
  readonly confirm?: string;
  readonly act: Act;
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

export interface Hands<Readings> {
  readings(): Readings;
  /** Returns a failure, or null on success. */
  act(act: Act): Promise<Outcome | null>;
}

type Place = Omit<Ground, 'bench' | 'file'>;

export async function runSteps<Readings>(
  steps: readonly Step<Readings>[],
  hands: Hands<Readings>,
  ground: Place,
): Promise<Outcome> {
  let doubts = 0;
  for (const [index, step] of steps.entries()) {
    const { talk } = ground;
    talk.say(`${index + 1}/${steps.length} ${step.title}`);
    if (ground.isStopped()) return failed('stopped', 'timeout');
    const refusal = step.confirm === undefined ? null : await confirm(ground, step.confirm);
    const trouble = refusal ?? (await hands.act(step.act));
    if (trouble !== null) return trouble;
    const { expect } = step;
    if (expect === undefined) continue;
    const isSeen = await waitFor(ground, () => expect.isSeen(hands.readings()), expect.withinMs);
    const found = expect.found === undefined ? '' : `: ${expect.found(hands.readings())}`;
    if (isSeen) talk.say(`    seen: ${expect.what}${found}`);
    else if (ground.isStopped()) return failed('stopped', 'timeout');
    else if (expect.otherwise === undefined) {
      const within = formatSeconds(expect.withinMs, 1);
      return failed(`NOT seen within ${within}: ${expect.what}${found}`, 'timeout');
    } else {
      doubts += 1;
      talk.say(`    NOT seen: ${expect.what}${found}; ${expect.otherwise}`);
    }
  }
  ground.talk.say(
    doubts === 0 ? 'all steps done, all as it should be' : `all steps done, ${doubts} in doubt`,
  );
  return DONE;
}
