/** Where a request comes from: this computer, possibly another one, or another site's page. */

import type { IncomingMessage } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { PAGE_HEADER } from '../view/wire.ts';

const LOOPBACK_ADDRESS = /^(?:::1$|(?:::ffff:)?127\.)/;
const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\]|0\.0\.0\.0)$/;
const PROXY_HEADER = /^(?:forwarded|via|x-forwarded-.+|x-real-ip)$/;

/** Whether the connection's bytes never leave this computer. */
export function isSameMachine({ remoteAddress = '', localAddress }: Socket): boolean {
  return remoteAddress === localAddress || LOOPBACK_ADDRESS.test(remoteAddress);
}

/** A reverse proxy also connects from this computer, so any sign of one makes a request remote. */
export function isLocalClient({ socket, headers, httpVersion }: IncomingMessage): boolean {
  const addresses = [`http://${headers.host}`, headers[PAGE_HEADER] ?? []].flat();
  return (
    isSameMachine(socket) &&
    addresses.every((address) => LOOPBACK_HOST.test(URL.parse(address)?.hostname ?? '')) &&
    !Object.keys(headers).some((name) => PROXY_HEADER.test(name)) &&
    // By default, nginx adds no header, but it forwards with HTTP/1.0.
    httpVersion !== '1.0'
  );
}

/** Allowed host names, in addition to localhost and IP addresses. */
export type HostNames = readonly string[];

/**
 * Rejects requests from other sites' pages in a browser that can reach the monitor. The `Host` check
 * stops DNS rebinding, and the `Origin` check stops cross-site scripts and forms. Null if it is allowed.
 */
export function checkHostAndOrigin(
  headers: { readonly host?: string | undefined; readonly origin?: string | undefined },
  names: HostNames,
): string | null {
  const host = hostOf(headers.host === undefined ? null : `http://${headers.host}`);
  if (host === null) return 'the request has no valid Host header';
  const name = nameOf(host);
  const known = isIP(name) !== 0 || name === 'localhost' || name.endsWith('.localhost');
  if (!known && !names.some((one) => one.toLowerCase() === name)) {
    return `hostname ${name} is not allowed; to allow it, start the monitor with --name ${name}`;
  }
  const { origin } = headers;
  if (origin === undefined) return null; // not a browser, or a same-origin read
  const page = hostOf(origin);
  if (page === host) return null;
  // A proxy may rewrite `Host` or omit the port, but `Origin` has the public name.
  if (page !== null && names.some((one) => one.toLowerCase() === nameOf(page))) return null;
  if (page === null) return 'requests from another site are not allowed';
  return `requests from ${page} are not allowed; if that is your reverse proxy, start the monitor with --name ${nameOf(page)}`;
}

/** Includes the port, if there is one. */
function hostOf(url: string | null): string | null {
  const parsed = url === null ? null : URL.parse(url);
  if (parsed === null || parsed.host === '') return null;
  return parsed.host.toLowerCase();
}

/** Strips the port and IPv6 brackets. */
function nameOf(host: string): string {
  return host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}
