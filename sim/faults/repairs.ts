/** Repairs while other robots are switched off, and the operator who reconciles the swarm later. */

import {
  dockedLeaseOf,
  isMember,
  isPassive,
  joinEpochOf,
  majority,
  rollCallMs,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { FaultContext } from './context.ts';
import type { FaultEffects } from './effects.ts';
import { choice, robot } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { HOWS, type How, type MEMBERSHIP_EVENTS, orderFor } from './membership.ts';
import { crash, type PROCESS_EVENTS } from './processes.ts';
import type { SITE_EVENTS } from './site.ts';

/** The operator repeats a command after this many beats. */
const RETRY_BEATS = 10;
/** Above every rank that a fault draws. */
const FREE_RANK = 101;

export const REPAIR_EVENTS = {
  repair: event({
    target: robot('An operator forces a change of this robot, without a vote.'),
    fields: {
      how: choice('how', HOWS, 'The change to force.', 'remove'),
      by: { ...robot('The robot that makes the change.', 'r1'), property: 'by' as const },
    },
    describe: (it) =>
      `an operator forces ${it.by} to ${it.how === 'rank' ? 'change the rank of' : it.how} ${it.robot}`,
    apply({ robot: id, how, by }, { swarm }) {
      force(swarm.hostOf(by)!, orderFor(swarm, how, id, FREE_RANK + swarm.hostOf(id)!.index));
    },
  }),
  reconcile: event({
    target: robot(
      'An operator joins a fork, preferring this robot, adds removed robots again, and ends holds.',
    ),
    describe: (it) => `an operator reconciles the members, starting with ${it.robot}`,
    apply: (it, effects) => reconcile(effects, effects.host(it.robot)!),
  }),
};

/** The script events from which the random fault below is built. */
type Injected = EventOf<
  typeof REPAIR_EVENTS & typeof MEMBERSHIP_EVENTS & typeof PROCESS_EVENTS & typeof SITE_EVENTS
>;
type Context = FaultContext<Injected>;

export const REPAIR_FAULTS = {
  repairs: {
    description:
      'an operator forces changes while robots are switched off, and again after those have returned without the others',
    trigger: repairApart,
    isOptIn: true,
    share: 0.05,
  },
} satisfies FaultTable<Injected>;

/** Repeats the next step until the swarm is reconciled, or is healed again. */
function reconcile(effects: FaultEffects, preferred: Host): void {
  const { swarm } = effects;
  if (isReconciled(swarm)) return;
  const [by] = [preferred, ...swarm.robots]
    .filter((host) => host.role?.describe().forked && !swarm.members.visitors.includes(host))
    .sort((a, b) => joinEpochOf(b.history) - joinEpochOf(a.history));
  if (by) force(by, { how: 'join', id: by.name });
  else if (!swarm.members.isSplit) restore(swarm);
  for (const id of closedPads(swarm)) effects.operator.order(id, 'resume');
  const waitMs = RETRY_BEATS * swarm.options.timing.beatMs;
  effects.later(waitMs, () => reconcile(effects, preferred));
}

/** Accepts a robot that has lost its vote, or adds one, by force if no robot can lead. */
function restore(swarm: Swarm): void {
  const [blank] = blankRobots(swarm);
  const host = blank ?? removedRobots(swarm)[0];
  if (!host) return;
  const order = orderFor(swarm, blank ? 'replace' : 'add', host.name, FREE_RANK + host.index);
  host.command('member', undefined, { how: 'probe', id: host.name });
  // A pending change can block elections too, if it adds a disk that has since been lost.
  const by = blank ?? swarm.members.robots.find(({ role }) => role?.describe().pendingChange);
  if (by && !swarm.members.canElect) force(by, order);
  else for (const asked of swarm.robots) asked.command('member', undefined, order);
}

function force(by: Host, order: MemberOrder): void {
  by.command('member', undefined, { ...order, repairs: by.history.length });
}

export function isReconciled(swarm: Swarm): boolean {
  const left = [blankRobots, removedRobots, closedPads].some((find) => find(swarm).length > 0);
  return !swarm.members.isSplit && !left;
}

/** Each side keeps its own holds, so one that the operator has ended can come back with a robot. */
function closedPads({ roster, robots }: Swarm): string[] {
  const shown = robots.flatMap(({ role }) => role?.describe().pads ?? []);
  return roster.pads
    .filter(
      ({ id, guard }) =>
        isPassive({ guard }) &&
        shown.some(({ pad, service = 'open' }) => pad === id && service !== 'open'),
    )
    .map(({ id }) => id);
}

/** When the operator gives up. Without a majority, no robot can be added. */
export function reconcileMs(swarm: Swarm): number {
  const { timing } = swarm.options;
  const changeMs = dockedLeaseOf(timing) + timing.leaseMs + RETRY_BEATS * timing.beatMs;
  return 2 * swarm.robots.length * changeMs;
}

function blankRobots({ members }: Swarm): Host[] {
  return members.robots.filter(({ standing }) => standing === 'outsider');
}

/** The running robots of the swarm file that are out. */
function removedRobots({ roster, members, robots }: Swarm): Host[] {
  const current = rosterAfter(roster, members.history);
  return robots.filter(
    ({ alive, index }) => alive && isMember(roster, index) && !isMember(current, index),
  );
}

/**
 * A minority runs alone and is repaired. Usually, it is then switched off while other robots return,
 * which know nothing of that change and make their own.
 */
function repairApart(context: Context): void {
  const { swarm, random } = context;
  const { members, options, processes } = swarm;
  const { length } = members.robots;
  if (options.anonymous || length < 2 || members.robots.some(({ dead }) => dead)) return;
  const rest = context.shuffled(members.robots);
  const first = rest.splice(0, 1 + random.below(Math.floor(length / 2)));
  const second = rest.slice(0, 1 + random.below(rest.length));
  const firstMs = changeAlone(context, 0, first, rest);
  const forks = random.happens(0.8);
  const endMs = forks
    ? changeAlone(context, firstMs, second, [...first, ...rest.slice(second.length)])
    : firstMs;
  for (const host of rest) {
    const forMs = second.includes(host) ? firstMs : endMs;
    context.inject({ do: 'switch-off', member: host.name, forMs });
  }
  if (!forks) return;
  const gapMs = context.beatMs;
  const [offAtMs, forMs] = [firstMs - gapMs, endMs - firstMs + gapMs];
  for (const { name: member } of first)
    context.injectLater(offAtMs, { do: 'switch-off', member, forMs });
  // Any other member that keeps running passes the first change on.
  for (const { name } of processes.filter((host) => !members.robots.includes(host)))
    if (random.happens(0.9)) context.injectLater(offAtMs, crash(name, forMs));
}

/** Schedules changes by the `running` robots from `startMs` on. Returns when their time is over. */
function changeAlone(
  context: Context,
  startMs: number,
  running: readonly Host[],
  missing: readonly Host[],
): number {
  const { random, swarm } = context;
  const { roster, options } = swarm;
  const by = running[0]!.name;
  const stepMs = rollCallMs(roster, options.timing) + context.randomBeats(1, 3);
  let atMs = startMs + context.randomBeats(1, 10);
  let left = running.length + missing.length;
  if (running.length >= majority(left) && random.happens(0.7)) {
    const how: How = random.pick(['remove', 'rank']);
    const { name } = random.pick(missing);
    context.injectLater(atMs + stepMs, {
      do: 'change-members',
      robot: name,
      how,
      rank: 1 + random.below(100),
    });
  }
  for (const { name } of missing) {
    if (running.length >= majority(left)) break;
    context.injectLater(atMs, { do: 'repair', robot: name, how: 'remove', by });
    atMs += stepMs;
    left -= 1;
  }
  // A side can charge only once its quarantine is over.
  return atMs + 2 * stepMs + random.between(0, 2) * dockedLeaseOf(options.timing);
}
