/**
 * The settings that follow from others. A board has one address, its `ssh`, for which `%host` stands
 * in `radio.udp`, and `%hub` in a broker's URL. Boards receive the results, as every release reads them.
 */

import { bracketed } from '../../src/common/format.ts';
import { SSH_HOST } from '../radio/transport.ts';
import { linksIn } from '../radio/transports.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, valueAt } from '../settings/path.ts';
import type { Source } from '../settings/source.ts';
import type { HostedPads } from '../settings/swarm-config.ts';
import { namedMembersOf, writtenSsh } from '../settings/written-members.ts';
import { brokerUrlPaths } from './broker-entry.ts';
import { parseSshAddress } from './ssh-entry.ts';

export interface ZoneSource extends Source {
  /** The settings of the hub's zone, in a file with several. */
  readonly hubZone?: Source['value'] | undefined;
}

interface Derived {
  readonly path: Path;
  readonly to: unknown;
}

const HUB = /(?<=^\w+:\/\/)%hub(?=[:/]|$)/;

/** Whether a written URL or UDP address follows `ssh`. */
export function isDerivedAddress(written: unknown): boolean {
  return typeof written === 'string' && (HUB.test(written) || SSH_HOST.test(written));
}

/** Completes the zone in place, and returns the changes. `set` must already be applied. */
export function deriveSettings(
  { value, hubZone = value }: ZoneSource,
  set: readonly string[],
  hostedPads: HostedPads = [],
): Derived[] {
  const derived: Derived[] = [];
  const { hub, ssh } = value;
  const home = set.some((one) => one.startsWith('ssh=')) ? { ...hubZone, ssh } : hubZone;
  if (typeof hub === 'string') {
    const host = sshHosts(home).get(hub) ?? `${hub}.local`;
    for (const path of hubUrlPaths(value))
      derived.push({ path, to: String(valueAt(value, path)).replace(HUB, bracketed(host)) });
  }
  for (const { transport, path, written } of linksIn(value)) {
    const to = transport.derive?.(written, value, { sshHosts: sshHosts(value), hostedPads });
    if (to !== undefined) derived.push({ path, to });
  }
  for (const { path, to } of derived)
    Object.assign(valueAt(value, path.slice(0, -1)) as object, { [path.at(-1)!]: to });
  // A bridge is mostly for Home Assistant, so it turns discovery on by default.
  const { bridge, telemetry } = value;
  if (bridge === undefined || !isMapping(telemetry) || 'homeAssistant' in telemetry) return derived;
  telemetry.homeAssistant = true;
  const others = derived.filter(({ path }) => path[0] !== 'telemetry');
  return [...others, { path: ['telemetry'], to: telemetry }];
}

/** Reports what `deriveSettings` could not complete. */
export function validateDerived(value: unknown): Finding[] {
  const what = '%hub stands for the address of the hub, but the file names no hub';
  const fix = "replace %hub with the broker's hostname, or add for example hub: p1";
  return hubUrlPaths(value).map((path) => ({ path, what, fix }));
}

function hubUrlPaths(value: unknown): Path[] {
  return [...brokerUrlPaths(value), ['bridge'], ['bridge', 'mqtt']].filter((path) => {
    const url = valueAt(value, path);
    return typeof url === 'string' && HUB.test(url);
  });
}

/** By ID, for the members that have a valid address. */
function sshHosts(zone: unknown): Map<unknown, string> {
  const hosts = new Map<unknown, string>();
  for (const one of namedMembersOf(zone)) {
    const address = parseSshAddress(writtenSsh(zone, one) ?? '');
    if (address !== null) hosts.set(one.id, address.host);
  }
  return hosts;
}
