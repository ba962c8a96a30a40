/** Links of a swarm of real processes that a test can kill, freeze and restore. */

import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { freePort } from '../../support/free-port.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { type Ether, startEther } from './ether.ts';
import type { Swarm } from './swarm.ts';

export interface BreakableLink {
  /** The link's name in logs. */
  readonly name: string;
  /** The link's entry in `radio`, for one member. */
  entry(id: string): string;
  kill(): Promise<void>;
  /** Undoes `kill`. */
  restart(): Promise<void>;
  freeze(): void;
  thaw(): void;
}

export async function brokerLink(swarm: Swarm): Promise<BreakableLink> {
  const broker = await startMosquitto();
  swarm.defer(() => broker.dispose());
  return {
    name: broker.url,
    entry: () => `{ mqtt: "${broker.url}" }`,
    kill: () => broker.kill(),
    restart: () => broker.restart(),
    freeze: () => void process.kill(broker.pid!, 'SIGSTOP'),
    thaw: () => void process.kill(broker.pid!, 'SIGCONT'),
  };
}

export const SERIAL_LINK = '{ serial: { driver: transparent, path: ./ports/%id } }';

/** The swarm file must name `SERIAL_LINK`. */
export async function serialLink(swarm: Swarm): Promise<BreakableLink> {
  let ether: Ether = await startEther(swarm.file);
  const kill = async () => {
    ether.process.signal('SIGKILL');
    await ether.process.ended;
  };
  swarm.defer(() => {
    ether.process.signal('SIGCONT');
    return ether.dispose();
  });
  return {
    name: 'serial',
    entry: () => SERIAL_LINK,
    kill,
    async restart() {
      ether = await startEther(swarm.file);
    },
    freeze: () => ether.process.signal('SIGSTOP'),
    thaw: () => ether.process.signal('SIGCONT'),
  };
}

/** UDP has no server to kill, so members reach each other through a relay with a port for each. */
export async function udpLink(swarm: Swarm): Promise<BreakableLink> {
  const hosts: { id: string; port: number; relay: Socket }[] = [];
  let state: 'up' | 'dead' | 'frozen' = 'up';
  const held: (() => void)[] = [];
  for (const id of swarm.members) {
    const [port, relay] = [await freePort(), createSocket('udp4')];
    relay.on('message', (datagram, from) => {
      const sender = hosts.find((host) => host.port === from.port);
      const forward = () => sender?.relay.send(datagram, port, '127.0.0.1');
      if (state === 'up') forward();
      else if (state === 'frozen') held.push(forward);
    });
    await once(relay.bind(await freePort(), '127.0.0.1'), 'listening');
    hosts.push({ id, port, relay });
  }
  swarm.defer(() => {
    for (const { relay } of hosts) relay.close();
  });
  return {
    name: 'udp',
    entry(self) {
      const addresses = hosts.map(
        ({ id, port, relay }) => `${id}: "127.0.0.1:${id === self ? port : relay.address().port}"`,
      );
      return `{ udp: { ${addresses.join(', ')} } }`;
    },
    async kill() {
      state = 'dead';
    },
    async restart() {
      state = 'up';
    },
    freeze() {
      state = 'frozen';
    },
    thaw() {
      state = 'up';
      for (const forward of held.splice(0)) forward();
    },
  };
}
