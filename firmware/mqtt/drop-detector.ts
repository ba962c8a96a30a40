/**
 * Detects a broker that silently drops large messages, as Mosquitto does with `message_size_limit`.
 *
 * Shortly after a link has sent its largest message so far, a probe looks for the retained copy. If
 * there is none, or this user may not read it, the probe sends itself a message of the same size.
 */

import { shownUrl } from '../settings/broker-url.ts';
import { raiseSizeLimit } from './broker-errors.ts';
import { Probe, type ProbeTarget, testSize } from './probe.ts';
import type { OutgoingMessage } from './refusals.ts';

/** Smaller messages are not worth a connection. */
const MIN_BYTES = 256;
/** Lets the messages that follow a connect accumulate. */
const DELAY_MS = 1000;
const MIN_INTERVAL_MS = 60_000;
const READ_BACK_MS = 500;

export class DropDetector {
  isProbing = false;
  private readonly target: ProbeTarget;
  private readonly probeTopic: string;
  private readonly warn: (message: string) => void;
  private deliveredBytes = MIN_BYTES;
  /** Payload sizes to test, by topic. */
  private readonly untested = new Map<string, number>();
  private readonly reported = new Set<string>();
  private timer: NodeJS.Timeout | null = null;
  private nextTestMs = 0;
  private probe: Probe | null = null;
  private isStopped = false;

  constructor(target: ProbeTarget, probeTopic: string, warn: (message: string) => void) {
    this.target = target;
    this.probeTopic = probeTopic;
    this.warn = warn;
  }

  sent({ topic, payload }: OutgoingMessage): void {
    if (this.isStopped || payload.length <= this.deliveredBytes || this.reported.has(topic)) return;
    this.untested.set(topic, Math.max(payload.length, this.untested.get(topic) ?? 0));
    const delayMs = Math.max(DELAY_MS, this.nextTestMs - performance.now());
    this.timer ??= setTimeout(() => void this.test(), delayMs).unref();
  }

  /** Call when the link's connection ends. */
  stop(): void {
    this.isStopped = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.probe?.cut();
  }

  private async test(): Promise<void> {
    this.timer = null;
    this.nextTestMs = performance.now() + MIN_INTERVAL_MS;
    const largestFirst = [...this.untested].sort(([, a], [, b]) => b - a);
    this.untested.clear();
    this.isProbing = true;
    const probe = await Probe.open(this.target);
    if (typeof probe !== 'string') await this.testSizes(probe, largestFirst);
    // The close that a probe causes may be noticed after the probe has ended.
    setTimeout(() => {
      this.isProbing = false;
    }, DELAY_MS).unref();
  }

  private async testSizes(probe: Probe, largestFirst: [string, number][]): Promise<void> {
    this.probe = probe;
    for (const [topic, bytes] of largestFirst) {
      if (this.isStopped || bytes <= this.deliveredBytes) break;
      const verdict = (await isRetained(probe, topic, bytes))
        ? 'delivered'
        : await testSize(probe, this.probeTopic, bytes);
      if (verdict === 'delivered') this.deliveredBytes = bytes;
      if (verdict !== 'dropped' || this.isStopped) break;
      this.reported.add(topic);
      this.warn(
        `the broker at ${shownUrl(this.target.url)} silently drops the message on ${topic}, ` +
          `because it is too large (${bytes} bytes); ${raiseSizeLimit(bytes + topic.length)}`,
      );
    }
    await probe.close();
    this.probe = null;
  }
}

async function isRetained(probe: Probe, topic: string, bytes: number): Promise<boolean> {
  if (!(await probe.subscribe(topic))) return false;
  const copy = () => probe.received.find((message) => message.topic === topic);
  await probe.until(() => copy() !== undefined, READ_BACK_MS);
  await probe.unsubscribe(topic);
  return (copy()?.payload.length ?? 0) >= bytes;
}
