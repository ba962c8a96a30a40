/** A WebSocket to rosbridge, with pings to detect a robot computer that is hung or unreachable. */

import type { TcpSocketConnectOpts } from 'node:net';
import { WebSocket } from 'ws';
import type { OpenSocket } from './rosbridge.ts';

const TIMEOUT_MS = 5000;
/** Enough for a lookup, a dead address and a connection on a slow network. */
const HANDSHAKE_MS = 10_000;

const CAUSES: Readonly<Record<string, string>> = {
  ECONNREFUSED:
    'connection refused; start it with the unit rosbridge.service (see docs/start/ros2.md), or correct the ros2 setting',
  ENOTFOUND: 'host not found; correct the ros2 setting',
  EHOSTUNREACH: 'host unreachable; check the network',
  ENETUNREACH: 'host unreachable; check the network',
};

export function openWebSocket(
  url: string,
  listener: Parameters<OpenSocket>[1],
  tcp?: Partial<TcpSocketConnectOpts>,
): ReturnType<OpenSocket> {
  const socket = new WebSocket(url, {
    handshakeTimeout: HANDSHAKE_MS,
    perMessageDeflate: false,
    ...tcp,
  });
  let cause: string | null = null;
  let answered = true;
  const watch = setInterval(() => {
    if (socket.readyState !== WebSocket.OPEN) return;
    if (answered) socket.ping();
    else {
      cause = 'it stopped responding';
      socket.terminate();
    }
    answered = false;
  }, TIMEOUT_MS);
  socket.on('open', () => listener.onOpen());
  socket.on('pong', () => {
    answered = true;
  });
  socket.on('message', (data) => listener.onText(String(data)));
  socket.on('error', (error: NodeJS.ErrnoException) => {
    cause = CAUSES[error.code ?? ''] ?? error.message;
  });
  socket.on('close', () => {
    clearInterval(watch);
    listener.onClosed(
      `no connection to rosbridge at ${url}: ${cause ?? 'it closed the connection'}`,
    );
  });
  return {
    send(text) {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    close: () => socket.close(),
  };
}
