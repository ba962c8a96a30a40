/** Reads the option --ssh of `roost init`. */

import { isSshTemplate, parseSshAddress } from '../../firmware/config/index.ts';
import { usageError } from '../cli/errors.ts';
import type { NewSwarm } from './new-swarm.ts';

/**
 * `typed` is a list of ID=ADDRESS and a template, or of addresses in the order of `ids`. A single
 * address is that of `main`. `hosted` get the address of `main` unless they have one. Throws ExitError.
 */
export function parseAddresses(
  typed: string,
  ids: readonly string[],
  main: string,
  hosted: readonly string[] = [],
): Pick<NewSwarm, 'ssh' | 'ownSsh'> {
  const refuse = (what: string): never => {
    const list = ids.slice(0, 3).map((id, index) => `${id}=pi@192.168.1.${21 + index}`);
    throw usageError(
      `--ssh: ${what}; use, for example, --ssh pi@%id.local or --ssh ${list.join()}`,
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
  const open = ids.filter((id) => !ownSsh.has(id));
  const isShort = unnamed.length < open.length;
  const rest = isShort ? open.filter((id) => !hosted.includes(id)) : open;
  const owners = unnamed.length === 1 && rest.includes(main) ? [main] : rest;
  if (unnamed.length > 0 && unnamed.length !== owners.length)
    refuse(`expected one address for each of ${ids.join(', ')}`);
  for (const [index, address] of unnamed.entries()) ownSsh.set(owners[index]!, address);
  const sharing = hosted.filter((id) => !ownSsh.has(id) || ownSsh.get(id) === ownSsh.get(main));
  for (const id of sharing) ownSsh.delete(id);
  const all = [...ownSsh.values()];
  const repeated = all.find((address, index) => all.indexOf(address) !== index);
  if (repeated !== undefined)
    refuse(`${repeated} is given twice, but only the hub's unwired pads can share a board`);
  const isComplete = ownSsh.size + sharing.length === ids.length;
  const ssh = template ?? (isComplete ? undefined : defaultTemplate(all[0]!));
  for (const id of sharing) ownSsh.set(id, ownSsh.get(main) ?? ssh!.replaceAll('%id', main));
  return { ssh, ownSsh };
}

function defaultTemplate(address: string): string {
  const { user } = parseSshAddress(address)!;
  return `${user === null ? '' : `${user}@`}%id.local`;
}
