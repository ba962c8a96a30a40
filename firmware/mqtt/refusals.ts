/**
 * What a broker has refused, remembered across a link's connections.
 *
 * An MQTT 3.1.1 broker refuses a message by closing the connection, without a reason. A client that
 * repeats the message on every connect would never stay connected. So after such a close, the link
 * sends each new kind of message as a trial (outbox.ts). A message that ends two trials is sent in a
 * simpler form, or withheld. Both are temporary, because the closes may have had another cause.
 */

import { raiseSizeLimit } from './broker-errors.ts';
import { SUBSCRIBE_BYTES } from './packets.ts';
import { acceptsWill, type ClientWill, type ProbeTarget } from './probe.ts';

export interface OutgoingMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
  readonly retain: boolean;
  readonly qos: 0 | 1;
}

/** The features that a message or a will may use. */
interface Features {
  readonly qos: boolean;
  readonly retain: boolean;
}

/** The restrictions on one topic. */
interface Rule extends Features {
  /** Larger payloads are withheld. */
  readonly maxBytes: number;
  /** The rule is dropped when a message of this kind and size passes a trial. */
  readonly refused: { readonly kind: string; readonly bytes: number };
  readonly durationMs: number;
  untilMs: number;
}

const ALL_FEATURES: Features = { qos: true, retain: true };
const FAILED_TRIALS = 2;
const RULE_MS = 60_000;
/** A broker that has accepted nothing yet may only be overloaded. */
const DOUBTFUL_RULE_MS = 10_000;
/** Each repeated refusal multiplies the duration of its rule, since a retry costs the connection. */
const RULE_GROWTH = 6;
const MAX_RULE_MS = 24 * 3_600_000;
/** While a broker keeps turning the client away, its will is tested at every this many attempts. */
const WILL_TEST_INTERVAL = 8;
/** A broker that turns away clients at random is unlikely to spare only those without a will. */
const WILL_TEST_ROUNDS = 5;
const MAX_PASSED_KINDS = 10_000;

export class Refusals {
  /** Whether new kinds of messages are sent as trials. */
  isCautious = false;
  /** The size of the filters in one SUBSCRIBE. A single filter may exceed it. */
  subscribeBytes: number = SUBSCRIBE_BYTES;
  /** False once a second connection has cost the link its own. */
  mayProbe = true;
  private readonly maxRuleMs: number;
  private readonly rules = new Map<string, Rule>();
  /** The smallest size that has failed a trial, by topic. */
  private readonly failures = new Map<string, number>();
  private readonly failedFilters = new Map<string, { count: number; untilMs: number }>();
  /** The largest payload that has passed a trial, by `kindOf`. */
  private readonly passed = new Map<string, number>();
  /** What trials have shown to work. */
  private accepted = { bytes: -1, qos: false, retain: false };
  /** What the test of the will has left. */
  private features: Features = ALL_FEATURES;
  private hasWill = true;
  private rejectedConnects = 0;

  constructor(maxRuleMs: number = MAX_RULE_MS) {
    this.maxRuleMs = maxRuleMs;
  }

  /** The message in the form to send, or null if it is withheld. */
  restrict(message: OutgoingMessage): OutgoingMessage | null {
    const rule = this.activeRule(message.topic);
    if (rule === undefined && this.features === ALL_FEATURES) return message;
    if (rule !== undefined && message.payload.length > rule.maxBytes) return null;
    const { qos, retain } = rule ?? ALL_FEATURES;
    return {
      ...message,
      qos: qos && this.features.qos ? message.qos : 0,
      retain: retain && this.features.retain && message.retain,
    };
  }

  /** Whether one more failed trial on this topic counts as a refusal. */
  isSuspected(topic: string): boolean {
    return this.failures.has(topic) || Boolean(this.rules.get(topic)?.untilMs);
  }

