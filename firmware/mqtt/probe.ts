/**
 * A short-lived connection that tests what a broker accepts. MQTT 3.1.1 has no way to ask, and a
 * broker may answer a test by closing the connection, so tests never use a working link.
 */

import { randomBytes } from 'node:crypto';
import type { IClientOptions } from 'mqtt';
import { type BrokerCredentials, isSecure, parseBrokerUrl } from '../settings/broker-url.ts';
import { readAuthority } from './broker-access.ts';
import { describeBrokerError } from './broker-errors.ts';
import { type ClientConnection, type ClientOptions, clientOpener } from './open-client.ts';
import { publishPacket, requestSubscription } from './packets.ts';
import { MAX_HANDSHAKE_MS } from './tcp.ts';

export interface ProbeTarget {
  readonly url: string;
  readonly credentials: BrokerCredentials;
}

export interface ProbeMessage {
  readonly topic: string;
  readonly payload: Buffer;
  readonly retained: boolean;
}

export type ClientWill = NonNullable<IClientOptions['will']>;

/** `unknown`: even a small message did not come back, or the large one took too long. */
export type SizeVerdict = 'delivered' | 'dropped' | 'closed' | 'unknown';

const TIMEOUT_MS = 5000;
/** A broker may deliver a message slightly after a later one. */
const STRAGGLER_MS = 200;
const LEAVE_MS = 500;
/** The search for a size limit stops when its bounds are this close. */
const SIZE_PRECISION = 0.02;

/**
 * A new topic for test messages. `login` is the id whose broker user is used, or null for a shared
 * user. Every access list that Roost has written allows this topic.
 */
export function newProbeTopic(swarm: string, login: string | null): string {
  const nonce = randomBytes(4).toString('hex');
  return ['roost', swarm, 'doctor', ...(login === null ? [] : [login]), nonce].join('/');
}

export class Probe {
  /** All messages received so far. */
  readonly received: ProbeMessage[] = [];
  private readonly connection: ClientConnection;
  private isConnected = false;
  /** Set when the connection has ended. */
  private end: { readonly error: unknown } | null = null;
  private onChange: () => void = () => {};

  private constructor(connection: ClientConnection) {
    this.connection = connection;
    const { client } = connection;
    const onEnd = (error?: unknown) => {
      this.end ??= { error };
      this.onChange();
    };
    client.on('error', onEnd);
    client.on('close', () => onEnd());
    client.stream.on('error', onEnd);
    client.on('connect', () => {
      this.isConnected = true;
      this.onChange();
    });
    client.on('message', (topic, payload, { retain }) => {
      this.received.push({ topic, payload, retained: retain });
      this.onChange();
    });
  }

  /** Never rejects. Resolves to the reason if there is no connection. With MQTT 5, a probe can only connect. */
  static async open(
    { url, credentials }: ProbeTarget,
    will?: ClientWill,
    protocolVersion: 4 | 5 = 4,
  ): Promise<Probe | string> {
    const at = parseBrokerUrl(url);
    if (typeof at === 'string') return at;
    const ca = readAuthority(isSecure(at) ? credentials.caFile : null);
    if (typeof ca === 'string') return ca;
    const open = await clientOpener(at);
    const options: ClientOptions = {
      clientId: `roost-probe-${randomBytes(4).toString('hex')}`,
      connectTimeout: TIMEOUT_MS,
      protocolVersion,
      ...(will === undefined ? {} : { will }),
    };
    const probe = new Probe(open(options, { ...credentials, ca }));
    if (await probe.until(() => probe.isConnected, MAX_HANDSHAKE_MS + TIMEOUT_MS)) return probe;
    const reason = describeBrokerError(at, probe.end?.error, credentials.caFile);
    probe.cut();
    return reason;
  }

  get isOpen(): boolean {
    return this.end === null;
  }

  /** Resolves to false if the time runs out or the connection ends first. One wait at a time. */
  until(condition: () => boolean, timeoutMs: number = TIMEOUT_MS): Promise<boolean> {
    return new Promise((resolve) => {
      const finish = () => {
        clearTimeout(timer);
        this.onChange = () => {};
        resolve(condition());
      };
      const timer = setTimeout(finish, timeoutMs);
      this.onChange = () => {
        if (condition() || !this.isOpen) finish();
      };
      this.onChange();
    });
  }

