/**
 * Rejects requests from other sites' pages in a browser that can reach the monitor. The `Host` check
 * stops DNS rebinding, and the `Origin` check stops cross-site scripts and forms.
 */

import { isIP } from 'node:net';

/** Allowed host names, in addition to localhost and IP addresses. */
export type HostNames = readonly string[];

/** Returns why the request is refused, or null if it is allowed. */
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
  return (
    `requests from ${page ?? 'another site'} are not allowed` +
    (page === null
      ? ''
      : `; if that is your reverse proxy, start the monitor with --name ${nameOf(page)}`)
  );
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
