/** Validates a board's ssh address, in which `%id` stands for the member's id. */

import { parseSshAddress, SSH_FORMS, sshDestination } from '../../../firmware/config/index.ts';
import { FlashError } from '../flash-error.ts';

/** Throws a FlashError for an address that ssh would reject or read as an option. */
export function boardAddress(typed: string, id: string): string {
  const address = typed.replaceAll('%id', id);
  if (parseSshAddress(address) !== null) return sshDestination(address);
  throw new FlashError('refused', `'${address}' is not a valid SSH address; ${SSH_FORMS}`);
}

/** Whether the address is a template for several members. */
export function namesMembers(typed: string): boolean {
  return typed.includes('%id');
}
