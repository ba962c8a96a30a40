/**
 * The guarantees that depend on the quorums of the guard `hub`: S4, S5, S6 and S10
 * (docs/inside/verification.md, "The guard hub").
 */
import { compareFences, type Fence, type MemberIndex, NO_FENCE } from '../../src/protocol/index.ts';

export type HubFact =
  /** A robot enters with the ADMITs of these disks. */
  | { readonly kind: 'entered-by'; readonly fence: Fence; readonly disks: readonly number[] }
  | { readonly kind: 'lost-disk'; readonly by: MemberIndex; readonly isHub: boolean }
  /** A member has switched to another roster or guard. */
  | { readonly kind: 'changed'; readonly isAddition: boolean }
  /** A robot sends ENTER. */
  | { readonly kind: 'asked'; readonly fence: Fence }
  /** The hub has confirmed a hold, or the operator has ended it. */
  | { readonly kind: 'confirmed' | 'reopened' };

export interface HubHistory {
  /** By disk: the newest entry that it was a part of the quorum for. */
  readonly entered: Readonly<Record<number, Fence>>;
  readonly hasLostDisk: boolean;
  readonly hasChanged: boolean;
  readonly hasAddedRobot: boolean;
  /** The newest fence of any ENTER. */
  readonly asked: Fence;
  /** Its value when the current hold was confirmed; null without a confirmed hold. */
  readonly heldAfter: Fence | null;
}

export const NO_HUB_HISTORY: HubHistory = {
  entered: {},
  hasLostDisk: false,
  hasChanged: false,
  hasAddedRobot: false,
  asked: NO_FENCE,
  heldAfter: null,
};

/** Returns the next history, or the violated invariant. */
export function hubHistoryAfter(history: HubHistory, fact: HubFact): HubHistory | string {
  switch (fact.kind) {
    case 'entered-by':
      return afterEntry(history, fact.fence, fact.disks);
    case 'lost-disk':
      return { ...history, hasLostDisk: true, heldAfter: fact.isHub ? null : history.heldAfter };
    case 'changed':
      return {
        ...history,
        hasChanged: true,
        hasAddedRobot: history.hasAddedRobot || fact.isAddition,
      };
    case 'asked':
      if (compareFences(fact.fence, history.asked) <= 0) return history;
      return { ...history, asked: fact.fence };
    case 'confirmed':
      return { ...history, heldAfter: history.heldAfter ?? history.asked };
    case 'reopened':
      return { ...history, heldAfter: null };
  }
}

function afterEntry(
  history: HubHistory,
  fence: Fence,
  disks: readonly number[],
): HubHistory | string {
  const { entered, hasLostDisk, hasChanged, heldAfter } = history;
  // An ADMIT that was in flight at the confirmation may still arrive.
  if (heldAfter && compareFences(fence, heldAfter) > 0)
    return 'S6: a robot begins an entry after a confirmed hold, and is admitted';
  const mayBeApart = hasLostDisk || hasChanged;
  const earlier = mayBeApart
    ? disks.flatMap((disk) => entered[disk] ?? [])
    : Object.values(entered);
  if (earlier.some((other) => compareFences(fence, other) <= 0))
    return 'S4: a robot enters with an outdated fencing token';
  const own = Object.fromEntries(disks.map((disk) => [disk, fence]));
  return { ...history, entered: { ...entered, ...own } };
}

/** Whether bodies with these quorums are an exception to S10: no disk can know of two of them. */
export function mayMeet(
  { hasLostDisk, hasAddedRobot }: HubHistory,
  quorums: readonly (readonly number[])[],
): boolean {
  const disks = quorums.flat();
  return (hasLostDisk || hasAddedRobot) && new Set(disks).size === disks.length;
}

export function sortedSet(disks: readonly number[]): number[] {
  return [...new Set(disks)].sort((a, b) => a - b);
}
