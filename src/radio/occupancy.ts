/**
 * How long a frame keeps a radio module busy, from the first byte on its UART until the last bit
 * has left the antenna.
 *
 * A serial port's `drain()` cannot tell, because USB adapters and modules buffer further bytes. The
 * time is therefore computed from the radio's profile.
 */
import { frameAirMs, frameUartMs, type SharedProfile } from './profile.ts';

/** The shortest busy time, when the channel is found free on the first try. */
export function busyMs(profile: SharedProfile, bytes: number): number {
  const turnaroundMs = profile.listenBeforeTalk?.turnaroundMs ?? 0;
  return frameUartMs(profile, bytes) + profile.settleMs + turnaroundMs + frameAirMs(profile, bytes);
}

/**
 * The time after which a frame is assumed to be over, even without a signal from the module. It
 * allows for the longest back-off and doubles the rest, because the completion signal (a UART line
 * or a polled pin) has a latency that no vendor specifies.
 */
export function longestBusyMs(profile: SharedProfile, bytes: number): number {
  return 2 * busyMs(profile, bytes) + longestBackOffMs(profile);
}

/** The worst-case sum of all listen-before-talk back-offs; 0 for a radio that does not listen. */
export function longestBackOffMs({ listenBeforeTalk: rule }: SharedProfile): number {
  if (rule === null) return 0;
  let slots = 0;
  for (let attempt = 0; attempt < rule.tries; attempt += 1) {
    slots += 2 ** Math.min(rule.minExponent + attempt, rule.maxExponent) - 1;
  }
  return slots * rule.slotMs;
}
