/**
 * A client of etcd's gRPC lock service, which replies when the lock is free. Each lock is attached
 * to a lease that the client keeps alive.
 */

import { join } from 'node:path';
import { promisify } from 'node:util';
import { type ClientDuplexStream, credentials, loadPackageDefinition } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { LEASE_MS, type Lock, RENEW_MS } from './lock.ts';

type Call<Request, Response> = (
  request: Request,
  done: (error: Error | null, response: Response) => void,
) => void;

interface LockService {
  readonly Lock: Call<{ name: Buffer; lease: string }, { key: Buffer }>;
  readonly Unlock: Call<{ key: Buffer }, object>;
}

interface LeaseService {
  readonly LeaseGrant: Call<{ TTL: number }, { ID: string; TTL: string }>;
  LeaseKeepAlive(): ClientDuplexStream<{ ID: string }, { TTL: string }>;
}

/** `address`: `host:port`. */
export async function openEtcd(address: string): Promise<Lock> {
  const locks = service<LockService>('etcd-lock.proto', 'v3lockpb', 'Lock', address);
  const leases = service<LeaseService>('etcd-lease.proto', 'etcdserverpb', 'Lease', address);
  const lock = promisify(locks.Lock.bind(locks));
  const unlock = promisify(locks.Unlock.bind(locks));

  const granted = await promisify(leases.LeaseGrant.bind(leases))({ TTL: LEASE_MS / 1000 });
  const lease = granted.ID;
  const renewals = leases.LeaseKeepAlive();
  renewals.on('data', ({ TTL }) => {
    if (TTL === '0') throw new Error('the etcd lease expired');
  });
  setInterval(() => renewals.write({ ID: lease }), RENEW_MS);

  let key: Buffer;
  return {
    async acquire() {
      ({ key } = await lock({ name: Buffer.from('lock'), lease }));
    },
    async release() {
      await unlock({ key });
    },
  };
}

function service<Service>(file: string, group: string, name: string, address: string): Service {
  const definition = loadSync(join(import.meta.dirname, file), {
    keepCase: true,
    longs: String,
    defaults: true,
  });
  const made = loadPackageDefinition(definition)[group] as unknown as Record<
    string,
    new (
      address: string,
      credentials: unknown,
    ) => Service
  >;
  return new made[name]!(address, credentials.createInsecure());
}
