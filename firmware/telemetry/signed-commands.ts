/** The names in the setting `signedCommands`, and the commands that each one covers. */

import { ORDER_NAMES, type OrderName } from '../../src/roles/member/orders.ts';
import { memberOrderOf } from './member-order.ts';

interface Covered {
  readonly verb: OrderName;
  readonly change?: string;
}

/** Sets of commands that have a name besides the names of single commands. */
const GROUPS = {
  repair: ({ change }) => change !== undefined && memberOrderOf(change)?.repairs !== undefined,
} satisfies Record<string, (order: Covered) => boolean>;

type GroupName = keyof typeof GROUPS;
export type SignedName = OrderName | GroupName;

export const SIGNED_NAMES: readonly SignedName[] = [
  ...(Object.keys(GROUPS) as GroupName[]),
  ...ORDER_NAMES,
];

export function mustBeSigned(
  { signedCommands = [] }: { readonly signedCommands?: readonly SignedName[] | undefined },
  order: Covered,
): boolean {
  return signedCommands.some((name) =>
    Object.hasOwn(GROUPS, name) ? GROUPS[name as GroupName](order) : name === order.verb,
  );
}
