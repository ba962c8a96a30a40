/** Outgoing TCP connections that tolerate a slow network, and a host with an unreachable address. */

import { existsSync } from 'node:fs';
import { connect, type LookupFunction, type Socket } from 'node:net';
import type { BrokerAddress } from '../settings/broker-url.ts';
import { lookup } from './host-lookup.ts';

/** Two seconds, with a margin. */
export const MAX_ROUND_TRIP_MS = 2500;
/** Limits a handshake with a peer that keeps sending without ever finishing. */
export const MAX_HANDSHAKE_MS = 30_000;
const POLL_MS = 100;

/** By default, Node abandons each address but the last within half a second, even if only it works. */
export const TCP_OPTIONS = {
  lookup: lookup as LookupFunction,
  autoSelectFamily: true,
  autoSelectFamilyAttemptTimeout: MAX_ROUND_TRIP_MS,
} as const;

/** By host name. Trying this address first avoids waiting for a dead one at every connection. */
const lastReached = new Map<string, string | undefined>();

const lookUpInOrder: LookupFunction = (host, options, done) =>
  lookup(host, options, (error, found, family) => {
    const rank = ({ address }: { address: string }): number =>
      address === lastReached.get(host) ? 0 : 1;
    done(error, Array.isArray(found) ? found.toSorted((a, b) => rank(a) - rank(b)) : found, family);
  });

export function connectTcp({ host, port }: Pick<BrokerAddress, 'host' | 'port'>): Socket {
  const socket = connect({
    ...TCP_OPTIONS,
    host: hostToDial(host, port),
    port,
    lookup: lookUpInOrder,
  });
  socket.once('connect', () => lastReached.set(host, socket.remoteAddress));
  socket.on('error', () => {}); // The stream on top of the socket reports the error.
  return socket.setNoDelay(true);
}

/**
 * Reports each step of a handshake: another address, the connection, or received bytes. A timeout
 * per step allows any number of round trips, and still detects an absent peer quickly. Polls, because
 * a `data` listener would consume the bytes. Returns a function that stops watching.
 */
export function watchProgress(socket: Socket, onProgress: () => void): () => void {
  const read = (): string =>
    [
      socket.autoSelectFamilyAttemptedAddresses?.length,
      socket.localPort,
      socket.connecting,
      socket.bytesRead,
    ].join();
  let last = read();
  const timer = setInterval(() => {
    const before = last;
    last = read();
    if (last !== before) onProgress();
  }, POLL_MS).unref();
  return () => clearInterval(timer);
}

/** `HOST:PORT` as the swarm file names the broker. `roost flash` sets it on the hub. */
export const LOCAL_BROKER_VARIABLE = 'ROOST_LOCAL_BROKER';
export const HUB_BROKER_FOLDER = '/etc/roost-broker';

/**
 * The services on a hub reach its broker over loopback, whatever happens to the board's address. The
 * certificate is still checked against the broker's own name.
 */
export function hostToDial(host: string, port: number, env = process.env): string {
  // A new hub that was flashed separately has no broker yet.
  const isLocal =
    env[LOCAL_BROKER_VARIABLE] === `${host}:${port}` &&
    existsSync(`${env.ROOST_ROOT ?? ''}${HUB_BROKER_FOLDER}`);
  return isLocal ? '127.0.0.1' : host;
}
