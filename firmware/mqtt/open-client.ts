/**
 * Creates the MQTT client for one connection, over TCP, TLS or a WebSocket.
 *
 * The TCP socket is created here, for two settings that the client lacks. Without no-delay, small
 * frames wait for the acknowledgement of earlier ones. Without a reset of a dead connection, the
 * system would deliver its stale data when the network returns.
 *
 * TLS and WebSocket code is loaded only if the URL needs it.
 */

import { isIP, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import type { IClientOptions, MqttClient } from 'mqtt';
import clientModule from 'mqtt/lib/client';
import { writeToStream } from 'mqtt-packet';
import { bracketed } from '../../src/common/format.ts';
import type { BrokerAddress, BrokerCredentials } from '../settings/broker-url.ts';
import { connectTcp, MAX_HANDSHAKE_MS, watchProgress } from './tcp.ts';

type ClientClass = new (...of: ConstructorParameters<typeof MqttClient>) => MqttClient;

// Otherwise the first packet allocates and keeps 65,536 Buffers: 7 MB.
writeToStream.cacheNumbers = false;

/**
 * The class is imported directly, because the package's entry point also loads HTTP, WebSockets and
 * SOCKS, which cost a member on a small board 5 MB and a third of its start-up time. Node.js and
 * bundlers resolve a CommonJS default export differently from the test runner.
 */
export const Client: ClientClass =
  typeof clientModule === 'function' ? clientModule : clientModule.default;

export interface ClientConnection {
  readonly client: MqttClient;
  /** Closes immediately, and discards unsent data. */
  reset(): void;
}

/** The client's credentials, and the CA that it trusts. */
interface ClientAccess extends Pick<BrokerCredentials, 'user' | 'password'> {
  /** The only CA to trust (broker-access.ts). Null means the system's CAs. */
  readonly ca: Buffer | null;
}

export interface ClientOptions extends IClientOptions {
  /** Applies to each step of the handshake (tcp.ts). */
  readonly connectTimeout: number;
  /** Called after each step, the last of which is the CONNACK. */
  onProgress?(): void;
}

/** Options that concern reconnecting are overridden. */
export type OpenClient = (options: ClientOptions, access: ClientAccess) => ClientConnection;

/** Creates the client for one URL scheme, on this socket. */
type ClientFactory = (
  at: BrokerAddress,
  options: IClientOptions,
  ca: Buffer | null,
  socket: Socket,
) => MqttClient;

/** Returns a promise only if code has to be loaded for the address's scheme. */
export function clientOpener(at: BrokerAddress): OpenClient | Promise<OpenClient> {
  if (at.scheme === 'mqtt') return openerBy(overTcp, at);
  return (at.scheme === 'mqtts' ? overTls() : overWebSocket(at.scheme)).then((createClient) =>
    openerBy(createClient, at),
  );
}

function openerBy(createClient: ClientFactory, at: BrokerAddress): OpenClient {
  return ({ connectTimeout, onProgress, ...options }, access) => {
    const socket = connectTcp(at);
    const all = { ...options, connectTimeout: Math.max(connectTimeout, MAX_HANDSHAKE_MS) };
    const client = createClient(at, withAccess(all, at, access), access.ca, socket);
    const timer = setTimeout(() => {
      client.emit('error', new Error('connack timeout'));
      socket.destroy();
    }, connectTimeout);
    const stopWatching = watchProgress(socket, () => {
      timer.refresh();
      onProgress?.();
    });
    const endHandshake = (): void => {
      clearTimeout(timer);
      stopWatching();
    };
    client.once('close', endHandshake);
    client.once('connect', () => {
      endHandshake();
      onProgress?.();
    });
    return {
      client,
      reset() {
        endHandshake();
        if (canReset(socket)) socket.resetAndDestroy();
        client.end(true);
      },
    };
  };
}

/** Node never closes a socket that is reset while it sends its FIN, and then cannot exit. */
function canReset(socket: Socket): boolean {
  const isSendingFin =
    socket.writableEnded && socket.writableLength === 0 && !socket.writableFinished;
  return !socket.connecting && !socket.destroyed && !isSendingFin;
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

const overTcp: ClientFactory = (_at, options, _ca, socket) => new Client(() => socket, options);

async function overTls(): Promise<ClientFactory> {
  const openTls = await tlsOpener();
  return (at, options, ca, socket) => new Client(() => openTls(at, ca, socket), options);
}

async function overWebSocket(protocol: 'ws' | 'wss'): Promise<ClientFactory> {
  const { connect } = await import('mqtt');
  const openTls = protocol === 'wss' ? await tlsOpener() : null;
  return (at, options, ca, socket) =>
    connect({
      ...options,
      protocol,
      hostname: bracketed(at.host),
      port: at.port,
      path: at.path,
      wsOptions: {
        perMessageDeflate: false,
        createConnection: () => openTls?.(at, ca, socket) ?? socket,
      },
    });
}

export async function tlsOpener(): Promise<
  (at: BrokerAddress, ca: Buffer | null, socket: Socket) => TLSSocket
> {
  const { connect } = await import('node:tls');
  return ({ host }, ca, socket) => {
    const servername = isIP(host) === 0 ? { servername: host } : {};
    const trusted = ca === null ? {} : { ca };
    return connect({ socket: plainStream(socket), host, ...servername, ...trusted });
  };
}

/**
 * Hides the socket's native handle from TLS. Node replaces that handle when it tries the host's next
 * address, and crashes if TLS still holds the first one.
 */
function plainStream(socket: Socket): Duplex {
  const stream = new Duplex({
    allowHalfOpen: false,
    read: () => socket.resume(),
    // The socket's own error names the cause; that of a write does not.
    write: (chunk, _encoding, done) => socket.write(chunk, (error) => error || done()),
    final: (done) => socket.end(() => done()),
    destroy(error, done) {
      socket.destroy();
      done(error);
    },
  });
  socket.on('data', (chunk) => stream.push(chunk) || socket.pause());
  socket.on('end', () => stream.push(null));
  socket.on('error', (error) => stream.destroy(error));
  socket.on('close', () => socket.readableEnded || stream.destroy());
  return stream;
}
