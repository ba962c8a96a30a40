/** Completes the addresses of a UDP link from the rest of the swarm file. */

import { bracketed } from '../../../src/runtime/format.ts';
import { isMapping } from '../../config/path.ts';
import { SSH_HOST } from '../transport.ts';
import { isLoopbackHost, parseUdpAddress } from './address.ts';
import { membersIn } from './validation.ts';

/** Zones may share one list of addresses. Members of other zones must not be reported as unknown. */
export function keepOwnAddresses(written: unknown, zone: unknown, zones: readonly unknown[]): void {
  if (!isMapping(written)) return;
  const idsOf = (one: unknown): string[] => Object.values(membersIn(one)).flat();
  const own = new Set(idsOf(zone));
  for (const id of zones.flatMap(idsOf)) if (!own.has(id)) delete written[id];
}

export function deriveAddresses(
  written: unknown,
  zone: unknown,
  sshHosts: ReadonlyMap<unknown, string>,
): ReturnType<typeof udpAddressesOf> | undefined {
  if (typeof written !== 'string' || !SSH_HOST.test(written)) return undefined;
  return udpAddressesOf(udpHosts(zone, sshHosts), written.replace(SSH_HOST, ''));
}

/**
 * A value for `radio.udp`, where `suffix` is the colon and the port. A template is preferred, because
 * it also covers the members that a board does not know yet.
 */
export function udpAddressesOf(
  hosts: ReadonlyMap<string, string>,
  suffix: string,
): string | Record<string, string> {
  const all = [...hosts];
  const [firstId, firstHost] = all[0] ?? ['%id', '%id.local'];
  const template = firstHost.replace(firstId, '%id');
  const fitsAll = all.every(([id, host]) => template.replace('%id', id) === host);
  if (fitsAll && template.includes('%id')) return bracketed(template) + suffix;
  return Object.fromEntries(all.map(([id, host]) => [id, bracketed(host) + suffix]));
}

/** A loopback or shared host is a tunnel, and an invalid one an alias. Neither is a board's address. */
function udpHosts(zone: unknown, ssh: ReadonlyMap<unknown, string>): Map<string, string> {
  const { running } = membersIn(zone);
  const users = Map.groupBy(running, (id) => ssh.get(id));
  const isOwn = (host: string): boolean =>
    users.get(host)!.length === 1 &&
    !isLoopbackHost(host) &&
    'host' in parseUdpAddress(`${bracketed(host)}:1`);
  return new Map(
    running.map((id) => {
      const host = ssh.get(id);
      return [id, host !== undefined && isOwn(host) ? host : `${id}.local`];
    }),
  );
}
