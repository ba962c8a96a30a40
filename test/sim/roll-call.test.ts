/** Robots check a repair themselves, whichever client sent it (docs/protocol.md, "Repair"). */
import { describe, expect, test } from 'vitest';
import { LinkCuts } from '../../sim/faults/cuts.ts';
import { rollCallMs } from '../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { shownStateOf } from '../../tools/client/zone-states.ts';
import { repairFor } from '../../tools/members/repair.ts';
import { makeStage } from './stage.ts';

describe.each(['lan', 'lora-sf9'] as const)('a repair over %s', (profile) => {
  /** One letter per robot: it votes (v), has a new card (c), or was just switched off (-). */
  function swarmOf(letters: string) {
    const robots = letters.length;
    const timing = timingOf(profile, { robots, passive: true, relayed: false });
    // Batteries hardly drain, so followers stay quiet.
    const { swarm, run } = makeStage({
      robots,
      guard: 'robots',
      radio: RADIO_PROFILES[profile],
      timing,
      speed: 0.01,
    });
    const callMs = rollCallMs(swarm.roster, timing);
    const marked = (letter: string) =>
      swarm.robots.filter(({ index }) => letters[index] === letter);
    run(3 * callMs);
    for (const robot of marked('c')) {
      robot.loseDisk();
      robot.start();
      run(2 * callMs);
    }
    for (const robot of marked('-')) robot.crash('switched off', false);
    const states = () =>
      new Map(
        swarm.robots
          .filter(({ alive }) => alive)
          .map(({ name, role }) => [name, shownStateOf(role!.describe())]),
      );
    return {
      swarm,
      states,
      wait: (rollCalls: number) => run(rollCalls * callMs),
      repair: (by: string, order: MemberOrder) =>
        swarm.hostOf(by)!.command('member', undefined, { ...order, repairs: 0 }),
      /** The distinct roster versions of the running robots after a roll call. */
      versions(): number[] {
        run(2 * callMs);
        expect(swarm.failure).toBeNull();
        return [...new Set([...states().values()].map(({ roster }) => roster?.version ?? 0))];
      },
    };
  }

  test.each(['vv', 'vvv', 'vv-', 'vv--', 'vc'])(
    'is refused if r1 and r2 of %s are to remove each other',
    (letters) => {
      const { repair, versions } = swarmOf(letters);
      repair('r1', { how: 'remove', id: 'r2' });
      repair('r2', { how: 'remove', id: 'r1' });
      expect(versions()).toEqual([0]);
    },
  );

  test('is refused by a robot that has just started, and whose first calls are lost', () => {
    const { swarm, repair, wait, versions } = swarmOf('v-');
    const heal = new LinkCuts(swarm.air, swarm.hosts.length).cut(() => true);
    swarm.hostOf('r2')!.start();
    wait(0.05);
    repair('r2', { how: 'remove', id: 'r1' });
    wait(0.6);
    heal();
    expect(versions()).toEqual([0]);
  });

  test.each<[string, MemberOrder]>([
    ['-vv', { how: 'remove', id: 'r1' }],
    ['cvv', { how: 'replace', id: 'r1' }],
    ['vv', { how: 'remove', id: 'r2' }],
    ['vv', { how: 'rank', id: 'r1', rank: 9 }],
  ])('is refused if robots %s can vote on %j', (letters, order) => {
    const { repair, versions } = swarmOf(letters);
    repair('r2', order);
    expect(versions()).toEqual([0]);
  });

  test.each([
    ['-v', 'remove', 'r1'],
    ['v--', 'remove', 'r3'],
    ['v-v', 'remove', 'r3'],
    ['-cv', 'remove', 'r1'],
    ['ccv', 'remove', 'r1'],
    ['cv', 'replace', 'r1'],
    ['ccv', 'replace', 'r1'],
  ] as const)('is made if robots %s need it to %s %s', (letters, how, id) => {
    const { swarm, states, repair, versions } = swarmOf(letters);
    const { by, order } = repairFor({ how, id }, states(), swarm.roster)!;
    repair(by!, order);
    expect(versions()).toEqual([1]);
  });
});
