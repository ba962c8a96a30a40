/**
 * The address at which a phone reaches the page. A browser keeps its token for one address, so this
 * is an IP address, like that in the QR code of `roost flash`.
 */
import { readFileSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { isLoopbackHost } from '../../firmware/radio/index.ts';
import { bracketed } from '../../src/common/format.ts';

/** The kernel's routing tables in /proc/net. */
export interface Routing {
  readonly fibTrie: string;
  readonly route: string;
}

/** `names` may include the address that the swarm file gives this machine. */
export function pageUrl(
  listens: string,
  port: number,
  names: readonly string[],
  addresses: () => string[] = ownAddresses,
): string {
  const scheme = isLoopbackHost(listens) ? 'http' : 'https';
  if (listens !== '0.0.0.0' && listens !== '::')
    return `${scheme}://${bracketed(listens)}:${port}/`;
  const own = addresses();
  const host = own.find((address) => names.includes(address)) ?? own[0];
  return `https://${host ?? `${hostname().split('.')[0]}.local`}:${port}/`;
}

/** os.networkInterfaces() needs netlink, which the monitor's systemd unit does not allow. */
export function ownAddresses(): string[] {
  const read = (name: string): string => readFileSync(`/proc/net/${name}`, 'utf8');
  try {
    if (process.platform === 'linux')
      return addressesIn({ fibTrie: read('fib_trie'), route: read('route') });
    return Object.values(networkInterfaces())
      .flatMap((list) => list ?? [])
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address }) => address);
  } catch {
    return [];
  }
}

/** The machine's IPv4 addresses. Those nearest to its router precede those of containers and VPNs. */
export function addressesIn({ fibTrie, route }: Routing): string[] {
  const local = fibTrie.match(/\d+(?:\.\d+){3}(?=\s+\/32 host LOCAL)/g) ?? [];
  const router = /^\S+\s+0{8}\s+([0-9A-F]{8})\s/m.exec(route)?.[1] ?? '00000000';
  const routerBits = Buffer.from(router, 'hex').readInt32LE();
  const sharedBits = (address: string): number =>
    Math.clz32(Buffer.from(address.split('.').map(Number)).readInt32BE() ^ routerBits);
  return [...new Set(local)]
    .filter((address) => !address.startsWith('127.'))
    .sort((one, other) => sharedBits(other) - sharedBits(one));
}