  trialPassed(message: OutgoingMessage): void {
    const { topic, payload, qos, retain } = message;
    const { accepted, passed } = this;
    const kind = kindOf(message);
    if (passed.size >= MAX_PASSED_KINDS) passed.clear();
    passed.set(kind, Math.max(payload.length, passed.get(kind) ?? 0));
    const refused = this.rules.get(topic)?.refused;
    if (refused?.kind === kind && payload.length >= refused.bytes) this.rules.delete(topic);
    accepted.bytes = Math.max(accepted.bytes, payload.length);
    accepted.qos ||= qos === 1;
    accepted.retain ||= retain;
    if (payload.length >= (this.failures.get(topic) ?? 0)) this.failures.delete(topic);
  }

  /** Returns the cause and the fix once the message counts as refused, and null before. */
  trialFailed(message: OutgoingMessage, broker: string): string | null {
    const { topic, payload } = message;
    if (payload.length <= (this.passed.get(kindOf(message)) ?? -1)) {
      // The broker has accepted such a message, so the network or the broker failed.
      this.reset();
      return null;
    }
    const wasSuspected = this.isSuspected(topic);
    this.failures.set(topic, Math.min(this.failures.get(topic) ?? payload.length, payload.length));
    if (!wasSuspected) return null;

    const { accepted } = this;
    const closes = `the broker at ${broker} closes the connection when it receives`;
    if (message.qos === 1 && !accepted.qos) {
      this.addRule(message, { qos: false });
      return `${closes} a QoS 1 message on ${topic}; trying QoS 0. ${ALLOW_QOS}`;
    }
    if (message.retain && !accepted.retain) {
      this.addRule(message, { retain: false });
      return `${closes} a retained message on ${topic}; trying without retain. ${ALLOW_RETAIN}`;
    }
    const allowTopic = `allow this user to publish to that topic${dotHint(topic)}`;
    if (payload.length <= accepted.bytes) {
      this.addRule(message, { maxBytes: -1 });
      return `${closes} a message on ${topic}, so these messages are not sent; ${allowTopic}`;
    }
    // Halving bounds the number of reconnects that messages of varying size can cause.
    this.addRule(message, { maxBytes: Math.max(accepted.bytes, Math.floor(payload.length / 2)) });
    return (
      `${closes} ${payload.length} bytes on ${topic}, so this message is not sent. ` +
      `It is probably too large: ${raiseSizeLimit(payload.length + topic.length)}. Otherwise, ${allowTopic}`
    );
  }

  /**
   * Records that the broker closed the connection instead of answering this SUBSCRIBE. A filter is
   * given up only if the broker answered another one, since it may otherwise just be overloaded.
   */
  subscribeFailed(filters: readonly string[], answeredOthers: boolean): void {
    const [filter = ''] = filters;
    if (filters.length > 1) this.subscribeBytes = Math.floor(filters.join('').length / 4);
    else {
      const count = answeredOthers ? this.filterFailures(filter) + 1 : 1;
      const forMs = count < FAILED_TRIALS ? 0 : RULE_MS * RULE_GROWTH ** (count - FAILED_TRIALS);
      const untilMs = performance.now() + Math.min(forMs, this.maxRuleMs);
      this.failedFilters.set(filter, { count, untilMs });
    }
  }

  subscribeAnswered(filters: readonly string[]): void {
    for (const filter of filters) this.failedFilters.delete(filter);
  }

  filterFailures(filter: string): number {
    return this.failedFilters.get(filter)?.count ?? 0;
  }

  /** The time until a filter that was given up is tried again. 0 for any other filter. */
  filterRetryMs(filter: string): number {
    return Math.max(0, (this.failedFilters.get(filter)?.untilMs ?? 0) - performance.now());
  }

  /** The will in the form to send. */
  restrictWill(will: ClientWill): ClientWill | undefined {
    return this.hasWill ? withFeatures(will, this.features) : undefined;
  }

