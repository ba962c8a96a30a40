/**
 * One MQTT client for one life of a connection: over TCP, TLS or a WebSocket.
 *
 * The TCP socket is made here and not by the client, for two settings that the client lacks:
 * no delay, without which small frames wait for the acknowledgement of earlier ones, and a
 * reset at the end of a dead connection, without which the system would go on to deliver what
 * was sent into it when the network comes back.
 *
 * What only TLS or a WebSocket needs is loaded where a URL asks for it.
 */

import { type LookupAddress, type LookupOptions, lookup } from 'node:dns';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import type { IClientOptions, MqttClient } from 'mqtt';
import type { BrokerAddress, BrokerCredentials } from './broker-url.ts';
import { Client } from './client-class.ts';

export interface OneLifeClient {
  readonly client: MqttClient;
  /** Ends it at once; what the system still holds of it is not delivered. */
  reset(): void;
}

/** How a client shows itself to a broker, and whom it trusts. */
export interface ClientAccess extends Pick<BrokerCredentials, 'user' | 'password'> {
  /** The only authority to trust (authority.ts); null: those that the system trusts. */
  readonly ca: Buffer | null;
}

/** `options` are those of MQTT; those that concern a second life are set here. */
export type OpenClient = (options: IClientOptions, access: ClientAccess) => OneLifeClient;

/** Makes the client for a whole address, around sockets that are made by `openSocket`. */
type Way = (
  at: BrokerAddress,
  options: IClientOptions,
  ca: Buffer | null,
  openSocket: () => Socket,
) => MqttClient;

/** What opens clients to this address; a promise while something has to be loaded for that. */
export function clientOpener(at: BrokerAddress): OpenClient | Promise<OpenClient> {
  if (at.scheme === 'mqtt') return openerBy(overTcp, at);
  return (at.scheme === 'mqtts' ? overTls() : overWebSocket(at.scheme)).then((way) =>
    openerBy(way, at),
  );
}

function openerBy(way: Way, at: BrokerAddress): OpenClient {
  return (options, access) => {
    let socket: Socket | null = null;
    const openSocket = (): Socket => {
      const { host, port } = at;
      socket = connectTcp(
        host === 'localhost' ? { host, port, lookup: lookupHere } : { host, port },
      );
      socket.setNoDelay(true);
      socket.on('error', () => {}); // the stream above it tells
      return socket;
    };
    const client = way(at, withAccess(options, at, access), access.ca, openSocket);
    return {
      client,
      reset() {
        if (socket !== null && !socket.connecting && !socket.destroyed) socket.resetAndDestroy();
        client.end(true);
      },
    };
  };
}

/**
 * The system leaves out addresses of a family of which no network card has one, as long as it is asked as Node asks. A card
 * that waits for its IPv4 address would hide a broker on this machine.
 */
function lookupHere(
  name: string,
  options: LookupOptions,
  done: (
    error: NodeJS.ErrnoException | null,
    address: string | LookupAddress[],
    family?: number,
  ) => void,
): void {
  lookup(name, { ...options, hints: 0 }, done);
}

function withAccess(
  options: IClientOptions,
  at: BrokerAddress,
  access: ClientAccess,
): IClientOptions {
  const all: IClientOptions = {
    ...options,
    protocolVersion: 4,
    clean: true,
    queueQoSZero: false,
    reconnectPeriod: 0,
    resubscribe: false,
  };
  const user = access.user ?? at.userName;
  const password = access.user === null ? at.password : access.password;
  if (user !== null) all.username = user;
  if (password !== null) all.password = password;
  return all;
}

const overTcp: Way = (_at, options, _ca, openSocket) => new Client(openSocket, options);

async function overTls(): Promise<Way> {
  const openTls = await tlsOpener();
  return (at, options, ca, openSocket) => new Client(() => openTls(at, ca, openSocket()), options);
}

async function overWebSocket(protocol: 'ws' | 'wss'): Promise<Way> {
  const { connect } = await import('mqtt');
  const openTls = protocol === 'wss' ? await tlsOpener() : null;
  return (at, options, ca, openSocket) =>
    connect({
      ...options,
      protocol,
      hostname: at.host.includes(':') ? `[${at.host}]` : at.host,
      port: at.port,
      path: at.path,
      wsOptions: {
        perMessageDeflate: false,
        createConnection: openTls === null ? openSocket : () => openTls(at, ca, openSocket()),
      },
    });
}

async function tlsOpener() {
  const { connect } = await import('node:tls');
  return ({ host }: BrokerAddress, ca: Buffer | null, socket: Socket) => {
    const servername = isIP(host) === 0 ? { servername: host } : {};
    const trusted = ca === null ? {} : { ca };
    return connect({ socket, host, ...servername, ...trusted });
  };
}
