/**
 * Whether a swarm uses its hub, and what must change if it does not. Only ordinary settings of the
 * swarm file are involved, so members need not know what a hub is.
 */

import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parseBrokerUrl, UDP_PORT } from '../../firmware/config/choices.ts';
import {
  ADMINISTRATIVE_COMMANDS,
  BROKER_PORT,
  HUB_CREDENTIALS,
  parseSshAddress,
  type SwarmConfig,
  udpAddressesOf,
} from '../../firmware/config/index.ts';
import type { BrokerAddress } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrls } from '../../firmware/radio/index.ts';
import { bracketed } from '../../src/common/format.ts';

/** Top-level settings of a swarm file, as they are written. */
export type Settings = Readonly<Record<string, unknown>>;

export const TOKENS_FILE = 'monitor.tokens';
export const NOTIFY_FILE = 'notify.url';

/** The monitor's tokens are beside the swarm file, on the hub too. */
export function tokensPath({ file }: Pick<SwarmConfig, 'file'>): string {
  return join(dirname(file), TOKENS_FILE);
}

export function hostAndPort(host: string, port: number): string {
  return `${bracketed(host)}:${port}`;
}

export function secureBrokerUrl(host: string, port: number = BROKER_PORT): string {
  return `mqtts://${hostAndPort(host, port)}`;
}

/** Each URL once, those of the radio first. */
export function brokerUrlsOf({ links, telemetry }: SwarmConfig): string[] {
  return [...new Set([...radioBrokerUrls(links), ...(telemetry?.urls ?? [])])];
}

/** The broker that the swarm file names for telemetry, or else for the radio. */
export function mainBroker({ telemetry, links }: SwarmConfig): BrokerAddress | null {
  const url = telemetry?.urls[0] ?? links.find(({ mqtt }) => mqtt !== undefined)?.mqtt;
  return url === undefined ? null : (parseBrokerUrl(url) as BrokerAddress);
}

/** False without `hub`, and until `flash` has added the settings that belong to it. */
export function usesHub(config: SwarmConfig): boolean {
  return (
    config.hub !== undefined &&
    config.telemetry?.urls.length === 1 &&
    mainBroker(config)!.scheme === 'mqtts' &&
    hasGeneratedCredentials(config)
  );
}

export function hasGeneratedCredentials({
  broker: { passwordFile, caFile },
}: SwarmConfig): boolean {
  return passwordFile?.includes('%id') === true && basename(caFile ?? '') === 'ca.crt';
}

/**
 * The value of `radio.udp` for boards with these SSH addresses, by ID. Null if some share a host,
 * as they do behind a tunnel.
 */
export function udpSetting(
  addresses: ReadonlyMap<string, string>,
): string | Record<string, string> | null {
  const hosts = [...addresses].map(([id, ssh]) => [id, parseSshAddress(ssh)!.host] as const);
  if (new Set(hosts.map(([, host]) => host)).size < hosts.length) return null;
  return udpAddressesOf(new Map(hosts), `:${UDP_PORT}`);
}

export interface HubTarget {
  /** As it is written, possibly with `%hub`. */
  readonly url: string;
  /** The second link for a swarm that has only its broker, or null. */
  readonly udp: ReturnType<typeof udpSetting>;
  /** Creates the release key if necessary, and returns its public half. */
  readonly publicKey: () => string;
}

/** The settings that must change so that the swarm of the file `written` uses the hub. */
export function changedSettings(
  written: Settings,
  config: SwarmConfig,
  { url, udp, publicKey }: HubTarget,
): Settings {
  const before = [written.radio].flat() as readonly { readonly mqtt?: string }[];
  const telemetry = written.telemetry as { readonly mqtt: unknown } | null | undefined;
  const moved =
    before.find(({ mqtt }) => mqtt !== undefined && mqtt === telemetry?.mqtt) ??
    before.find(({ mqtt }) => mqtt !== undefined);
  const links: object[] = before.map((link) => (link === moved ? { mqtt: url } : link));
  if (moved && links.length === 1 && udp !== null) links.push({ udp });
  const wanted: Settings = {
    radio: links.length === 1 ? links[0] : links,
    telemetry: { ...telemetry, mqtt: url },
    broker: hasGeneratedCredentials(config) ? written.broker : HUB_CREDENTIALS,
    signedCommands: [...new Set([...(config.signedCommands ?? []), ...ADMINISTRATIVE_COMMANDS])],
    update: written.update ?? { publicKey: publicKey() },
  };
  return Object.fromEntries(
    Object.entries(wanted).filter(([key, value]) => !isDeepStrictEqual(value, written[key])),
  );
}
