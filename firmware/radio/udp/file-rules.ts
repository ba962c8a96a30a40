/** Completes the addresses of a UDP link from the rest of the swarm file. */

import { bracketed } from '../../../src/common/format.ts';
import { boardOf } from '../../settings/board-of.ts';
import { isMapping } from '../../settings/path.ts';
import { SSH_HOST, type ZoneBoards } from '../transport.ts';
import { formatAddress, isLoopbackHost, parseUdpAddress } from './address.ts';
import { membersIn } from './validation.ts';

/** Zones may share one list of addresses. Members of other zones must not be reported as unknown. */
export function keepOwnAddresses(written: unknown, zone: unknown, zones: readonly unknown[]): void {
  if (!isMapping(written)) return;
  const idsOf = (one: unknown): string[] => Object.values(membersIn(one)).flat();
  const own = new Set(idsOf(zone));
  for (const id of zones.flatMap(idsOf)) if (!own.has(id)) delete written[id];
}

export function deriveAddresses(written: unknown, zone: unknown, boards: ZoneBoards): unknown {
  const owners = membersIn(zone).running.filter((id) => boardOf(boards, id) === id);
  const derived =
    typeof written === 'string' && SSH_HOST.test(written)
      ? udpAddressesOf(udpHosts(owners, boards.sshHosts), written.replace(SSH_HOST, ''))
      : undefined;
  return withHostedPads(derived ?? written, owners, boards) ?? derived;
}

/**
 * Gives each hosted pad without an address the next free port of its board. Members of every release
 * expect one member at each address, so the pads cannot share a port. Undefined if none is missing.
 */
function withHostedPads(
  written: unknown,
  owners: readonly string[],
  { hostedPads }: ZoneBoards,
): Record<string, unknown> | undefined {
  const isTemplate = typeof written === 'string';
  if (isTemplate ? suitsOneComputer(written) : !isMapping(written)) return undefined;
  const addresses: Record<string, unknown> = isTemplate
    ? Object.fromEntries(owners.map((id) => [id, written.replaceAll('%id', id)]))
    : { ...(written as object) };
  const missing = hostedPads.filter(([pad]) => !Object.hasOwn(addresses, pad));
  const parsed = (text: unknown) => parseUdpAddress(String(text));
  for (const [pad, host] of missing) {
    const board = parsed(addresses[host]);
    // The validation reports the address as it is written.
    if (!('host' in board)) return undefined;
    const taken = Object.values(addresses).map(parsed);
    let { port } = board;
    while (taken.some((one) => 'host' in one && one.host === board.host && one.port === port))
      port += 1;
    addresses[pad] = formatAddress({ host: board.host, port });
  }
  return missing.length > 0 ? addresses : undefined;
}

/** Whether a template already gives the members of one computer separate addresses. */
function suitsOneComputer(template: string): boolean {
  const [one, other] = ['1', '2'].map((id) => parseUdpAddress(template.replaceAll('%id', id)));
  if (!(one && 'host' in one && other && 'host' in other)) return false;
  return one.host === other.host || isLoopbackHost(one.host);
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
function udpHosts(ids: readonly string[], ssh: ReadonlyMap<unknown, string>): Map<string, string> {
  const users = Map.groupBy(ids, (id) => ssh.get(id));
  const isOwn = (host: string): boolean =>
    users.get(host)!.length === 1 &&
    !isLoopbackHost(host) &&
    'host' in parseUdpAddress(`${bracketed(host)}:1`);
  return new Map(
    ids.map((id) => {
      const host = ssh.get(id);
      return [id, host !== undefined && isOwn(host) ? host : `${id}.local`];
    }),
  );
}
