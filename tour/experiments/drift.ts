/**
 * The clock drift experiment. A lease ends on two clocks: the pad's, which then admits the next
 * robot, and the robot's, which must have left by then. The pad's may be fast by a fraction rho and
 * the robot's slow by as much, so the robot leaves early by about 2 rho of the lease.
 */

import { columns } from '../../sim/report/columns.ts';
import { beliefMs } from '../../src/protocol/index.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { roostGroup } from '../baselines/exclusion/roost-group.ts';
import { type Experiment, SEED } from './experiment.ts';
import { worldOf } from './world.ts';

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
const NEXT = 1;

/**
 * A robot with the slowest allowed clock enters the pad and freezes, so it does not renew its
 * lease. The next robot waits, and all other clocks are the fastest allowed. Returns how long both
 * believed that they held the pad, in true milliseconds. A negative result is the gap between them.
 */
export function overlapMs(
  crypto: Crypto,
  seed: number,
  { leaseMs, drift, believedDrift }: Lease,
): number {
  const world = worldOf(ROBOTS, seed, { leaseMs, drift: believedDrift });
  const { schedule } = world;
  const enteredMs: number[] = [];
  const leftMs: number[] = [];
  const listener = {
    onEnter(robot: number): void {
      enteredMs[robot] ??= schedule.nowMs;
      if (robot === SLOW) schedule.after(0, () => group.freeze(SLOW));
    },
    onExit(robot: number): void {
      leftMs[robot] ??= schedule.nowMs;
    },
  };
  const group = roostGroup(crypto, world, listener, {
    prepare({ hosts }) {
      for (const { index, clock } of hosts) clock.setRate(index === SLOW ? 1 - drift : 1 + drift);
    },
  });
  // A pad that has just started admits no robot for one lease.
  schedule.after(2 * leaseMs, () => group.request(SLOW));
  schedule.after(2.1 * leaseMs, () => group.request(NEXT));
  schedule.run(4 * leaseMs);
  const [endMs, nextMs] = [leftMs[SLOW], enteredMs[NEXT]];
  if (endMs === undefined || nextMs === undefined)
    throw new RangeError(`no second robot entered the pad with a lease of ${leaseMs} ms`);
  return endMs - nextMs;
}

const LEASES_MS = [2000, 15_000, 60_000];
const RHOS = [1e-4, 1e-3, 1e-2];

export const drift: Experiment = {
  name: 'drift',
  run(crypto) {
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
    return `Overlap of two consecutive leases, in milliseconds (a negative value is a gap):\n\n${columns(head, rows)}`;
  },
};
