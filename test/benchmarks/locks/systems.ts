/** The compared systems, Roost first. Each is started as its documentation recommends. */

import { join } from 'node:path';
import { CLIENTS } from './measure.ts';
import {
  type Servers,
  startEtcd,
  startRedis,
  startRoost,
  startRoostOverUdp,
  startZookeeper,
} from './servers.ts';

export interface System {
  readonly name: string;
  /** As client.ts knows it. */
  readonly client: string;
  start(): Promise<Servers>;
  /** The lock stays with a killed holder by design, so there is no recovery to measure. */
  readonly waitsForHolder?: boolean;
}

/** Redlock's page wants five masters; what one alone costs says what they do. */
export const SYSTEMS: readonly System[] = [
  { name: 'Roost', client: 'roost', start: () => startRoost(CLIENTS), waitsForHolder: true },
  // Like a swarm, these survive the failure of one computer.
  { name: '3 etcd', client: 'etcd', start: () => startEtcd(3) },
  { name: '3 ZooKeeper', client: 'zookeeper', start: () => startZookeeper(3) },
  {
    name: 'Roost, slow card',
    client: 'roost-card',
    start: () => startRoost(CLIENTS, join(import.meta.dirname, 'slow-card.ts')),
    waitsForHolder: true,
  },
  {
    name: 'Roost, UDP',
    client: 'roost',
    start: () => startRoostOverUdp(CLIENTS),
    waitsForHolder: true,
  },
  { name: 'Redlock', client: 'redlock', start: () => startRedis(5) },
  { name: 'Redlock, fast retry', client: 'redlock-quick', start: () => startRedis(5) },
  { name: 'single Redis, fast retry', client: 'redlock-quick', start: () => startRedis(1) },
  { name: 'etcd', client: 'etcd', start: () => startEtcd(1) },
  { name: 'ZooKeeper', client: 'zookeeper', start: () => startZookeeper(1) },
];
