/** The address of a board as it was typed: what ssh takes, with `%id` for the id of the member. */

import { FlashError } from '../flash-error.ts';

const PLAIN = /^([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9_[][\w.:%\]-]*$/;
const URL_FORM = /^ssh:\/\/([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9_[][\w.%:\]-]*?(:\d+)?\/?$/;

/** Throws a FlashError for what ssh would take as an option, or not take at all. */
export function boardAddress(typed: string, id: string): string {
  const address = typed.replaceAll('%id', id);
  if (PLAIN.test(address) || URL_FORM.test(address)) return address;
  throw new FlashError(
    'refused',
    `'${address}' is no address for ssh; write user@host, ssh://user@host:port, or a name of ~/.ssh/config`,
  );
}

/** Whether addresses can be made of it for several members. */
export function namesMembers(typed: string): boolean {
  return typed.includes('%id');
}
