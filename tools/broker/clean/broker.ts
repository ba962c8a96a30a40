/** A broker connection that lists and clears retained messages, for `roost clean`. */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import { UserError } from '../../../firmware/index.ts';
import type { BrokerCredentials, BrokerUrls } from '../../../firmware/mqtt/index.ts';
import {
  clientOpener,
  describeBrokerError,
  isSecure,
  openClusterLink,
  readAuthority,
  shownUrl,
} from '../../../firmware/mqtt/index.ts';
import type { RetainedMessage } from './leftovers.ts';

export interface CleanBroker {
  /** For messages: without user name and password. */
  readonly shown: string;
  /**
   * All retained messages that match the filters, each topic once. With `mayRefuse`, filters that the
   * broker refuses are skipped.
   */
  readRetained(
    filters: readonly string[],
    options?: { readonly mayRefuse: boolean },
  ): Promise<RetainedMessage[]>;
  /** Clears the retained message of a topic. */
  clear(topic: string): Promise<void>;
  close(): void;
}

export interface CleanOptions {
  readonly url: BrokerUrls;
  readonly credentials: BrokerCredentials;
  /** Brokers do not signal the last retained message, so this much silence counts as the end. */
  readonly quietMs?: number;
  readonly timeoutMs?: number;
}

const QUIET_MS = 250;
/** On a slow connection, the silence must last this many round trips. */
const QUIET_ROUND_TRIPS = 4;
const TIMEOUT_MS = 5000;
const MAX_TOPICS = 200_000;
const BATCH = 100;
/** Return code of SUBACK (MQTT 3.1.1, section 3.9.3). */
const REFUSED = 0x80;

/** Throws UserError if the broker is unreachable. So do the methods, if the connection is lost. */
export async function openCleanBroker(options: CleanOptions): Promise<CleanBroker> {
  const url = await workingNode(options);
  const { credentials, quietMs = QUIET_MS, timeoutMs = TIMEOUT_MS } = options;
  const address = parseBrokerUrl(url);
  if (typeof address === 'string') throw new UserError(address, 'config');
  const ca = readAuthority(isSecure(address) ? credentials.caFile : null);
  if (typeof ca === 'string') throw new UserError(ca, 'config');
  const clientId = `roost-clean-${randomBytes(4).toString('hex')}`;
  const access = { ...credentials, ca };
  const open = await clientOpener(address);
  const connection = open({ clientId, connectTimeout: timeoutMs }, access);
  const { client } = connection;

  // Rejects on any connection failure. Every wait races against it.
  const lost = new Promise<never>((_, reject) => {
    const give = (error: unknown) =>
      reject(new UserError(describeBrokerError(address, error, credentials.caFile), 'unreachable'));
    client.on('error', give);
    client.on('close', () => give(undefined));
    client.stream.on('error', give);
  });
  lost.catch(() => {});
  const close = () => {
    client.end();
    connection.reset();
  };
  /** Limits the time that the broker may take for `work`. */
  const within = async <T>(what: string, work: Promise<T>): Promise<T> => {
    const waiting = new AbortController();
    const late = sleep(timeoutMs, null, { signal: waiting.signal }).then(() => {
      const text = `the broker at ${address.shown} does not ${what} within ${timeoutMs / 1000} s; try again`;
      throw new UserError(text, 'unreachable');
    });
    late.catch(() => {});
    try {
      return await Promise.race([work, lost, late]);
    } finally {
      waiting.abort();
    }
  };

  try {
    await within('answer', new Promise((resolve) => client.once('connect', resolve)));
  } catch (error) {
    close();
    throw error;
  }

  return {
    shown: address.shown,
    async readRetained(filters, { mayRefuse } = { mayRefuse: false }) {
      const found = new Map<string, Uint8Array>();
      let lastMs = 0;
      const hear = (topic: string, payload: Buffer, { retain }: { retain: boolean }) => {
        // Live messages arrive without the retain flag.
        if (!retain || payload.length === 0) return;
        if (found.size < MAX_TOPICS) found.set(topic, payload);
        lastMs = performance.now();
      };
      client.on('message', hear);
      const refused: string[] = [];
      let silenceMs = quietMs;
      for (const some of batches(filters)) {
        const askedMs = performance.now();
        refused.push(...(await within('let us listen', subscribed(some))));
        silenceMs = Math.max(silenceMs, QUIET_ROUND_TRIPS * (performance.now() - askedMs));
      }
      if (refused.length > 0 && !mayRefuse) {
        const text = `the broker at ${address.shown} does not let this user hear ${refused.join(', ')}; look at its access list`;
        throw new UserError(text, 'unreachable');
      }
      lastMs = performance.now();
      for (let leftMs = silenceMs; leftMs > 0; leftMs = lastMs + silenceMs - performance.now()) {
        await Promise.race([sleep(leftMs), lost]);
      }
      client.off('message', hear);
      for (const some of batches(filters)) {
        await within('end our listening', client.unsubscribeAsync([...some]));
      }
      return [...found].map(([topic, payload]) => ({ topic, payload }));
    },
    async clear(topic) {
      await within('take messages', client.publishAsync(topic, '', { retain: true, qos: 1 }));
    },
    close,
  };

  /** Subscribes, and resolves with the filters that the broker refused. */
  function subscribed(filters: readonly string[]): Promise<string[]> {
    return new Promise((resolve, reject) => {
      client.subscribe([...filters], { qos: 0 }, (error, _, answer) => {
        const codes = answer?.granted.map(Number) ?? [];
        const refused = filters.filter((_filter, index) => (codes[index] ?? 0) >= REFUSED);
        if (error && refused.length === 0) reject(error);
        else resolve(refused);
      });
    });
  }
}

/** The URL of a cluster's first node that accepts a connection, or of the only broker. */
async function workingNode({ url, credentials }: CleanOptions): Promise<string> {
  const urls = [url].flat();
  if (urls.length === 1) return urls[0]!;
  let found: string | undefined;
  let error = '';
  const link = openClusterLink({
    ...{ url, credentials, clientName: 'roost-clean', topics: [], backlogBytes: 0 },
    onUp(node) {
      found = urls.find((one) => shownUrl(one) === node);
    },
    onDown(reason) {
      error = reason;
    },
    onMessage() {},
  });
  await link.triedAllNodes();
  await link.close();
  if (found === undefined) throw new UserError(error, 'unreachable');
  return found;
}

/**
 * Mosquitto drops messages beyond its queue of a thousand and the network buffers: of 10,000
 * retained states on one machine, a client received 7,087. So subscribe in small batches. Each
 * SUBACK arrives after the messages of the previous subscription.
 */
function batches(filters: readonly string[]): string[][] {
  const wild = filters.filter((filter) => /[+#]/.test(filter));
  const exact = filters.filter((filter) => !wild.includes(filter));
  const count = Math.ceil(exact.length / BATCH);
  const parts = Array.from({ length: count }, (_, index) =>
    exact.slice(index * BATCH, (index + 1) * BATCH),
  );
  return [...wild.map((filter) => [filter]), ...parts];
}
