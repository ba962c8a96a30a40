/** Which commands a member accepts only with a signature. */

import { ORDER_NAMES, type OrderName } from '../../src/roles/member/orders.ts';
import { memberOrderOf } from './member-order.ts';

/** The names in the setting `signedCommands`. Stating `repair` changes nothing. */
export const SIGNED_NAMES = ['repair', ...ORDER_NAMES] as const;
export type SignedName = (typeof SIGNED_NAMES)[number];

/** A repair needs no vote, so it alone could split the robots that guard a pad into two groups. */
export function mustBeSigned(
  { signedCommands = [] }: { readonly signedCommands?: readonly SignedName[] | undefined },
  { verb, change = '' }: { readonly verb: OrderName; readonly change?: string },
): boolean {
  return signedCommands.includes(verb) || memberOrderOf(change)?.repairs !== undefined;
}
