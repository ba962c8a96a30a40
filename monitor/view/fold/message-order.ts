/**
 * Orders a member's states relative to its events.
 *
 * A state is captured before it is timestamped and sent (firmware/telemetry). It can therefore miss
 * an event that has an earlier timestamp.
 */

import type { EventRecord } from '../../../src/runtime/trace.ts';
import type { Member } from './facts.ts';
import type { StateArrival } from './registry.ts';

/** A change is captured within 50 ms and sent within 100 ms. The rest allows for a busy machine. */
const WRITTEN_BEFORE_MS = 300;
/** The margin for states without a timestamp, which arrive through a gateway. */
const UNSTAMPED_MS = 1000;

/** A time on the monitor's clock, and on the member's clock if known. */
interface Timestamp {
  readonly atMs: number;
  readonly mono: number | null;
}

/** Whether the state may have been captured before the event. */
export function mayPrecede(state: Timestamp, event: Timestamp): boolean {
  if (state.mono === null || event.mono === null) return state.atMs - event.atMs < UNSTAMPED_MS;
  return state.mono < event.mono + WRITTEN_BEFORE_MS;
}

/** `restarted`: the gateway's clock has begun again. */
type StateOrder = 'new' | 'repeated' | 'restarted';

/**
 * Orders what a gateway relays. It repeats a member's last state, however old, and the radio sends a
 * state ahead of most events that led to it. Both carry the time of the fact on the gateway's clock.
 */
export function noteStateOrder({ member, state, retained, atMs }: StateArrival): StateOrder {
  const { via, mono } = state;
  const before = member.relayedMono;
  member.relayedMono = via === undefined || retained ? null : (mono ?? null);
  if (before !== null && member.relayedMono === before) return 'repeated';
  if (!retained) {
    // The pieces of a relayed state can take minutes, but it was written after the one before it.
    member.saidAtMs = via === undefined ? atMs : member.newStateAtMs;
    member.newStateAtMs = atMs;
  }
  return before !== null && (member.relayedMono ?? before) < before ? 'restarted' : 'new';
}

/** Whether the member's last state already includes the event's effect, and what has followed it. */
export function isLate({ relayedMono }: Member, { via, mono }: EventRecord): boolean {
  return via !== undefined && relayedMono !== null && mono < relayedMono;
}
