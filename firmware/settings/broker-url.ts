/** The address and credentials of a broker: parses its URL, and formats it without the password. */

import { domainToASCII } from 'node:url';
import { attempt } from '../platform/errors.ts';

export interface BrokerAddress {
  readonly scheme: 'mqtt' | 'mqtts' | 'ws' | 'wss';
  readonly host: string;
  readonly port: number;
  /** The path and query of a WebSocket; '/' otherwise. */
  readonly path: string;
  readonly userName: string | null;
  readonly password: string | null;
  /** For messages: without user name and password. */
  readonly shown: string;
}

export interface BrokerCredentials {
  /** Null means the user and password in the URL, or none. */
  readonly user: string | null;
  readonly password: string | null;
  /** The path of the CA certificate, which is read at each connect. Null means the system's CAs. */
  readonly caFile: string | null;
}

/** For a broker that allows anonymous clients. */
export const NO_CREDENTIALS: BrokerCredentials = { user: null, password: null, caFile: null };

const DEFAULT_PORTS = { mqtt: 1883, mqtts: 8883, ws: 80, wss: 443 } as const;

function isScheme(text: string): text is BrokerAddress['scheme'] {
  return Object.hasOwn(DEFAULT_PORTS, text);
}

/** Returns the address, or an error message that never contains the password. */
export function parseBrokerUrl(url: string): BrokerAddress | string {
  const address = parseOne(url);
  return typeof address === 'string' && /[,; ]\s*(?:mqtts?|wss?):\/\//.test(url)
    ? 'found several URLs in one string; use a list: mqtt: [URL, URL] in telemetry, or radio: [{ mqtt: URL }, { mqtt: URL }]'
    : address;
}

function parseOne(url: string): BrokerAddress | string {
  const form = 'mqtt://HOST:1883 (or mqtts://, ws:// or wss://)';
  if (hasRawPassword(url))
    return 'the user name or password contains /, ? or #; encode these characters as %2F, %3F or %23';
  const [plain, network] = withoutNetwork(url);
  const parsed = URL.parse(plain);
  if (parsed === null) return `not a valid broker URL; use the form ${form}`;
  const scheme = parsed.protocol.replace(/:$/, '');
  if (!isScheme(scheme)) {
    return `unsupported broker URL scheme '${parsed.protocol}'; use the form ${form}`;
  }
  if (parsed.hostname === '') return `the broker URL has no host; use the form ${form}`;
  const hostname = resolvable(parsed.hostname).replace(/\]$/, `${network}]`);
  const port = parsed.port === '' ? DEFAULT_PORTS[scheme] : Number(parsed.port);
  const isWeb = scheme === 'ws' || scheme === 'wss';
  const path = isWeb ? `${parsed.pathname || '/'}${parsed.search}` : '/';
  if (!isWeb && !['', '/'].includes(parsed.pathname)) {
    return `an ${scheme}:// URL cannot have a path ('${parsed.pathname}'); remove it, or use ws:// for a WebSocket`;
  }
  try {
    return {
      scheme,
      host: hostname.replace(/^\[(.*)\]$/, '$1'),
      port,
      path,
      userName: parsed.username === '' ? null : decodeURIComponent(parsed.username),
      password: parsed.password === '' ? null : decodeURIComponent(parsed.password),
      shown: `${scheme}://${hostname}:${port}${isWeb ? parsed.pathname : ''}`,
    };
  } catch {
    return 'the user name or password contains %; encode it as %25';
  }
}

/** Splits off the IPv6 zone in an address such as [fe80::1%wlan0], which the URL parser rejects. */
function withoutNetwork(url: string): readonly [url: string, network: string] {
  const [all, before = '', network = ''] =
    /^([^[/?#]*\/\/[^[/?#]*\[[\da-f:.]+)%(?:25)?([\w.-]+)(?=\])/i.exec(url) ?? [];
  return all === undefined ? [url, ''] : [before + url.slice(all.length), `%${network}`];
}

/** For non-web schemes, the URL parser percent-encodes letters (%C3%BC), which resolvers reject. */
function resolvable(hostname: string): string {
  if (!/%[89A-F]/i.test(hostname)) return hostname;
  return attempt(() => domainToASCII(decodeURIComponent(hostname))) || hostname;
}

/**
 * Detects a URL such as mqtt://me:2024#hut@hub, which parses as the host `me` at port 2024. If the
 * first part is a plausible broker address, the URL worked in a release and is accepted.
 */
function hasRawPassword(url: string): boolean {
  if (!mayHaveRawPassword(url)) return false;
  const parsed = URL.parse(url);
  if (parsed === null || (!parsed.protocol.startsWith('ws') && parsed.pathname.length > 1))
    return true;
  const isAddress = /[.:]|^localhost$/.test(parsed.hostname) || USUAL_PORTS.includes(parsed.port);
  return !isAddress && !parsed.search.includes('=');
}

const USUAL_PORTS = ['80', '443', '1883', '8080', '8083', '8084', '8883', '9001'];

/** The URL has an @ after its host. */
export function mayHaveRawPassword(url: string): boolean {
  const [, scheme = '', rest = ''] = /^(\w*):\/\/(.*)$/s.exec(url) ?? [];
  const authority = rest.split(/[/?#]/, 1)[0]!;
  if (!rest.slice(authority.length).includes('@')) return false;
  // The path of a WebSocket may have an @.
  return !scheme.startsWith('ws') || (authority.includes(':') && !authority.includes('@'));
}

/** Whether the connection uses TLS. */
export function isSecure({ scheme }: BrokerAddress): boolean {
  return scheme === 'mqtts' || scheme === 'wss';
}

/** A broker's URL without its user name and password. */
export function shownUrl(url: string): string {
  const address = parseBrokerUrl(url);
  return typeof address === 'string' ? url : address.shown;
}
