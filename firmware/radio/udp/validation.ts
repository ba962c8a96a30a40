/** Validates the addresses of a UDP link against the members of the swarm file. */

import { isPassive, NAME_PATTERN } from '../../../src/protocol/index.ts';
import type { Finding } from '../../settings/finding.ts';
import { nearest, suggestion } from '../../settings/nearest.ts';
import { invalidValue, isMapping, type Path, pathText, valueAt } from '../../settings/path.ts';
import { writtenGuard } from '../../settings/written-members.ts';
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
export function membersIn(swarm: unknown): { running: string[]; passive: string[] } {
  const running = new Set<string>();
  const passive: string[] = [];
  for (const kind of ['robots', 'pads', 'corridors']) {
    const list = valueAt(swarm, [kind]);
    for (const member of Array.isArray(list) ? list : []) {
      if (!isMapping(member) || typeof member.id !== 'string') continue;
      if (!NAME_PATTERN.test(member.id)) continue;
      if (isPassive(writtenGuard(member, kind))) passive.push(member.id);
      else running.add(member.id);
    }
  }
  return { running: [...running], passive };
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
    const owner = owners.get(key);
    if (owner === undefined) {
      owners.set(key, entry);
      continue;
    }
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
