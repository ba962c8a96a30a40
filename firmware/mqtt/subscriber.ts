/**
 * Makes the subscriptions of one connection, and completes their retained messages.
 *
 * RabbitMQ delivers no retained messages to a wildcard, and Mosquitto drops some of many thousands.
 * So each expected topic that has not arrived is subscribed to by name, just long enough to receive
 * its retained message. A broker may deliver a message once for each matching filter, so duplicates
 * are removed during that time.
 */

import type { MqttClient } from 'mqtt';
import { filterBatches, requestSubscription } from './packets.ts';
import type { Refusals } from './refusals.ts';

const OVERLAP_MS = 2000;
/** A retry waits this long for another SUBSCRIBE to be answered. */
const BUSY_MS = 100;

/** Makes no callback after the connection has ended. */
export class Subscriber {
  /** The filters of the SUBSCRIBE that the broker has not answered yet. */
  pending: readonly string[] | null = null;
  /** Whether the broker has answered a SUBSCRIBE. */
  hasAnswer = false;
  private readonly client: MqttClient;
  private readonly refusals: Refusals;
  private readonly retainedTopics: readonly string[];
  /** The expected topics on which nothing has arrived. */
  private readonly missing: Set<string>;
  /** The topics that are subscribed to by name now, each with its latest live payload. */
  private readonly overlapping = new Map<string, Buffer | null>();
  private readonly retries: NodeJS.Timeout[] = [];

  constructor(client: MqttClient, refusals: Refusals, retainedTopics: readonly string[]) {
    this.client = client;
    this.refusals = refusals;
    this.retainedTopics = retainedTopics;
    this.missing = new Set(retainedTopics);
  }

  /** `done` receives the filters that the broker refuses. */
  subscribe(filters: readonly string[], done: (refused: string[]) => void): void {
    const { refusals } = this;
    const refused = filters.filter((filter) => refusals.filterRetryMs(filter) > 0);
    for (const filter of refused) this.retryLater(filter);
    const wanted = filters
      .filter((filter) => !refused.includes(filter))
      .sort((a, b) => refusals.filterFailures(a) - refusals.filterFailures(b));
    const batches = filterBatches(wanted, refusals.subscribeBytes);
    const next = (more: readonly string[]): void => {
      refused.push(...more);
      const batch = batches.next();
      if (batch.done) done(refused);
      else this.request(batch.value, next);
    };
    next([]);
  }

  fetchRetained(done: () => void): void {
    const { refusals, retainedTopics, missing, overlapping } = this;
    // A broker that closes the connection on one such topic would do so on each.
    const isRefused = retainedTopics.some((topic) => refusals.filterRetryMs(topic) > 0);
    const isWanted = (topic: string) => !isRefused && missing.has(topic);
    const batches = filterBatches(retainedTopics, refusals.subscribeBytes, isWanted);
    const next = (): void => {
      const { done: isDone, value: batch } = batches.next();
      if (isDone) {
        done();
        return;
      }
      for (const topic of batch) overlapping.set(topic, null);
      const endOverlap = () => {
        for (const topic of batch) overlapping.delete(topic);
      };
      this.request(batch, () => {
        // Copies may still be on their way after the UNSUBACK.
        this.client.unsubscribe(batch, () => setTimeout(endOverlap, OVERLAP_MS).unref());
        next();
      });
    };
    next();
  }

  /** Whether a message is news, and not a copy caused by overlapping filters. */
  isNews(topic: string, payload: Buffer, retained: boolean): boolean {
    if (this.retainedTopics.length === 0) return true;
    const isFirst = this.missing.delete(topic);
    const previous = this.overlapping.get(topic);
    if (previous === undefined) return true;
    if (retained) return isFirst;
    const isCopy = previous?.equals(payload) === true;
    this.overlapping.set(topic, isCopy ? null : Buffer.from(payload));
    return !isCopy;
  }

  /** Call when the connection ends. */
  stop(): void {
    for (const timer of this.retries) clearTimeout(timer);
  }

  /** The closes may have had another cause, and this connection may last for months. */
  private retryLater(filter: string): void {
    const retry = () => {
      if (this.pending === null) this.request([filter], () => {});
      else this.retryLater(filter);
    };
    const delayMs = Math.max(this.refusals.filterRetryMs(filter), BUSY_MS);
    this.retries.push(setTimeout(retry, delayMs).unref());
  }

  private request(filters: string[], done: (refused: string[]) => void): void {
    this.pending = filters;
    requestSubscription(this.client, filters, (refused) => {
      this.pending = null;
      this.hasAnswer = true;
      this.refusals.subscribeAnswered(filters);
      done(refused);
    });
  }
}
