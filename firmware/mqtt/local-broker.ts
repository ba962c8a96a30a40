/** Lets the services on a hub reach its broker over loopback, whatever happens to the board's address. */

import { existsSync } from 'node:fs';

/** `HOST:PORT` as the swarm file names the broker. `roost flash` sets it on the hub. */
export const LOCAL_BROKER_VARIABLE = 'ROOST_LOCAL_BROKER';
export const HUB_BROKER_FOLDER = '/etc/roost-broker';

/** The host to connect to. The certificate is still checked against the broker's own name. */
export function hostToDial(host: string, port: number, env = process.env): string {
  // A new hub that was flashed separately has no broker yet.
  const isLocal =
    env[LOCAL_BROKER_VARIABLE] === `${host}:${port}` &&
    existsSync(`${env.ROOST_ROOT ?? ''}${HUB_BROKER_FOLDER}`);
  return isLocal ? '127.0.0.1' : host;
}
