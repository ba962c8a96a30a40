/** Cards and robots are exchanged one after the other, weeks apart: nobody forgets a vote, and nobody is left without a pad (S5). */
import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage, type Stage } from './stage.ts';

/** All are asked; the one that leads does it. */
function order({ swarm, run }: Stage, member: MemberOrder): void {
  for (const robot of swarm.robots) robot.command('member', undefined, member);
  run(20_000);
}

sampled(describe).each([
  ['robots', 3],
  ['robots', 5],
  ['controller', 3],
] as const)('guarded by %s, %i robots', (guard, robots) => {
  sampled(test).each([1, 2, 3])(
    'members with new disks detect that the last robot has lost its disk (seed %i)',
    (seed) => {
      const stage = makeStage({ seed, robots, guard });
      const { swarm, run } = stage;
      const renew = (robot: Host) => {
        robot.loseDisk();
        run(1000);
        robot.start();
        run(20_000);
      };
      run(100_000);
      for (const robot of swarm.robots.slice(0, -1)) {
        renew(robot);
        order(stage, { how: 'replace', id: robot.name });
      }
      const last = swarm.robots.at(-1)!;
      renew(last);
      expect(swarm.failure).toBeNull();
      expect(last.role?.describe().standing).toBe('outsider');
    },
  );
});

sampled(test).each([
  ['for the first time', 'controller'],
  ['with a new card', 'robots'],
] as const)(
  'a robot finishes joining when it starts %s after most original members are gone',
  (how, guard) => {
    const stage = makeStage({ robots: 5, late: 2, guard });
    const { swarm, run } = stage;
    const [r1, r2, r3, r4, r5] = swarm.robots.map(({ name }) => swarm.hostOf(name)!);
    const turn = (robot: Host, on: boolean) => {
      if (!on) robot.crash('switched off', false);
      robot.dead = !on;
      robot.start();
      run(20_000);
    };
    for (const robot of [r4!, r5!]) robot.dead = true;
    if (how === 'for the first time') r3!.dead = true;
    run(20_000);
    turn(r3!, false);
    for (const robot of [r4!, r5!]) {
      turn(robot, true);
      order(stage, { how: 'add', id: robot.name, place: robot.index, rank: robot.index });
    }
    for (const robot of [r1!, r2!]) {
      order(stage, { how: 'remove', id: robot.name });
      turn(robot, false);
    }
    expect(swarm.members.version).toBe(4);
    if (how === 'with a new card') r3!.disk.wipe();
    turn(r3!, true);
    run(60_000);
    expect(r3!.role?.describe().standing).not.toBe('joining');
  },
);
