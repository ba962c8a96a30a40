/**
 * A lease ends by two clocks: that of the pad, which then lets the next robot in, and that of the robot, which must be gone by then.
 * The pad's may be fast by a share rho, and the robot's slow by as much; so the robot stops early, by about 2 rho of the lease.
 */
import { beliefMs } from '../../../src/protocol/index.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { roostGroup } from '../baselines/exclusion/roost-group.ts';
import { columns } from '../columns.ts';
import { type Lesson, SEED } from './lesson.ts';
import { worldOf } from './world.ts';

export interface Lease {
  /** Whole milliseconds: frames carry no fractions. */
  readonly leaseMs: number;
  /** By how much clocks are wrong: rho. */
  readonly drift: number;
  /** What the members believe that it is. */
  readonly believedDrift: number;
}

const ROBOTS = 3;
const SLOW = 0;
const NEXT = 1;

/**
 * A robot with the slowest clock that is allowed comes onto the pad and stands still, so that it does not renew its lease; the next
 * one waits. All other clocks are the fastest. Returns how long both believed that they may be on the pad, in true milliseconds;
 * below 0: how long nobody did.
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
  // A pad that has just started lets nobody in for the time of a lease.
  schedule.after(2 * leaseMs, () => group.request(SLOW));
  schedule.after(2.1 * leaseMs, () => group.request(NEXT));
  schedule.run(4 * leaseMs);
  const [endMs, nextMs] = [leftMs[SLOW], enteredMs[NEXT]];
  if (endMs === undefined || nextMs === undefined)
    throw new RangeError(`no robot came after the first one with leases of ${leaseMs} ms`);
  return endMs - nextMs;
}

const LEASES_MS = [2000, 15_000, 60_000];
const RHOS = [1e-4, 1e-3, 1e-2];

export const drift: Lesson = {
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
    const head = ['lease', 'rho', '2 rho lease', 'guard time', 'overlap without it', 'with it'];
    return `How long two robots are on the pad, in milliseconds; below 0: how long nobody is.\n\n${columns(head, rows)}`;
  },
};
