import { freePort } from './free-port.ts';

/** The value of `udp:` for members on this machine. `hostOf` defaults to IPv4 loopback. */
export async function loopbackAddresses(
  ids: readonly string[],
  hostOf: (id: string) => string = () => '127.0.0.1',
): Promise<Record<string, string>> {
  const addresses: Record<string, string> = {};
  for (const id of ids) addresses[id] = `${hostOf(id)}:${await freePort()}`;
  return addresses;
}
