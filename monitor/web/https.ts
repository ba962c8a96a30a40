/** HTTPS and HTTP on one port. Only this computer is served without encryption. */

import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import { createServer } from 'node:tls';
import { isSameMachine } from './peer.ts';
import { type HttpResponse, refusal } from './response.ts';

/** PEM texts. */
export interface TlsIdentity {
  readonly cert: string;
  readonly key: string;
}

/** The first byte of every TLS connection. No HTTP method starts with it. */
const TLS_HANDSHAKE = 0x16;
const HANDSHAKE_WITHIN_MS = 10_000;

/** Lets the server accept TLS too. Returns a function that closes all connections. */
export function acceptTls(server: Server, identity: TlsIdentity): () => void {
  const serveHttp = (server.listeners('connection')[0] as (socket: Socket) => void).bind(server);
  const tls = createServer({ ...identity, handshakeTimeout: HANDSHAKE_WITHIN_MS }, serveHttp);
  tls.on('tlsClientError', (_error, socket) => socket.destroy());
  const sockets = new Set<Socket>();
  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const timer = setTimeout(() => socket.destroy(), HANDSHAKE_WITHIN_MS);
    sockets.add(socket);
    socket.on('error', () => {}); // close follows
    socket.once('close', () => {
      clearTimeout(timer);
      sockets.delete(socket);
    });
    socket.once('data', (first: Buffer) => {
      clearTimeout(timer);
      socket.pause().unshift(first);
      if (first[0] === TLS_HANDSHAKE) return void tls.emit('connection', socket);
      serveHttp(socket);
      socket.resume();
    });
  });
  return () => {
    for (const socket of sockets) socket.destroy();
  };
}

/** The response to a request that has crossed a network as plain text, or null for any other. */
export function requireHttps({ socket, headers }: IncomingMessage, url: URL): HttpResponse | null {
  if ('encrypted' in socket || isSameMachine(socket)) return null;
  const { hostname, port } = new URL(`http://${headers.host}`);
  const location = `https://${hostname}:${port || 80}${url.pathname}${url.search}`;
  // A client that follows a redirect would keep exposing its token, and no one would notice.
  if (headers.authorization !== undefined)
    return refusal(403, `the token was sent unencrypted; replace it, and use ${location}`);
  return { ...refusal(307, `use ${location}`), headers: { location } };
}
