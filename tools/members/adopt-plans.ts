/** Shows the plans for a swarm's zones, asks about removals, and records the result. */

import { UserError } from '../../firmware/index.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import type { Confirm } from './ask-leader.ts';
import { type MembersPlan, saveLock } from './plan.ts';

/**
 * Load the swarm file again afterward. Rejects, and records nothing, if the owner declines. If the
 * owner cannot be asked, the removal comes up again in the next plan.
 */
export async function adoptPlans(
  plans: readonly MembersPlan[],
  confirm: Confirm,
  say: (line: string) => void,
): Promise<void> {
  recordPlans(
    plans,
    { isConfirmed: await confirmMembers(reviewMembers(plans), confirm, say) },
    say,
  );
}

/** What the owner sees of the plans. */
export interface MembersReview {
  readonly lines: readonly string[];
  readonly removed: readonly string[];
  readonly removesPad: boolean;
}

export function reviewMembers(plans: readonly MembersPlan[]): MembersReview {
  const removed = plans.flatMap((plan) => plan.removed);
  const removesPad = plans.some(({ lock }) =>
    lock.members.some(({ id, kind }) => kind === 'pad' && removed.includes(id)),
  );
  return { lines: planLines(plans), removed, removesPad };
}

/** Resolves to false if the owner cannot be asked, and rejects if the owner declines. */
export async function confirmMembers(
  { lines, removed, removesPad }: MembersReview,
  confirm: Confirm,
  say: (line: string) => void,
): Promise<boolean> {
  for (const line of lines) say(line);
  const ids = removed.join(', ');
  const consent =
    removed.length === 0
      ? 'yes'
      : await confirm(
          `the swarm file no longer lists ${ids}, which will be removed from the swarm`,
        );
  if (consent === 'no')
    throw new UserError(
      `canceled; nothing was changed. To keep ${ids}, restore the deleted lines`,
      'config',
    );
  const isConfirmed = consent === 'yes';
  if (!isConfirmed)
    say(
      `warning: not removing ${ids}${removesPad ? ', but robots use only the pads in the file' : ''}; confirm with --yes, or restore the deleted lines`,
    );
  return isConfirmed;
}

export function recordPlans(
  plans: readonly MembersPlan[],
  { isConfirmed }: { readonly isConfirmed: boolean },
  say: (line: string) => void,
): void {
  for (const { config, lock, unconfirmed } of plans) {
    const members = isConfirmed ? lock.members : unconfirmed;
    try {
      saveLock({ config, lock: { ...lock, members } });
    } catch (error) {
      say(
        `warning: cannot record the members, so keep their lines in order: ${errorMessage(error)}`,
      );
    }
  }
}

function planLines(plans: readonly MembersPlan[]): string[] {
  return [
    ...new Set(plans.flatMap(({ warnings }) => warnings.map((text) => `warning: ${text}`))),
    ...plans.flatMap(({ steps }) => steps.map((step) => `plan: ${step}`)),
  ];
}
