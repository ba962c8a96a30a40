/**
 * Announces a member to Home Assistant whenever the broker link comes up, because the broker may
 * have lost its retained messages, and whenever Home Assistant reports that it has started.
 *
 * In the second case each member waits for a random delay, so that they do not all publish at once.
 */

import { systemTimers, type Timers } from '../../platform/timer.ts';
import type { TelemetryExtension } from '../extension.ts';
import { HOME_ASSISTANT_STATUS } from '../topics.ts';
import type { Discovery } from './discovery.ts';

interface AnnouncerOptions {
  readonly discovery: Discovery;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly timers?: Timers | undefined;
  /** The maximum delay after Home Assistant has started. */
  readonly longestWaitMs?: number;
}

interface Announcer extends Required<Pick<TelemetryExtension, 'topics' | 'onUp' | 'onMessage'>> {
  /** Replaces the discovery message, and publishes it if the link is up. */
  update(discovery: Discovery): void;
  close(): void;
}

const LONGEST_WAIT_MS = 10_000;

export function homeAssistantAnnouncer(options: AnnouncerOptions): Announcer {
  const { random, timers = systemTimers, longestWaitMs = LONGEST_WAIT_MS } = options;
  let { discovery } = options;
  let announce = () => {};
  let waiting: unknown = null;

  return {
    topics: [HOME_ASSISTANT_STATUS],
    onUp(publish) {
      announce = () => publish(discovery.topic, JSON.stringify(discovery.payload));
      announce();
    },
    update(next) {
      discovery = next;
      announce();
    },
    onMessage(topic, message, retained) {
      // A retained status refers to a start before this link came up.
      if (topic !== HOME_ASSISTANT_STATUS || retained || !isOnline(message) || waiting !== null)
        return;
      const onDue = () => {
        waiting = null;
        announce();
      };
      waiting = timers.setTimeout(onDue, random() * longestWaitMs, { unref: true });
    },
    close() {
      if (waiting !== null) timers.clearTimeout(waiting);
      announce = () => {};
    },
  };
}

function isOnline(message: Uint8Array): boolean {
  return message.length === 6 && Buffer.from(message).toString('latin1') === 'online';
}
