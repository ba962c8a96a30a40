/** The health fields of a member's state: retries, latency, token ages and queue lengths. */
import type { Health } from '../../src/runtime/health.ts';
import type { MemberHealth } from '../../src/runtime/member-state.ts';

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
