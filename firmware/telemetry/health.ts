/** The health fields of a member's state: retries, latency, token ages and queue lengths. */
import type { Health } from '../../src/runtime/health.ts';

export interface MemberHealth {
  /** Frames retransmitted for lack of an answer, since the start. */
  readonly retries: number;
  /** Median time from ENTER to ADMIT over the last sixteen. Null before the first. */
  readonly roundTripMs: number | null;
  /** By pad: the time since this member last saw the fence grow. */
  readonly tokenAgeMs: Readonly<Record<string, number>>;
  /** By pad: the number of waiting robots. */
  readonly queueLengths: Readonly<Record<string, number>>;
  /** Frames queued for the radio. Always 0 for a radio without a queue. */
  readonly unsent: number;
}

interface HealthSources {
  readonly health: Health;
  readonly clock: { nowMs(): number };
  /** What the member has overheard of each pad (Role.describe). */
  readonly pads: () => readonly { readonly pad: string; readonly queue: readonly unknown[] }[];
  readonly unsent: () => number;
}

export function memberHealth(sources: HealthSources): MemberHealth {
  const { health, clock, pads, unsent } = sources;
  return {
    ...health.report(clock.nowMs()),
    queueLengths: Object.fromEntries(pads().map(({ pad, queue }) => [pad, queue.length])),
    unsent: unsent(),
  };
}
