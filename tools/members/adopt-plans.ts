/** Shows the plans for a swarm's zones, asks about removals, and records the result. */

import { UserError } from '../../firmware/index.ts';
import { saveLock } from '../../firmware/member/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { type Confirm, unconfirmedText } from '../cli/questions.ts';
import type { MembersPlan } from './plan.ts';

/** Load the swarm file again afterward. Rejects, and records nothing, unless removals are confirmed. */
export async function adoptPlans(
  plans: readonly MembersPlan[],
  confirm: Confirm,
  say: (line: string) => void,
): Promise<void> {
  await confirmMembers(reviewMembers(plans), confirm, say);
  recordPlans(plans, say);
}

/** What the owner sees of the plans. */
export interface MembersReview {
  readonly lines: readonly string[];
  readonly removed: readonly string[];
}

export function reviewMembers(plans: readonly MembersPlan[]): MembersReview {
  const warnings = new Set(
    plans.flatMap((plan) => plan.warnings.map((text) => `warning: ${text}`)),
  );
  const steps = plans.flatMap((plan) => plan.steps.map((step) => `plan: ${step}`));
  return { lines: [...warnings, ...steps], removed: plans.flatMap((plan) => plan.removed) };
}

/** Rejects with a UserError unless the owner confirms the removals. */
export async function confirmMembers(
  { lines, removed }: MembersReview,
  confirm: Confirm,
  say: (line: string) => void,
): Promise<void> {
  for (const line of lines) say(line);
  const ids = removed.join(', ');
  const question = {
    statement: `the swarm file no longer lists ${ids}, which will be removed from the swarm`,
  };
  if (removed.length > 0 && !(await confirm(question)))
    throw new UserError(
      `${unconfirmedText(question)}. To keep ${ids}, restore the deleted lines. Nothing was changed`,
      'config',
    );
}

export function recordPlans(plans: readonly MembersPlan[], say: (line: string) => void): void {
  for (const plan of plans) {
    try {
      saveLock(plan);
    } catch (error) {
      say(
        `warning: cannot record the members, so keep their lines in order: ${errorMessage(error)}`,
      );
    }
  }
}
