/** A robot that is on a pad without a turn gets the turn or is sent off. No other robot is sent there meanwhile. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, isNamed, type Scenario, standsStill, stops, works } from '../scenario.ts';
import type { Swarm } from '../swarm.ts';
import { DRIVE_MS } from '../worlds/chassis.ts';

type Arrival = 'set on a pad' | 'docks by itself';

const GUARDS = ['controller', 'contact', 'robots'] as const;
/** Time for a robot to notice the pad and announce it. */
const NOTICE_MS = 2.5 * SECOND_MS;

async function arrive(swarm: Swarm, arrival: Arrival, pad = 0): Promise<void> {
  const { r1 } = swarm;
  if (arrival === 'set on a pad') r1.world.carry(pad);
  else r1.world.driveTo(pad);
  await swarm.until('r1 is on the pad', MINUTE_MS, () => r1.isOnPad);
  await swarm.pass(NOTICE_MS);
}

/** Waits until r1 has left its pad, and checks that r2 was sent to no pad before. */
async function leavesFirst(swarm: Swarm): Promise<void> {
  await swarm.until('r1 leaves the pad', MINUTE_MS, () => !swarm.r1.isOnPad);
  expect(swarm.r2.timesOf('approach')).toEqual([]);
}

function onFreePad(arrival: Arrival, guard: (typeof GUARDS)[number]): Scenario {
  return {
    title: `${arrival}: the robot charges where it stands, and the next one waits (${guard})`,
    needs: [arrival],
    guard,
    async run(swarm) {
      const { r1, r2 } = swarm;
      await arrive(swarm, arrival);
      swarm.order(r2, 'charge');
      await charges(swarm, r1);
      await swarm.pass(MINUTE_MS);
      expect(r1.commandsSince(r1.dockingsMs[0]!)).not.toContain('approach');
      expect(r1.dockingsMs).toHaveLength(1);
      swarm.order(r1, 'release');
      await leavesFirst(swarm);
      await charges(swarm, r2);
    },
  };
}

const SCENARIOS: readonly Scenario[] = [
  ...GUARDS.flatMap((guard): Scenario[] => [
    onFreePad('set on a pad', guard),
    onFreePad('docks by itself', guard),
    {
      title: `a full robot that is set on a pad is named and sent off (${guard})`,
      needs: ['set on a pad'],
      percent: 98,
      guard,
      async run(swarm) {
        await arrive(swarm, 'set on a pad');
        swarm.order(swarm.r2, 'charge');
        await leavesFirst(swarm);
        await isNamed(swarm, SECOND_MS);
        await charges(swarm, swarm.r2);
        await works(swarm);
      },
    },
    {
      title: `a robot on its way is called off when another is set on its pad (${guard})`,
      needs: ['set on a pad'],
      guard,
      async run(swarm) {
        const { r1, r2 } = swarm;
        swarm.order(r2, 'charge');
        await swarm.until('r2 drives', MINUTE_MS, () => r2.truth.isDriving);
        await swarm.pass(DRIVE_MS - 5 * SECOND_MS);
        // r1 cannot get off, so only the call-off prevents a collision.
        r1.inject({ refusesLeave: true });
        await arrive(swarm, 'set on a pad');
        expect(r2.lastCommand).not.toBe('approach');
        await swarm.pass(20 * SECOND_MS);
        r1.repair();
        await charges(swarm, r2, 30 * MINUTE_MS);
      },
    },
    {
      title: `a robot with a fault on a pad is not moved, and keeps others off (${guard})`,
      needs: ['set on a pad', 'senses the pad during a fault'],
      guard,
      async run(swarm) {
        const { r1, r2 } = swarm;
        r1.inject({ hasFault: true });
        await stops(swarm);
        await arrive(swarm, 'set on a pad');
        swarm.order(r2, 'charge');
        await standsStill(swarm, 5 * MINUTE_MS);
        expect(r2.timesOf('approach')).toEqual([]);
        r1.world.carry(null);
        await charges(swarm, r2);
      },
    },
    {
      title: `with two pads, a robot that names its pad blocks only that one (${guard})`,
      needs: ['set on a pad', 'names its pad'],
      pads: 2,
      guard,
      async run(swarm) {
        const { r1, r2 } = swarm;
        await arrive(swarm, 'set on a pad', 1);
        swarm.order(r2, 'charge');
        await charges(swarm, r2);
        await charges(swarm, r1);
        expect([r1.truth.pad, r2.truth.pad]).toEqual([1, 0]);
        expect(r1.dockingsMs).toHaveLength(1);
      },
    },
    {
      title: `with two pads, a robot that names none blocks both until it has left (${guard})`,
      needs: ['set on a pad'],
      pads: 2,
      guard,
      async run(swarm) {
        await arrive(swarm, 'set on a pad', 1);
        swarm.order(swarm.r2, 'charge');
        await leavesFirst(swarm);
        await isNamed(swarm, SECOND_MS);
        await charges(swarm, swarm.r2);
      },
    },
  ]),
  {
    title: 'a parked robot with a critical battery charges when it is set on a pad',
    needs: ['set on a pad'],
    percent: 7,
    isHeld: true,
    guard: 'contact',
    async run(swarm) {
      await stops(swarm);
      await arrive(swarm, 'set on a pad');
      swarm.order(swarm.r1, 'resume');
      await charges(swarm, swarm.r1);
    },
  },
];

/** A controller gives no power without a lease. A pad that the robots guard always has power. */
export const PRESENCE: readonly Scenario[] = SCENARIOS.map((scenario) =>
  scenario.guard === 'robots'
    ? scenario
    : { ...scenario, needs: [...scenario.needs!, 'senses a pad without power'] },
);
