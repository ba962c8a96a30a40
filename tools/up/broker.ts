/** An in-process MQTT broker for a swarm that runs only on this machine. */

import { createServer, type Server, type Socket } from 'node:net';
import { Aedes } from 'aedes';

type LoopbackHost = '127.0.0.1' | '::1';

export interface OwnBroker {
  readonly url: string;
  /** Lets the caller observe all messages. */
  readonly aedes: Aedes;
  /** Listens on a further port, like another node of a cluster. Resolves with its URL. */
  listen(host: LoopbackHost, port: number): Promise<string>;
  close(): Promise<void>;
}

/**
 * Aedes numbers each message, stores it if it is retained or has QoS 1 or 2, and then forwards it.
 * If a later one overtakes it meanwhile, it is dropped as a duplicate. So messages take turns.
 */
export async function createAedes(): Promise<Aedes> {
  const aedes = await Aedes.createBroker();
  const publish = aedes.publish.bind(aedes);
  let forwarded: Promise<void> = Promise.resolve();
  aedes.publish = (...args: Parameters<Aedes['publish']>): void => {
    forwarded = forwarded.then(() => {
      publish(...args);
      // The in-memory store needs only microtasks, which all run before this tick. Waiting for the
      // callback instead would let one slow subscriber delay every message.
      return new Promise((resolve) => process.nextTick(resolve));
    });
  };
  return aedes;
}

/** Listens on a loopback address. Port 0 picks a free port. Rejects with the system's error. */
export async function startBroker(host: LoopbackHost, port: number): Promise<OwnBroker> {
  const aedes = await createAedes();
  const sockets = new Set<Socket>();
  const servers: Server[] = [];
  const accept = (socket: Socket): void => {
    sockets.add(socket);
    // Send each frame immediately, without Nagle's delay.
    socket.setNoDelay(true);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => {});
    aedes.handle(socket);
  };
  const listen: OwnBroker['listen'] = async (host, port) => {
    const server = createServer(accept);
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, host, resolve);
    });
    servers.push(server);
    const address = server.address();
    const taken = typeof address === 'object' && address !== null ? address.port : port;
    return `mqtt://${host === '::1' ? '[::1]' : host}:${taken}`;
  };
  return {
    url: await listen(host, port),
    aedes,
    listen,
    async close() {
      const closed = servers.map((server) => new Promise((resolve) => server.close(resolve)));
      for (const socket of sockets) socket.destroy();
      await Promise.all(closed);
      await new Promise<void>((resolve) => aedes.close(() => resolve()));
    },
  };
}