  /** Resolves to whether the broker granted the subscription. */
  async subscribe(filter: string): Promise<boolean> {
    return (await this.subscribeAll([filter]))?.length === 0;
  }

  /** Resolves to the filters that the broker refused, or to null if it did not answer. */
  subscribeAll(filters: readonly string[]): Promise<string[] | null> {
    return this.request((done) => requestSubscription(this.connection.client, filters, done));
  }

  /** Resolves to whether the broker answered, which it does after handling all earlier packets. */
  async unsubscribe(...filters: string[]): Promise<boolean> {
    const { client } = this.connection;
    const answer = this.request<boolean>((done) =>
      client.unsubscribe(filters, (error) => done(!error)),
    );
    return (await answer) === true;
  }

  publish(topic: string, payload: string, retain = false): void {
    const packet = publishPacket(Buffer.from(topic), Buffer.from(payload), retain);
    if (this.isOpen) this.connection.client.stream.write(packet);
  }

  /** Publishes a small message on a subscribed topic, and resolves to whether it came back. */
  echo(topic: string, timeoutMs?: number): Promise<boolean> {
    const marker = randomBytes(4).toString('hex');
    this.publish(topic, marker);
    const isMarker = ({ payload }: ProbeMessage) =>
      payload.length === marker.length && payload.toString() === marker;
    return this.until(() => this.received.some(isMarker), timeoutMs);
  }

  /** Disconnects cleanly, so that the broker discards the will. */
  async close(): Promise<void> {
    if (this.isOpen) this.connection.client.end();
    await this.until(() => false, LEAVE_MS);
    this.cut();
  }

  /** Drops the connection, so that the broker publishes the will. */
  cut(): void {
    this.end ??= { error: undefined };
    this.connection.reset();
  }

  private async request<T>(send: (done: (answer: T) => void) => void): Promise<T | null> {
    if (!this.isOpen) return null;
    let answer: T | null = null;
    send((given) => {
      answer = given;
      this.onChange();
    });
    await this.until(() => answer !== null);
    return answer;
  }
}

/** Whether the broker accepts a connection with this will, or without one. */
export async function acceptsWill(target: ProbeTarget, will?: ClientWill): Promise<boolean> {
  const probe = await Probe.open(target, will);
  if (typeof probe === 'string') return false;
  await probe.close();
  return true;
}

/** Sends a payload of this size on `topic`, between two small messages that must come back. */
export async function testSize(probe: Probe, topic: string, bytes: number): Promise<SizeVerdict> {
  if (!(await probe.subscribe(topic)) || !(await probe.echo(topic))) return 'unknown';
  const first = probe.received.length;
  const hasArrived = () =>
    probe.received.slice(first).some(({ payload }) => payload.length === bytes);
  probe.publish(topic, ' '.repeat(bytes));
  if (!(await probe.echo(topic))) return probe.isOpen ? 'unknown' : 'closed';
  return (await probe.until(hasArrived, STRAGGLER_MS)) ? 'delivered' : 'dropped';
}

/**
 * The largest payload up to `wantedBytes` that the broker delivers on `topic`, at most 2 % below its
 * limit. Null if that cannot be tested.
 */
export async function largestPayload(
  target: ProbeTarget,
  topic: string,
  wantedBytes: number,
): Promise<number | null> {
  const test = async (bytes: number): Promise<SizeVerdict> => {
    const probe = await Probe.open(target);
    if (typeof probe === 'string') return 'unknown';
    return testSize(probe, topic, bytes).finally(() => probe.close());
  };
  let delivered = 0;
  let refused = wantedBytes + 1;
  for (let bytes = wantedBytes; ; bytes = Math.floor((delivered + refused) / 2)) {
    let verdict = await test(bytes);
    // A single close may be the network's fault.
    if (verdict === 'closed') verdict = await test(bytes);
    if (verdict === 'unknown') return null;
    if (verdict === 'delivered') delivered = bytes;
    else refused = bytes;
    if (refused - delivered <= Math.max(1, refused * SIZE_PRECISION)) return delivered;
  }
}
