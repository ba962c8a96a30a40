/** Tells from two boards' configurations whether their members can hear each other. */

import { posix } from 'node:path';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import {
  isMapping,
  keyPath,
  parseKeyFile,
  parseSource,
  valueAt,
} from '../../../firmware/config/index.ts';
import { attempt } from '../../../firmware/index.ts';
import { linksIn, type Transport } from '../../../firmware/radio/index.ts';
import { SWARM_FILE } from './etc-files.ts';

export interface Network {
  /** The identifier of the swarm key, which survives rotations. Null if it cannot be read. */
  readonly namespace: string | null;
  /** The number of the key in use, which each rotation raises. */
  readonly keyId?: number;
  /** Members that have one of these in common share a link. */
  readonly links: readonly string[];
  readonly hub?: string;
  /** With a hub: the broker's URL. */
  readonly hubUrl?: string;
  /** With a hub: the broker's URL and the member's credentials. */
  readonly hubAccess?: string;
}

/** Returns a file of a board's configuration, or null if it does not exist. */
export type ReadEtc = (path: string) => Promise<string | null>;

/** Null for a board without a readable swarm file. */
export async function networkOf(id: string, read: ReadEtc): Promise<Network | null> {
  const text = (await read(SWARM_FILE)) ?? '';
  const swarm = attempt(() => parseSource(text, SWARM_FILE).value);
  if (valueAt(swarm, ['radio']) === undefined) return null;
  const named = async (...setting: string[]): Promise<string | null> => {
    const path = valueAt(swarm, setting);
    return typeof path === 'string' ? read(posix.normalize(keyPath(path, id))) : null;
  };
  const key = parseKeyFile((await named('key', 'file'))?.trim() ?? '');
  return {
    namespace: typeof key === 'string' ? null : Buffer.from(key.ring.namespace).toString('hex'),
    ...(typeof key !== 'string' && { keyId: key.ring.sendingId }),
    links: linksIn(swarm).flatMap(({ transport, written }) => endpoints(transport, written, id)),
    ...(valueAt(swarm, ['hub']) !== undefined && {
      hub: String(valueAt(swarm, ['hub'])),
      hubUrl: String(valueAt(swarm, ['telemetry', 'mqtt'])),
      hubAccess: [
        valueAt(swarm, ['telemetry', 'mqtt']),
        await named('broker', 'passwordFile'),
        await named('broker', 'caFile'),
      ].join('\n'),
    }),
  };
}

export type Separation = 'key' | 'link';

/** What keeps two networks apart. Empty if nothing is known to. */
export function separations(one: Network | null, other: Network | null): Separation[] {
  if (one === null || other === null) return [];
  const found: Separation[] = [];
  if (one.namespace && other.namespace && one.namespace !== other.namespace) found.push('key');
  // A common direct link does not count beside a hub, because the network may block it.
  const hasNewAccess = other.hubAccess !== undefined && other.hubAccess !== one.hubAccess;
  if (hasNewAccess || !one.links.some((link) => other.links.includes(link))) found.push('link');
  return found;
}

/** Whether the key of `installed` has been rotated since `wanted` was copied. */
export function hasNewerKey(installed: Network | null, wanted: Network | null): boolean {
  return (
    installed?.namespace === wanted?.namespace && (installed?.keyId ?? 0) > (wanted?.keyId ?? 0)
  );
}

/** Omits credentials and device paths, which do not change who is at the other end. */
function endpoints(transport: Transport, written: unknown, id: string): string[] {
  // The first hosted pad turns a template into a list, in which the member keeps its address.
  if (transport.unicast && typeof written === 'string')
    return endpoints(transport, { [id]: written.replaceAll('%id', id) }, id);
  if (typeof written === 'string') {
    const url = parseBrokerUrl(written);
    return [`${transport.name} ${typeof url === 'string' ? written : `${url.host}:${url.port}`}`];
  }
  const entries = Object.entries(isMapping(written) ? written : {});
  const texts = entries.filter(([name]) => name !== 'path').map((entry) => JSON.stringify(entry));
  return transport.unicast ? texts : [`${transport.name} ${texts.sort().join()}`];
}
