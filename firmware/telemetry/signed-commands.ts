/** Which commands a member accepts only with a signature. */

import type { OrderName } from '../../src/roles/member/orders.ts';
import type { SignedName } from '../settings/swarm-config.ts';
import { memberOrderOf } from './member-order.ts';

/** Commands that do all that another one does, and would otherwise bypass its protection. */
const INCLUDED: Partial<Record<OrderName, readonly OrderName[]>> = {
  disable: ['hold', 'park'],
  enable: ['resume'],
};

/** A repair needs no vote, so it alone could split the robots that guard a pad into two groups. */
export function mustBeSigned(
  { signedCommands = [] }: { readonly signedCommands?: readonly SignedName[] | undefined },
  { verb, change = '' }: { readonly verb: OrderName; readonly change?: string },
): boolean {
  const isNamed = [verb, ...(INCLUDED[verb] ?? [])].some((name) => signedCommands.includes(name));
  return isNamed || memberOrderOf(change)?.repairs !== undefined;
}
