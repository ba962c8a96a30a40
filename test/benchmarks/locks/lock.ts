/** The interface through which every system is measured: one lock, held by one client at a time. */

/** A client's handle on the lock. It renews its lease automatically, and throws if it loses it. */
export interface Lock {
  /** Resolves when this client is in. */
  acquire(): Promise<void>;
  /** Resolves when this client may ask again. */
  release(): Promise<void>;
}

/** How long the lock stays with a client that says nothing any more: that of the timing `lan`. */
export const LEASE_MS = 2000;
/** Clients renew three times in a lease, as etcd's and ZooKeeper's own do. */
export const RENEW_MS = LEASE_MS / 3;
