/** Reads the option --ssh of `roost init`. */

import { isSshTemplate, parseSshAddress } from '../../../firmware/config/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import type { NewSwarm } from './new-swarm.ts';

/**
 * `typed` is a list of ID=ADDRESS and a template, or of addresses in the order of `ids`. A single
 * address is that of `main`. Throws ExitError.
 */
export function parseAddresses(
  typed: string,
  ids: readonly string[],
  main: string,
): Pick<NewSwarm, 'ssh' | 'ownSsh'> {
  const refuse = (what: string): never => {
    const list = ids.slice(0, 3).map((id, index) => `${id}=pi@192.168.1.${21 + index}`);
    throw new ExitError(
      `--ssh: ${what}; use, for example, --ssh pi@%id.local or --ssh ${list.join()}`,
      EXIT.usage,
    );
  };
  const ownSsh = new Map<string, string>();
  const unnamed: string[] = [];
  let template: string | undefined;
  for (const item of typed.split(',')) {
    const [, id, address = ''] = /^(?:([\w-]+)=)?(.*)$/s.exec(item.trim())!;
    if (!isSshTemplate(address)) refuse(`'${address}' is not an SSH address`);
    if (id === undefined && address.includes('%id')) template = address;
    else if (id === undefined) unnamed.push(address);
    else if (!ids.includes(id)) refuse(`${id} is not a member with a board`);
    else if (ownSsh.has(id)) refuse(`${id} has two addresses`);
    else ownSsh.set(id, address.replaceAll('%id', id));
  }
  const rest = ids.filter((id) => !ownSsh.has(id));
  const owners = unnamed.length === 1 && rest.includes(main) ? [main] : rest;
  if (unnamed.length > 0 && unnamed.length !== owners.length)
    refuse(`expected one address for each of ${ids.join(', ')}`);
  for (const [index, address] of unnamed.entries()) ownSsh.set(owners[index]!, address);
  const all = [...ownSsh.values()];
  const repeated = all.find((address, index) => all.indexOf(address) !== index);
  if (repeated !== undefined)
    refuse(`${repeated} is given twice, but a board runs only one member`);
  if (template !== undefined || ownSsh.size === ids.length) return { ssh: template, ownSsh };
  const { user } = parseSshAddress(all[0]!)!;
  return { ssh: `${user === null ? '' : `${user}@`}%id.local`, ownSsh };
}
