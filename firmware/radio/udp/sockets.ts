/**
 * The sockets of a UDP link.
 *
 * Linux charges a datagram to its socket until ARP or neighbour discovery gives up, so a few absent
 * hosts would fill a shared send buffer and block the frames for all others. Each destination
 * therefore has its own socket. They share the member's port (SO_REUSEPORT), so peers see one
 * address, and any of them may receive.
 */

import { createSocket, type Socket } from 'node:dgram';
import { formatAddress, type UdpAddress } from './address.ts';

/** Holds a few dozen frames. Anything queued behind them would arrive too late. */
const SEND_BUFFER_BYTES = 16_384;

/** All hosts are IP addresses. */
export interface UdpSockets {
  /** Opens a sender for an address that frames go to regularly. */
  sender(to: UdpAddress): UdpSender;
  /** Sends an occasional datagram. */
  send(datagram: Uint8Array, to: UdpAddress): void;
  close(): Promise<void>;
}

export interface UdpSender {
  /** Returns false if the datagram was dropped because earlier ones are still waiting. */
  send(datagram: Uint8Array, onSent?: (error: Error | null) => void): boolean;
  close(): void;
}

export interface UdpSocketOptions {
  /** The loopback address to listen on, or null for all addresses. */
  readonly loopback: string | null;
  /** 0 selects a free port. */
  readonly port: number;
  onDatagram(datagram: Uint8Array, host: string, port: number): void;
  onError(error: Error): void;
}

/** Rejects if the port cannot be bound. */
export async function openUdpSockets(options: UdpSocketOptions): Promise<UdpSockets> {
  const { loopback, port } = options;
  const [own, other] =
    loopback === null ? ['0.0.0.0', '::'] : [loopback, isIPv6(loopback) ? '127.0.0.1' : '::1'];
  // Loopback has no neighbour queues, so one socket serves all destinations.
  const listen = loopback === null ? bindShareable : bind;
  const first = await listen({ host: own, port }, options);
  // Members at 127.0.0.2 and 127.0.0.3 may use one port, but there is only one ::1.
  const second = await listen({ host: other, port: loopback === null ? port : 0 }, options).catch(
    async (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE') return null;
      await close(first);
      throw error;
    },
  );
  const sockets = new Set(second === null ? [first] : [first, second]);
  const listenerFor = ({ host }: UdpAddress) => (isIPv6(host) === isIPv6(own) ? first : second);
  let isClosed = false;

  function send(socket: Socket | null, datagram: Uint8Array, to: UdpAddress, onSent?: OnSent) {
    if (isClosed) return true;
    if (socket === null) onSent?.(new Error(`no socket can reach ${formatAddress(to)}`));
    else if (socket.getSendQueueCount() > 0) return false;
    else socket.send(datagram, to.port, to.host, onSent);
    return true;
  }

  function sender(to: UdpAddress): UdpSender {
    const listener = listenerFor(to);
    let socket: Socket | null = null;
    let isWanted = true;
    if (loopback === null && listener !== null && !isClosed) {
      const { address: host, port } = listener.address();
      bind({ host, port }, options, { reusePort: true }).then(
        (bound) => {
          if (!isWanted || isClosed) return close(bound);
          sockets.add(bound);
          socket = bound;
        },
        // Without SO_REUSEPORT, the listening socket sends.
        () => {},
      );
    }
    return {
      send: (datagram, onSent) => send(socket ?? listener, datagram, to, onSent),
      close() {
        isWanted = false;
        if (socket !== null && sockets.delete(socket)) void close(socket);
        socket = null;
      },
    };
  }

  return {
    sender,
    send: (datagram, to) => void send(listenerFor(to), datagram, to),
    async close() {
      isClosed = true;
      const closing = [...sockets].map(close);
      sockets.clear();
      await Promise.all(closing);
    },
  };
}

type OnSent = Parameters<UdpSender['send']>[1];

/** Binds exclusively first, so that a port in use is an error even if its owner shares it. */
async function bindShareable(at: UdpAddress, options: UdpSocketOptions): Promise<Socket> {
  const probe = await bind(at, options);
  if (process.platform !== 'linux') return probe;
  const { port } = probe.address();
  void close(probe);
  return bind({ host: at.host, port }, options, { reusePort: true });
}

function bind({ host, port }: UdpAddress, options: UdpSocketOptions, { reusePort = false } = {}) {
  return new Promise<Socket>((resolve, reject) => {
    const socket = createSocket({
      ...(isIPv6(host) ? { type: 'udp6', ipv6Only: true } : { type: 'udp4' }),
      ...(reusePort && { reusePort, sendBufferSize: SEND_BUFFER_BYTES }),
      // The default lookup defers every send to the next tick, even for an IP address.
      lookup: (address, _family, found) => found(null, address, isIPv6(address) ? 6 : 4),
    });
    let isBound = false;
    socket.on('message', (datagram, from) => {
      // No datagram can be sent to port 0, and only a forged one comes from there.
      if (from.port !== 0) options.onDatagram(datagram, from.address, from.port);
    });
    socket.on('error', (error) => {
      if (isBound) return options.onError(error);
      socket.close();
      reject(error);
    });
    socket.bind({ address: host, port, exclusive: true }, () => {
      isBound = true;
      resolve(socket);
    });
  });
}

function close(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.close(resolve));
}

function isIPv6(ip: string): boolean {
  return ip.includes(':');
}
