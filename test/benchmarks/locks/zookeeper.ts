/**
 * ZooKeeper's documented lock recipe. Each client creates an ephemeral sequential node. The lowest
 * number holds the lock, and every other client watches its predecessor.
 */

import zookeeper from 'node-zookeeper-client';
import { LEASE_MS, type Lock } from './lock.ts';

const FOLDER = '/lock';

/** `address`: `host:port`, of several servers with commas. */
export async function openZookeeper(address: string): Promise<Lock> {
  const client = zookeeper.createClient(address, { sessionTimeout: LEASE_MS });
  const { promise: connected, resolve } = Promise.withResolvers<void>();
  client.once('connected', resolve);
  client.once('expired', () => {
    throw new Error('the ZooKeeper session expired');
  });
  client.connect();
  await connected;
  await answer<string>((done) => client.mkdirp(FOLDER, done));

  let own: string;
  return {
    async acquire() {
      const { EPHEMERAL_SEQUENTIAL } = zookeeper.CreateMode;
      const path = await answer<string>((done) =>
        client.create(`${FOLDER}/n-`, EPHEMERAL_SEQUENTIAL, done),
      );
      own = path.slice(FOLDER.length + 1);
      for (;;) {
        const queue = await answer<string[]>((done) => client.getChildren(FOLDER, done));
        const position = queue.sort().indexOf(own);
        if (position < 0) throw new Error(`ZooKeeper node ${own} not found`);
        if (position === 0) return;
        const before = `${FOLDER}/${queue[position - 1]}`;
        const gone = Promise.withResolvers<unknown>();
        if (await answer((done) => client.exists(before, gone.resolve, done))) await gone.promise;
      }
    },
    async release() {
      await answer((done) => client.remove(`${FOLDER}/${own}`, done));
    },
  };
}

type Done<Value> = (error: Error | zookeeper.Exception | null, value?: Value) => void;

function answer<Value>(ask: (done: Done<Value>) => void): Promise<Value> {
  return new Promise((resolve, reject) => {
    ask((error, value) => (error ? reject(error) : resolve(value!)));
  });
}
