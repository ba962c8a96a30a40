/**
 * Writes the messages of one connection, and identifies the one on which the broker closes it.
 *
 * A message is new if the connection has not yet carried one as large on its topic. Normally it is
 * written like any other. On a cautious link (refusals.ts) it is a trial: later messages wait, as
 * they would in the socket, until the broker has answered the pings that follow it. A trial
 * that can get a message withheld starts with a pause, in which an unstable connection ends by itself.
 */

import type { MqttClient } from 'mqtt';
import { publishPacket } from './packets.ts';
import { kindOf, type OutgoingMessage, type Refusals } from './refusals.ts';

const PINGREQ = Uint8Array.of(0xc0, 0);
/** A broker that handles packets concurrently may answer the first ping before it closes. */
const PINGS_PER_TRIAL = 2;
/** A close later than this after a new message is not attributed to that message. */
const SUSPECT_MS = 5000;
const PAUSE_MS = 300;
/** A broker refuses a message immediately. One that closes later than this has stalled. */
const REFUSAL_MS = 1500;
const MAX_KNOWN_TOPICS = 10_000;

const utf8 = new TextEncoder();

interface OutboxOptions {
  readonly client: MqttClient;
  readonly refusals: Refusals;
  readonly backlogBytes: number;
  readonly joinsWrites?: boolean | undefined;
  /** Called after a new message has been written. */
  onNew(message: OutgoingMessage): void;
}

export class Outbox {
  /** The message whose trial is running. */
  private trial: OutgoingMessage | null = null;
  private isPausing = false;
  private readonly options: OutboxOptions;
  /** The largest payload so far, by topic and flags. */
  private readonly largest = new Map<string, number>();
  private lastNewMs = Number.NEGATIVE_INFINITY;
  private waiting: OutgoingMessage[] = [];
  private waitingBytes = 0;
  /** One entry for each unanswered ping, including the client's keepalive pings. */
  private readonly pings: (() => void)[] = [];

  constructor(options: OutboxOptions) {
    this.options = options;
    options.client.on('packetsend', ({ cmd }) => {
      if (cmd === 'pingreq') this.pings.push(() => {});
    });
    options.client.on('packetreceive', ({ cmd }) => {
      if (cmd === 'pingresp') this.pings.shift()?.();
    });
  }

  get hasJustSentNew(): boolean {
    return performance.now() - this.lastNewMs < SUSPECT_MS;
  }

  /** The message that would explain a close at this moment. */
  get suspect(): OutgoingMessage | null {
    return performance.now() - this.lastNewMs < REFUSAL_MS ? this.trial : null;
  }

  /** Returns false if the backlog is full. A withheld message counts as sent: a retry is useless. */
  send(given: OutgoingMessage, topicBytes?: Uint8Array): boolean {
    const { client, refusals, backlogBytes } = this.options;
    const { stream } = client;
    if (!stream.writable || stream.writableLength + this.waitingBytes > backlogBytes) return false;
    const message = refusals.restrict(given);
    if (message === null) return true;
    const isBusy = this.trial !== null || this.isPausing;
    if (!isBusy && !this.needsPause(message)) this.writeOrTry(message, topicBytes);
    else {
      // The caller may reuse its buffer.
      this.waiting.push({ ...message, payload: new Uint8Array(message.payload) });
      this.waitingBytes += message.topic.length + message.payload.length;
      if (!isBusy) this.pause();
    }
    return true;
  }

  /** Writes the waiting messages without trials, before a disconnect. */
  flush(): void {
    for (const message of this.waiting.splice(0)) this.write(message);
  }

  private writeOrTry(message: OutgoingMessage, topicBytes?: Uint8Array): void {
    this.write(message, topicBytes);
    if (!this.isNew(message)) return;
    if (this.largest.size >= MAX_KNOWN_TOPICS) this.largest.clear();
    this.largest.set(kindOf(message), message.payload.length);
    this.lastNewMs = performance.now();
    this.options.onNew(message);
    if (!this.options.refusals.isCautious) return;
    this.trial = message;
    this.ping(PINGS_PER_TRIAL, () => this.endTrial(message));
  }

  private endTrial(message: OutgoingMessage): void {
    this.trial = null;
    this.options.refusals.trialPassed(message);
    this.resume();
  }

  private isNew(message: OutgoingMessage): boolean {
    return message.payload.length > (this.largest.get(kindOf(message)) ?? -1);
  }

  private needsPause(message: OutgoingMessage): boolean {
    return this.options.refusals.isSuspected(message.topic) && this.isNew(message);
  }

  private pause(): void {
    this.isPausing = true;
    const end = () => {
      this.isPausing = false;
      this.writeNext();
      this.resume();
    };
    setTimeout(() => this.ping(1, end), PAUSE_MS).unref();
  }

  private resume(): void {
    while (this.trial === null && !this.isPausing && this.waiting.length > 0) {
      if (this.needsPause(this.waiting[0]!)) this.pause();
      else this.writeNext();
    }
  }

  private writeNext(): void {
    const next = this.waiting.shift();
    if (next === undefined) return;
    this.waitingBytes -= next.topic.length + next.payload.length;
    this.writeOrTry(next);
  }

  private ping(times: number, done: () => void): void {
    const { stream } = this.options.client;
    this.pings.push(times === 1 ? done : () => this.ping(times - 1, done));
    if (stream.writable) stream.write(PINGREQ);
  }

  private write({ topic, payload, qos, retain }: OutgoingMessage, topicBytes?: Uint8Array): void {
    const { client, joinsWrites } = this.options;
    if (joinsWrites && !client.stream.writableCorked) {
      client.stream.cork();
      process.nextTick(() => client.stream.uncork());
    }
    // A missing acknowledgement means that the connection ended, which the link reports.
    if (qos === 1) client.publish(topic, Buffer.from(payload), { qos, retain }, () => {});
    else client.stream.write(publishPacket(topicBytes ?? utf8.encode(topic), payload, retain));
  }
}
