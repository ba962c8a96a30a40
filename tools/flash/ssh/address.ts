/** Validates a board's ssh address, in which `%id` stands for the member's id. */

import { FlashError } from '../flash-error.ts';

const PLAIN = /^([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9_[][\w.:%\]-]*$/;
const URL_FORM = /^ssh:\/\/([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9_[][\w.%:\]-]*?(:\d+)?\/?$/;

/** Throws a FlashError for an address that ssh would reject or read as an option. */
export function boardAddress(typed: string, id: string): string {
  const address = typed.replaceAll('%id', id);
  if (PLAIN.test(address) || URL_FORM.test(address)) return address;
  throw new FlashError(
    'refused',
    `'${address}' is not a valid SSH address; use user@host, ssh://user@host:port, or a host alias from ~/.ssh/config`,
  );
}

/** Whether the address is a template for several members. */
export function namesMembers(typed: string): boolean {
  return typed.includes('%id');
}