  /** Records that the broker rejected a CONNECT with a will. Returns whether to call `testWill`. */
  connectRejected(): boolean {
    this.rejectedConnects += 1;
    return this.rejectedConnects % WILL_TEST_INTERVAL === FAILED_TRIALS;
  }

  connected(): void {
    this.rejectedConnects = 0;
  }

  /** Finds a form of the will that the broker accepts. Returns null unless the will is the cause. */
  async testWill(target: ProbeTarget, will: ClientWill, broker: string): Promise<string | null> {
    if (!(await acceptsWill(target)) || (await acceptsWill(target, will))) return null;
    const simpler: Features[] = [
      ...(will.qos === 1 ? [{ qos: false, retain: true }] : []),
      { qos: true, retain: false },
      ...(will.qos === 1 ? [{ qos: false, retain: false }] : []),
    ];
    let found: Features | undefined;
    for (const features of simpler)
      if (found === undefined && (await acceptsWill(target, withFeatures(will, features))))
        found = features;
    // A broker that is starting up accepts and rejects clients regardless of their will.
    for (let round = 1; round < WILL_TEST_ROUNDS; round += 1)
      if (!(await acceptsWill(target)) || (await acceptsWill(target, will))) return null;

    this.features = found ?? ALL_FEATURES;
    this.hasWill = found !== undefined;
    const refuses = `the broker at ${broker} refuses`;
    if (found === undefined)
      return (
        `${refuses} the last will on ${will.topic}, so a crash of this client will not be reported; ` +
        `allow this user to publish to that topic${dotHint(will.topic)}, and check the broker's packet size limit`
      );
    return found.retain
      ? `${refuses} QoS 1, so QoS 0 is used. ${ALLOW_QOS}`
      : `${refuses} retained messages, so clients that connect later miss the current state. ${ALLOW_RETAIN}`;
  }

  /** Tries everything again. The broker may have been restarted with other limits. */
  reset(): void {
    for (const rule of this.rules.values()) rule.untilMs = 0;
    this.isCautious = this.rules.size > 0;
    this.failures.clear();
    this.passed.clear();
    this.failedFilters.clear();
    this.subscribeBytes = SUBSCRIBE_BYTES;
    this.accepted = { bytes: -1, qos: false, retain: false };
    this.features = ALL_FEATURES;
    this.hasWill = true;
  }

  private activeRule(topic: string): Rule | undefined {
    const rule = this.rules.get(topic);
    return rule !== undefined && performance.now() < rule.untilMs ? rule : undefined;
  }

  private addRule(message: OutgoingMessage, change: Partial<Rule>): void {
    const { topic, payload } = message;
    const active = this.activeRule(topic);
    const last = this.rules.get(topic);
    const firstMs = this.accepted.bytes < 0 ? DOUBTFUL_RULE_MS : RULE_MS;
    const grownMs = active?.durationMs ?? (last?.untilMs ? last.durationMs * RULE_GROWTH : 0);
    const durationMs = Math.min(Math.max(firstMs, grownMs), this.maxRuleMs);
    this.rules.set(topic, {
      ...(active ?? { ...ALL_FEATURES, maxBytes: Number.POSITIVE_INFINITY }),
      ...change,
      refused: { kind: kindOf(message), bytes: payload.length },
      durationMs,
      untilMs: performance.now() + durationMs,
    });
  }
}

/** Messages of one kind differ only in their payload. */
export function kindOf({ topic, qos, retain }: OutgoingMessage): string {
  return retain ? `${qos}#${topic}` : topic;
}

const ALLOW_QOS = 'Allow QoS 1 on the broker (Mosquitto: max_qos)';
const ALLOW_RETAIN = 'Enable retained messages on the broker (Mosquitto: retain_available)';

function withFeatures(will: ClientWill, { qos, retain }: Features): ClientWill {
  return { ...will, qos: qos ? (will.qos ?? 0) : 0, retain };
}

export function dotHint(topic: string): string {
  return topic.includes('.') ? ' (NATS 2.9 refuses every topic that contains a dot)' : '';
}
