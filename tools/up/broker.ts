/** An in-process MQTT broker for a swarm that runs only on this machine. */

import { createServer, type Socket } from 'node:net';
import { Aedes } from 'aedes';

export interface OwnBroker {
  readonly url: string;
  /** Lets the caller observe all messages. */
  readonly aedes: Aedes;
  close(): Promise<void>;
}

/** Listens on a loopback address. Port 0 picks a free port. Rejects with the system's error. */
export async function startBroker(host: '127.0.0.1' | '::1', port: number): Promise<OwnBroker> {
  const aedes = await Aedes.createBroker();
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    // Send each frame immediately, without Nagle's delay.
    socket.setNoDelay(true);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => {});
    aedes.handle(socket);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, resolve);
  });
  const address = server.address();
  const taken = typeof address === 'object' && address !== null ? address.port : port;
  return {
    url: `mqtt://${host === '::1' ? '[::1]' : host}:${taken}`,
    aedes,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const socket of sockets) socket.destroy();
      await closed;
      await new Promise<void>((resolve) => aedes.close(() => resolve()));
    },
  };
}
