/** Completes the addresses of a UDP link from the rest of the swarm file, and validates them. */

import { bracketed } from '../../../src/common/format.ts';
import { isPassive, NAME_PATTERN } from '../../../src/protocol/index.ts';
import type { Finding } from '../../settings/finding.ts';
import { nearest, suggestion } from '../../settings/nearest.ts';
import { invalidValue, isMapping, type Path, pathText, valueAt } from '../../settings/path.ts';
import { boardOf } from '../../settings/swarm-config.ts';
import { namedMembersOf, writtenGuard } from '../../settings/written-members.ts';
import { SSH_HOST, type ZoneBoards } from '../transport.ts';
import {
  EXAMPLE_PORT,
  formatAddress,
  isLoopbackHost,
  literalIp,
  parseUdpAddress,
  type UdpAddress,
} from './address.ts';

/** A member's address, and the setting that it comes from. */
interface MemberAddress extends UdpAddress {
  readonly id: string;
  readonly path: Path;
}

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

/** `swarm` may be invalid: values of the wrong type are skipped. */
export function validateUdp(swarm: unknown, path: Path): Finding[] {
  const written = valueAt(swarm, path);
  if (typeof written !== 'string' && !isMapping(written)) return [];
  const { running, passive } = membersIn(swarm);
  const { entries, findings } = parseAll(written, running, path);
  return [
    ...(isMapping(written) ? compareIds(Object.keys(written), running, passive, path) : []),
    ...findings,
    ...sharedAddresses(entries, path),
    ...mixedScopes(entries),
  ];
}

export function udpWarnings(written: unknown, path: Path): Finding[] {
  const texts = isMapping(written) ? Object.entries(written) : [[null, written] as const];
  for (const [id, text] of texts) {
    const address = parseUdpAddress(String(text).replaceAll('%id', id ?? '1'));
    if (!('host' in address) || address.port >= 1024) continue;
    const what = `UDP port ${address.port} requires privileges that Roost's services do not have`;
    const fix = `use port 1024 or higher, such as ${EXAMPLE_PORT}`;
    return [{ path: id === null ? path : [...path, id], what, fix }];
  }
  return [];
}

/** The ids of the members that run a process, and of the pads and corridors that do not. */
function membersIn(swarm: unknown): { running: string[]; passive: string[] } {
  const members = namedMembersOf(swarm).filter(({ id }) => NAME_PATTERN.test(id));
  const { running = [], passive = [] } = Object.groupBy(members, ({ member, path }) =>
    isPassive(writtenGuard(member, String(path[0]))) ? 'passive' : 'running',
  );
  return {
    running: [...new Set(running.map(({ id }) => id))],
    passive: passive.map(({ id }) => id),
  };
}

function parseAll(written: string | Record<string, unknown>, ids: readonly string[], at: Path) {
  const entries: MemberAddress[] = [];
  const findings: Finding[] = [];
  for (const id of ids) {
    const [text, path] =
      typeof written === 'string' ? [written, at] : [valueAt(written, [id]), [...at, id]];
    if (typeof text !== 'string') continue;
    const address = parseUdpAddress(text.replaceAll('%id', id));
    if ('host' in address) {
      entries.push({ ...address, id, path });
      continue;
    }
    const isIdAtFault = ['a', '1'].some((other) => {
      return 'host' in parseUdpAddress(text.replaceAll('%id', other));
    });
    if (isIdAtFault) {
      const what = `${invalidValue(path, text.replaceAll('%id', id))} for member ${id} (${address.problem})`;
      const fix = `rename ${id}, or list the addresses by member: udp: { ${id}: "10.0.0.11:${EXAMPLE_PORT}", ... }`;
      findings.push({ path, what, fix });
    } else {
      // A password may precede an @ even without a scheme.
      const shown = text.includes('@')
        ? `invalid value for ${pathText(path)}`
        : invalidValue(path, text);
      const what = `${shown} (${address.problem})`;
      findings.push({ path, what, fix: address.fix });
    }
  }
  return { entries, findings: typeof written === 'string' ? findings.slice(0, 1) : findings };
}

function compareIds(
  keys: readonly string[],
  running: readonly string[],
  passive: readonly string[],
  path: Path,
): Finding[] {
  // The list of members is invalid, which is reported elsewhere.
  if (running.length === 0) return [];
  const unknown = keys.filter((key) => !running.includes(key) && !passive.includes(key));
  const missing = running.filter((id) => !keys.includes(id));
  const findings: Finding[] = unknown.map((key) => ({
    path: [...path, key],
    atKey: true,
    what: `unknown member '${key}'`,
    fix:
      missing.length > 0
        ? suggestion(key, missing)
        : `remove it, or use one address pattern for all members: udp: "%id.local:${EXAMPLE_PORT}"`,
  }));
  const misspelled = unknown.map((key) => nearest(key, missing));
  const absent = missing.filter((id) => !misspelled.includes(id));
  if (absent.length === 0) return findings;
  const what = `${pathText(path)} has no address for ${absent.join(', ')}`;
  const fix = `add a host and port, for example ${absent[0]}: "10.0.0.11:${EXAMPLE_PORT}"`;
  return [...findings, { path, atKey: true, what, fix }];
}

function sharedAddresses(entries: readonly MemberAddress[], linkPath: Path): Finding[] {
  const owners = new Map<string, MemberAddress>();
  const findings: Finding[] = [];
  for (const entry of entries) {
    const { id, host, port, path } = entry;
    const key = formatAddress({ host: literalIp(host) ?? host.replace(/\.$/, ''), port });
    const owner = owners.getOrInsert(key, entry);
    if (owner === entry) continue;
    const what = `${owner.id} and ${id} have the same UDP address, ${formatAddress(entry)}`;
    if (path !== linkPath) {
      const fix = 'give each member its own host or port';
      findings.push({ path, also: [owner.path], what, fix });
      continue;
    }
    const list = `{ ${owner.id}: "127.0.0.1:7441", ${id}: "127.0.0.1:7442", ... }`;
    const fix = `give each member its own host, as in "%id.local:${port}", or list the addresses by member: udp: ${list}`;
    return [{ path, what, fix }];
  }
  return findings;
}

function mixedScopes(entries: readonly MemberAddress[]): Finding[] {
  const local = entries.find(({ host }) => isLoopbackHost(host));
  const remote = entries.find(({ host }) => !isLoopbackHost(host));
  if (local === undefined || remote === undefined) return [];
  const what = `${local.id} has a loopback address, which ${remote.id} at ${remote.host} cannot reach`;
  const fix = `use the network address of ${local.id}, or use loopback addresses for all members`;
  return [{ path: local.path, also: [remote.path], what, fix }];
}
