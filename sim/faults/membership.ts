/** Membership faults: roster changes, and robots that travel to another zone. */

import { majority } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/orders.ts';
import { choice, lasting, rank, robot } from '../scenario/words.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { act, beats, type Scene } from './scene.ts';

const HOWS = ['add', 'remove', 'replace', 'rank'] as const;
type How = (typeof HOWS)[number];

export const MEMBERSHIP_EVENTS = {
  'change-members': event({
    whom: robot('Whom a person asks the leader to add, remove, replace or rank'),
    with: {
      how: choice('how', HOWS, 'What is asked', 'remove'),
      // Default: the number in the robot's name.
      rank: rank('Its rank from now on'),
    },
    says: (it) => `a person asks the leader: ${it.how} ${it.robot}`,
    // The command goes to all robots, and only the leader acts on it.
    does({ robot: id, how, rank }, { swarm }) {
      const given = { id, rank: rank ?? Number(id.slice(1)) };
      const order: MemberOrder =
        how === 'add'
          ? { how, place: swarm.hostOf(id)!.index, ...given }
          : how === 'rank'
            ? { how, ...given }
            : { how, id };
      for (const asked of swarm.robots) asked.command('member', undefined, order);
    },
  }),
  travel: event({
    whom: robot('It stops in order, and is in another zone for a while'),
    with: { for: lasting },
    says: (it) => `${it.robot} is in another zone`,
    does(it, injector) {
      const host = injector.host(it.robot);
      if (host) injector.end(injector.person.send(host), it.forMs);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof MEMBERSHIP_EVENTS>;

export const MEMBERSHIP_FAULTS = {
  'change-members': {
    words: 'people add robots to the swarm, take some out, and change ranks and disks',
    strike: changeMembers,
    isApart: true,
    share: 0.25,
    needs: 'late',
  },
  travel: {
    words: 'robots go to another zone, and come back',
    strike(scene) {
      const there = scene.injector.swarm.members.visitors.filter(({ alive }) => alive);
      if (there.length === 0) return;
      const { name } = scene.chance.pick(there);
      act(scene, { do: 'travel', robot: name, forMs: beats(scene, 1, 60) });
    },
    isApart: true,
    needs: 'visitors',
  },
} satisfies FaultTable<Injected>;

/** Requests a random change: add a robot, remove one, replace a lost disk, or change a rank. */
function changeMembers(scene: Scene<Injected>): void {
  const { chance, injector } = scene;
  const { robots, members } = injector.swarm;
  const outside = robots.filter((robot) => !members.robots.includes(robot) && !robot.dead);
  const lost = members.robots.filter((robot) => robot.disk.lost);
  const robot = chance.pick(robots);
  const strike = (how: How, { name }: Host, rank: number | null = null) =>
    act(scene, { do: 'change-members', robot: name, how, rank });
  const what = chance.below(4);
  if (what === 0 && lost.length > 0) strike('replace', chance.pick(lost));
  else if (what <= 1 && outside.length > 0) strike('add', chance.pick(outside));
  else if (what === 2 && mayLeave(injector.swarm, robot)) strike('remove', robot);
  else if (what === 3) strike('rank', robot, 1 + chance.below(100));
}

/** Whether enough healthy members would remain without `robot`. */
function mayLeave({ members }: Swarm, robot: Host): boolean {
  const left = members.robots.filter((other) => other !== robot);
  const fit = left.filter(({ disk, dead }) => !disk.lost && !dead).length;
  return left.length >= 3 && fit > majority(left.length + 1);
}
