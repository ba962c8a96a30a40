/**
 * The clock drift experiment. A lease ends on two clocks: the pad's, which then cuts the power, and
 * the robot's, which must have left by then. The pad's may be fast by a fraction rho and the robot's
 * slow by as much, so the robot leaves early by about 2 rho of the lease.
 */

import { beliefMs } from '../../../src/protocol/index.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { columns } from '../../report/columns.ts';
import { roostGroup } from '../baselines/exclusion/roost-group.ts';
import { SEED, worldOf } from './world.ts';

interface Lease {
  /** Whole milliseconds: frames carry no fractions. */
  readonly leaseMs: number;
  /** The clocks' actual error, rho. */
  readonly drift: number;
  /** The drift bound that the members are configured with. */
  readonly believedDrift: number;
}

const ROBOTS = 3;
const SLOW = 0;

/**
 * A robot with the slowest allowed clock enters the pad and freezes, so it does not renew its
 * lease. All other clocks are the fastest allowed. Returns how long the robot relied on the lease
 * after the pad had ended it, in true milliseconds. A negative result is the margin.
 */
export function overlapMs(
  crypto: Crypto,
  seed: number,
  { leaseMs, drift, believedDrift }: Lease,
): number {
  const world = worldOf(ROBOTS, seed, { leaseMs, drift: believedDrift });
  const { schedule } = world;
  let leftMs: number | undefined;
  let endedMs: number | undefined;
  const listener = {
    onEnter: () => schedule.after(0, () => group.freeze(SLOW)),
    onExit(): void {
      leftMs ??= schedule.nowMs;
    },
  };
  const group = roostGroup(crypto, world, listener, {
    prepare({ hosts, observers }) {
      observers.push({
        onEvent(_, { event }) {
          if (event === 'release') endedMs ??= schedule.nowMs;
        },
      });
      for (const { index, clock } of hosts) clock.setRate(index === SLOW ? 1 - drift : 1 + drift);
    },
  });
  // A pad that has just started admits no robot for one lease.
  schedule.after(2 * leaseMs, () => group.request(SLOW));
  schedule.run(4 * leaseMs);
  if (leftMs === undefined || endedMs === undefined)
    throw new RangeError(`no lease of ${leaseMs} ms was granted and ended`);
  return leftMs - endedMs;
}

const LEASES_MS = [2000, 15_000, 60_000];
const RHOS = [1e-4, 1e-3, 1e-2];

export function drift(crypto: Crypto): string {
  const rows = LEASES_MS.flatMap((leaseMs) =>
    RHOS.map((rho) => {
      const measuredMs = (believedDrift: number): number =>
        overlapMs(crypto, SEED, { leaseMs, drift: rho, believedDrift });
      const guardMs = leaseMs - beliefMs(leaseMs, rho);
      return [leaseMs, rho, 2 * rho * leaseMs, guardMs, measuredMs(0), measuredMs(rho)];
    }),
  );
  const head = [
    'lease',
    'rho',
    '2 * rho * lease',
    'guard time',
    'overlap without guard',
    'overlap with guard',
  ];
  return `Time that a robot relies on a lease after the pad has ended it, in milliseconds (a negative value is a margin):\n\n${columns(head, rows)}`;
}
