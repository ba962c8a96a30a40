/** Parses and classifies the `host:port` addresses of the UDP transport. */

import { isIPv4, isIPv6, SocketAddress } from 'node:net';
import { bracketed } from '../../../src/common/format.ts';
import type { LinkConfigs } from '../../settings/swarm-config.ts';

export const EXAMPLE_PORT = 7440;

export interface UdpAddress {
  /** A lower-case host name, or an IP address in canonical form and without brackets. */
  readonly host: string;
  readonly port: number;
}

/** Why a text is not a usable address. */
export interface AddressError {
  readonly problem: string;
  readonly fix: string;
}

/** The address of a member, or null if the link has no valid one for this id. */
export function udpAddressOf({ udp }: LinkConfigs['udp'], id: string): UdpAddress | null {
  const text = typeof udp === 'string' ? udp : Object.hasOwn(udp, id) ? udp[id]! : null;
  const address = text === null ? null : parseUdpAddress(text.replaceAll('%id', id));
  return address !== null && 'host' in address ? address : null;
}

export function formatAddress({ host, port }: UdpAddress): string {
  return `${bracketed(host)}:${port}`;
}

/** Whether the host is loopback by definition, without asking a resolver (RFC 6761). */
export function isLoopbackHost(host: string): boolean {
  if (isIPv4(host)) return host.startsWith('127.');
  return host === '::1' || /(^|\.)localhost\.?$/.test(host);
}

/** The IP address of a host that needs no lookup, or null. */
export function literalIp(host: string): string | null {
  if (host.includes(':') || isIPv4(host)) return host;
  return isLoopbackHost(host) ? '127.0.0.1' : null;
}

/** Accepts `name:port`, `a.b.c.d:port`, `[IPv6]:port` and `[IPv6%interface]:port`. Never throws. */
export function parseUdpAddress(text: string): UdpAddress | AddressError {
  if (text.includes('://') || text.includes('@'))
    return {
      problem: 'it is a URL',
      fix: `use only a host and a port, for example "%id.local:${EXAMPLE_PORT}"`,
    };
  const match = /^(\[[^\]]*\]|[^:[\]]*)(?::([^:]*))?$/.exec(text);
  if (match === null) {
    const fix = `use host:port, and put an IPv6 address in brackets, for example "[fd00::1]:${EXAMPLE_PORT}"`;
    return { problem: 'cannot separate the host from the port', fix };
  }
  const [, written = '', digits = ''] = match;
  if (written === '' || (digits === '' && /^\d+$/.test(written)))
    return {
      problem: 'the host is missing',
      fix: `use host:port, for example "%id.local:${EXAMPLE_PORT}"`,
    };
  const host = written.startsWith('[') ? parseIPv6(written.slice(1, -1)) : parseHost(written);
  if (typeof host !== 'string') return host;
  if (digits === '')
    return { problem: 'the port is missing', fix: `append one, such as :${EXAMPLE_PORT}` };
  const port = /^\d{1,5}$/.test(digits) ? Number(digits) : 0;
  if (port < 1 || port > 65_535)
    return { problem: 'the port is not valid', fix: 'use a number from 1 to 65535' };
  return { host, port };
}

/** The canonical form of an IP address that one host can have, or null. */
export function unicastIp(text: string): string | null {
  const host = text.includes(':') ? parseIPv6(text) : isIPv4(text) ? parseHost(text) : null;
  return typeof host === 'string' ? host : null;
}

function parseHost(text: string): string | AddressError {
  if (isIPv4(text)) {
    const first = Number.parseInt(text, 10);
    if (first === 0) return notUnicast('an unspecified');
    if (first >= 240) return notUnicast('a broadcast or reserved');
    return first >= 224 ? notUnicast('a multicast') : text;
  }
  const name = text.replace(/\.$/, '');
  // The system's resolver would read 10.1 or 0x7f.1 as an address, and 010 as octal.
  if (/(^|\.)(\d+|0x[\da-f]*)$/i.test(name)) {
    const fix = 'use four numbers from 0 to 255, without leading zeros';
    return { problem: 'the host is not a valid IPv4 address', fix };
  }
  const isLabel = (label: string) => /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/i.test(label);
  if (name.length <= 253 && name.split('.').every(isLabel)) return text.toLowerCase();
  const fix = 'use only letters, digits, dots and hyphens, with no hyphen at the start or end';
  return { problem: 'the host is not a valid hostname', fix };
}

function parseIPv6(text: string): string | AddressError {
  const [ip = '', zone, ...more] = text.split('%');
  if (!isIPv6(ip) || more.length > 0) {
    const fix = 'use brackets only around an IPv6 address, for example [fd00::1]';
    return { problem: 'the host is not a valid IPv6 address', fix };
  }
  const { address } = new SocketAddress({ address: ip, family: 'ipv6' });
  if (address === '::') return notUnicast('an unspecified');
  if (/^ff[\da-f]{2}:/.test(address)) return notUnicast('a multicast');
  if (/^fe[89ab][\da-f]:/.test(address)) {
    // Interface numbers differ between boards, and libuv accepts only names.
    if (zone !== undefined && /^(?!\d+$)[\w.-]{1,15}$/.test(zone)) return `${address}%${zone}`;
    const fix = `add the interface, for example [${address}%wlan0]`;
    return { problem: 'a link-local address requires an interface name', fix };
  }
  if (zone !== undefined)
    return {
      problem: 'only a link-local address can have an interface name',
      fix: `use [${address}]`,
    };
  const mapped = address.replace(/^::ffff:/, '');
  return isIPv4(mapped) ? parseHost(mapped) : address;
}

function notUnicast(kind: string): AddressError {
  const fix = "use the member's own hostname or address, because UDP links use unicast";
  return { problem: `the host is ${kind} address`, fix };
}
