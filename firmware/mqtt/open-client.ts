/**
 * Creates the MQTT client for one connection, over TCP, TLS or a WebSocket.
 *
 * The TCP socket is created here, for two settings that the client lacks. Without no-delay, small
 * frames wait for the acknowledgement of earlier ones. Without a reset of a dead connection, the
 * system would deliver its stale data when the network returns.
 *
 * TLS and WebSocket code is loaded only if the URL needs it.
 */

import { connect as connectTcp, isIP, type Socket } from 'node:net';
import type { IClientOptions, MqttClient } from 'mqtt';
import type { BrokerAddress, BrokerCredentials } from './broker-url.ts';
import { Client } from './client-class.ts';
import { lookup } from './host-lookup.ts';

export interface ClientConnection {
  readonly client: MqttClient;
  /** Closes immediately, and discards unsent data. */
  reset(): void;
}

/** The client's credentials, and the CA that it trusts. */
interface ClientAccess extends Pick<BrokerCredentials, 'user' | 'password'> {
  /** The only CA to trust (authority.ts). Null means the system's CAs. */
  readonly ca: Buffer | null;
}

/** Options that concern reconnecting are overridden. */
export type OpenClient = (options: IClientOptions, access: ClientAccess) => ClientConnection;

/** Creates the client for one URL scheme, on sockets from `openSocket`. */
type ClientFactory = (
  at: BrokerAddress,
  options: IClientOptions,
  ca: Buffer | null,
  openSocket: () => Socket,
) => MqttClient;

/** Returns a promise only if code has to be loaded for the address's scheme. */
export function clientOpener(at: BrokerAddress): OpenClient | Promise<OpenClient> {
  if (at.scheme === 'mqtt') return openerBy(overTcp, at);
  return (at.scheme === 'mqtts' ? overTls() : overWebSocket(at.scheme)).then((createClient) =>
    openerBy(createClient, at),
  );
}

function openerBy(createClient: ClientFactory, at: BrokerAddress): OpenClient {
  return (options, access) => {
    let socket: Socket | null = null;
    const openSocket = (): Socket => {
      const { host, port } = at;
      socket = connectTcp({ host, port, lookup });
      socket.setNoDelay(true);
      socket.on('error', () => {}); // The stream on top of the socket reports the error.
      return socket;
    };
    const client = createClient(at, withAccess(options, at, access), access.ca, openSocket);
    return {
      client,
      reset() {
        if (socket !== null && !socket.connecting && !socket.destroyed) socket.resetAndDestroy();
        client.end(true);
      },
    };
  };
}

function withAccess(
  options: IClientOptions,
  at: BrokerAddress,
  access: ClientAccess,
): IClientOptions {
  const all: IClientOptions = {
    protocolVersion: 4,
    ...options,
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

const overTcp: ClientFactory = (_at, options, _ca, openSocket) => new Client(openSocket, options);

async function overTls(): Promise<ClientFactory> {
  const openTls = await tlsOpener();
  return (at, options, ca, openSocket) => new Client(() => openTls(at, ca, openSocket()), options);
}

async function overWebSocket(protocol: 'ws' | 'wss'): Promise<ClientFactory> {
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
