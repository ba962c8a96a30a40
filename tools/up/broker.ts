/** An MQTT broker inside this process, for a swarm on this machine alone. */

import { createServer, type Socket } from 'node:net';
import { Aedes } from 'aedes';

export interface OwnBroker {
  readonly url: string;
  /** For whoever looks at all that is said. */
  readonly aedes: Aedes;
  close(): Promise<void>;
}

/** Listens at an address of the loopback; port 0 takes any that is free. Rejects with the system's error. */
export async function startBroker(host: '127.0.0.1' | '::1', port: number): Promise<OwnBroker> {
  const aedes = await Aedes.createBroker();
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    // A frame must not wait for the one after it.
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
