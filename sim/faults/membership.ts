/** Membership faults: roster changes, and robots that travel to another zone. */

import { majority } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { FaultContext } from './context.ts';
import { choice, lasting, rank, robot } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

export const HOWS = ['add', 'remove', 'replace', 'rank'] as const;
export type How = (typeof HOWS)[number];

export const MEMBERSHIP_EVENTS = {
  'change-members': event({
    target: robot(
      'An operator asks the leader to add, remove or replace this robot, or to change its rank.',
    ),
    fields: {
      how: choice('how', HOWS, 'The change to request.', 'remove'),
      // Default: the number in the robot's name.
      rank: rank('The new rank of the robot.'),
    },
    describe: (it) =>
      `an operator asks the leader to ${it.how === 'rank' ? 'change the rank of' : it.how} ${it.robot}`,
    // The command goes to all robots, and only the leader acts on it.
    apply({ robot: id, how, rank }, { swarm }) {
      const number = swarm.robots.findIndex(({ name }) => name === id) + 1;
      const order = orderFor(swarm, how, id, rank ?? number);
      for (const asked of swarm.robots) asked.command('member', undefined, order);
    },
  }),
  travel: event({
    target: robot('This robot stops gracefully and spends some time in another zone.'),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is in another zone`,
    apply(it, effects) {
      const host = effects.host(it.robot);
      if (host) effects.endAfter(effects.operator.send(host), it.forMs);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof MEMBERSHIP_EVENTS>;

export const MEMBERSHIP_FAULTS = {
  'change-members': {
    description: 'an operator adds and removes robots, changes ranks and replaces lost disks',
    trigger: changeMembers,
    isOptIn: true,
    share: 0.25,
    needs: 'late',
  },
  travel: {
    description: 'visiting robots leave for another zone and return',
    trigger(context) {
      const there = context.swarm.members.visitors.filter(({ alive }) => alive);
      if (there.length === 0) return;
      const { name } = context.random.pick(there);
      context.inject({ do: 'travel', robot: name, forMs: context.randomBeats(1, 60) });
    },
    isOptIn: true,
    needs: 'visitors',
  },
} satisfies FaultTable<Injected>;

export function orderFor(swarm: Swarm, how: How, id: string, rank: number): MemberOrder {
  if (how === 'add') return { how, id, place: swarm.hostOf(id)!.index, rank };
  return how === 'rank' ? { how, id, rank } : { how, id };
}

/** Requests a random change: add a robot, remove one, replace a lost disk, or change a rank. */
function changeMembers(context: FaultContext<Injected>): void {
  const { random, swarm } = context;
  const { robots, members } = swarm;
  const outside = robots.filter((robot) => !members.robots.includes(robot) && !robot.dead);
  const lost = members.robots.filter((robot) => robot.disk.lost);
  const robot = random.pick(robots);
  const injectChange = (how: How, { name }: Host, rank: number | null = null) =>
    context.inject({ do: 'change-members', robot: name, how, rank });
  const what = random.below(4);
  if (what === 0 && lost.length > 0) injectChange('replace', random.pick(lost));
  else if (what <= 1 && outside.length > 0) injectChange('add', random.pick(outside));
  else if (what === 2 && mayLeave(swarm, robot)) injectChange('remove', robot);
  else if (what === 3) injectChange('rank', robot, 1 + random.below(100));
}

/** Whether enough healthy members would remain without `robot`. */
function mayLeave({ members }: Swarm, robot: Host): boolean {
  const left = members.robots.filter((other) => other !== robot);
  const fit = left.filter(({ disk, dead }) => !disk.lost && !dead).length;
  return left.length >= 3 && fit > majority(left.length + 1);
}
