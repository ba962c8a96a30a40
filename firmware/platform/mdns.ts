/**
 * Asks the Avahi daemon for a `.local` name. The system's resolver first asks the router whether it
 * serves that domain, so a router that claims it, or does not answer, breaks every such name.
 */

import { existsSync, readFileSync } from 'node:fs';
import { connect, isIP } from 'node:net';
import { attempt } from './errors.ts';

const SYSTEM_FILES = { socket: '/run/avahi-daemon/socket', hosts: '/etc/hosts' };
/** Avahi repeats its query after a second, and caches a later answer for the next lookup. */
const PATIENCE_MS = 1500;

/**
 * Resolves to an address, preferably IPv4, or to null if Avahi finds none. Returns null at once if
 * only the system's resolver can know the name.
 */
export function lookUpMdns(
  name: string,
  files: typeof SYSTEM_FILES = SYSTEM_FILES,
): Promise<string | null> | null {
  const host = name.toLowerCase().replace(/\.$/, '');
  if (!/^[\w-]+\.local$/.test(host) || !existsSync(files.socket)) return null;
  if (rowsOf(files.hosts).some((row) => row.some((word) => word.toLowerCase() === host)))
    return null;
  const [v4, v6] = [ask(files.socket, 4, host), ask(files.socket, 6, host)];
  return v4.address.then((address) => address ?? v6.address).finally(v6.cancel);
}

interface Query {
  readonly address: Promise<string | null>;
  cancel(): void;
}

/** The answer is `+ INTERFACE PROTOCOL NAME ADDRESS`, or a negative error code. */
function ask(path: string, family: 4 | 6, host: string): Query {
  const socket = connect(path);
  const cancel = (): void => void socket.destroy();
  let answer = '';
  // After a stall of this process, an answer that has already arrived is read first.
  socket.setTimeout(PATIENCE_MS, () => setImmediate(cancel)).on('error', cancel);
  socket.on('data', (chunk) => {
    answer += chunk;
  });
  // Avahi drops a client that closes its side before the answer.
  socket.write(`RESOLVE-HOSTNAME-IPV${family} ${host}\n`);
  const address = new Promise((closed) => socket.once('close', closed)).then(() => {
    const [, index, ip = ''] = /^\+ (\d+) \d+ \S+ (\S+)\n/.exec(answer) ?? [];
    if (isIP(ip) !== family) return null;
    return ip.startsWith('fe80:') ? withInterfaceName(`${ip}%${index}`) : ip;
  });
  return { address, cancel };
}

/** Resolvers give the interface of a link-local address as a number, but sockets need its name. */
export function withInterfaceName(address: string): string {
  return address.replace(/%(\d+)$/, (numbered, index: string) => {
    // os.networkInterfaces() needs netlink, which the systemd units do not allow.
    const found = rowsOf('/proc/net/if_inet6').find(
      ([, hex = '']) => Number.parseInt(hex, 16) === Number(index),
    );
    return found === undefined ? numbered : `%${found.at(-1)}`;
  });
}

function rowsOf(path: string): string[][] {
  const lines = attempt(() => readFileSync(path, 'utf8').split('\n')) ?? [];
  return lines.map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
}
