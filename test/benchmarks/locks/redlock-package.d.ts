/** The used part of redlock 4.2.0. Its published types would pull in two old Redis clients. */

declare module 'redlock' {
  import type { Redis } from 'ioredis';

  export interface Held {
    unlock(): Promise<void>;
    /** Rejects when the lock is no longer there. */
    extend(ttlMs: number): Promise<Held>;
  }

  export interface RetrySettings {
    readonly retryDelay?: number;
    readonly retryJitter?: number;
  }

  export default class Redlock {
    constructor(servers: readonly Redis[], settings: RetrySettings);
    lockWithOptions(
      resource: string,
      ttlMs: number,
      options: { readonly retryCount: number },
    ): Promise<Held>;
  }
}
