/**
 * When a member announces itself to Home Assistant: each time that its link to the broker comes up, since the broker may
 * have lost what it kept, and each time that Home Assistant says that it has started.
 *
 * Then all members would speak at once, so each waits for a while of its own first.
 */

import { systemTimers, type Timers } from '../../platform/alarm.ts';
import type { Companion } from '../telemetry.ts';
import type { Discovery } from './discovery.ts';

export interface AnnouncerOptions {
  readonly discovery: Discovery;
  /** From 0 up to 1. */
  readonly random: () => number;
  readonly timers?: Timers | undefined;
  /** At most so long after Home Assistant has started. */
  readonly longestWaitMs?: number;
}

const STATUS = 'homeassistant/status';
const LONGEST_WAIT_MS = 10_000;

export function homeAssistantAnnouncer(options: AnnouncerOptions): Companion {
  const { discovery, random, timers = systemTimers, longestWaitMs = LONGEST_WAIT_MS } = options;
  const payload = JSON.stringify(discovery.payload);
  let announce = () => {};
  let waiting: unknown = null;

  return {
    topics: [STATUS],
    onUp(publish) {
      announce = () => publish(discovery.topic, payload);
      announce();
    },
    onMessage(topic, message, retained) {
      // What the broker has kept tells of a start that was before this link came up.
      if (topic !== STATUS || retained || !isOnline(message) || waiting !== null) return;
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
