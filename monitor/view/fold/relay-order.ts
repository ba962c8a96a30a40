/**
 * Orders what a gateway relays. It repeats a member's last state, however old, and the radio sends a
 * state ahead of most events that led to it. Both carry the time of the fact on the gateway's clock.
 */

import type { EventRecord } from '../../../src/runtime/trace.ts';
import type { Telemetry } from '../telemetry.ts';
import type { MemberFacts } from './facts.ts';

/** `restarted`: the gateway's clock has begun again. */
type StateOrder = 'new' | 'repeated' | 'restarted';

export function noteStateOrder(
  member: MemberFacts,
  { state: { via, mono }, retained }: Telemetry & { what: 'state' },
  atMs: number,
): StateOrder {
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
export function isLate({ relayedMono }: MemberFacts, { via, mono }: EventRecord): boolean {
  return via !== undefined && relayedMono !== null && mono < relayedMono;
}
