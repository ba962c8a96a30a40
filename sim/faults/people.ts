/** What people do to robots: they carry, hold, park, plug in, update, retire and switch them off. */

import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { AIR_EVENTS } from './air.ts';
import { FaultContext } from './context.ts';
import { everybody, lasting, optional, pad, robot } from './fields.ts';
import { afterNextMove, type IMPERFECT_EVENTS } from './imperfect.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { DISK_EVENTS } from './machines.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import { isUp } from './operator.ts';
import type { OPERATOR_EVENTS, UPDATE_EVENTS } from './operator-actions.ts';
import type { SITE_EVENTS } from './site.ts';

/** An operator suspends a robot, and resumes it after the event's duration or at a heal. */
function suspension(verb: 'hold' | 'park' | 'disable', help: string, state: string) {
  return event({
    target: robot(help),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is ${state}`,
    apply: ({ robot: member, forMs }, effects) =>
      effects.applyToMember({ member, forMs }, (host) => effects.operator.suspend(host, verb)),
  });
}

export const SERVICE_EVENTS = {
  'disable-robot': suspension(
    'disable',
    'An operator takes this robot out of service, wherever it is.',
    'disabled',
  ),
};

export const PEOPLE_EVENTS = {
  carry: event({
    target: robot('A person carries this robot, whether it is on or off.'),
    fields: {
      pad: optional(
        pad('The pad to put it on, if that is free. Default: away from the pads.'),
        null,
      ),
    },
    describe: (it) => `a person carries ${it.robot} ${it.pad ? `to ${it.pad}` : 'away'}`,
    apply(it, effects) {
      const body = effects.body(it.robot);
      if (it.pad) body?.putOnPad(effects.swarm.padIndexOf(it.pad));
      else body?.carryAway(body.batteryPercent!);
    },
  }),
  'hold-robot': suspension('hold', 'An operator puts this robot on hold.', 'on hold'),
  'park-robot': suspension('park', 'An operator parks this robot.', 'parked'),
  'plug-in': event({
    target: robot('A person charges this robot by cable, if it is away from the pads.'),
    fields: { for: lasting },
    describe: (it) => `a person plugs ${it.robot} in`,
    apply(it, effects) {
      const body = effects.body(it.robot);
      body?.setPlugged(true);
      effects.endAfter(() => body?.setPlugged(false), it.forMs);
    },
  }),
  'charge-robot': event({
    target: robot('An operator tells this robot to charge.'),
    describe: (it) => `an operator tells ${it.robot} to charge`,
    apply: (it, effects) => effects.host(it.robot)?.command('charge'),
  }),
  'charge-pad': event({
    target: pad(
      'An operator tells this pad to wake a robot, and releases it if that takes too long.',
    ),
    fields: { for: lasting },
    describe: (it) => `an operator tells ${it.pad} to wake a robot`,
    apply(it, effects) {
      const controller = effects.host(it.pad);
      controller?.command('charge');
      const isWaking = (): boolean => !!controller?.role?.describe().waking;
      effects.endAfter(() => isWaking() && controller!.command('release'), it.forMs);
    },
  }),
  'release-robot': event({
    target: robot('An operator sends this robot off its pad.'),
    describe: (it) => `an operator releases ${it.robot}`,
    apply: (it, effects) => effects.host(it.robot)?.command('release'),
  }),
  'ignore-alarms': event({
    target: everybody('The operator is away, and follows no alarm.'),
    fields: { for: lasting },
    describe: () => 'the operator ignores alarms',
    apply: (it, effects) => effects.endAfter(effects.operator.goAway(), it.forMs),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<
  typeof PEOPLE_EVENTS &
    typeof AIR_EVENTS &
    typeof DISK_EVENTS &
    typeof IMPERFECT_EVENTS &
    typeof MEMBERSHIP_EVENTS &
    typeof OPERATOR_EVENTS &
    typeof SERVICE_EVENTS &
    typeof SITE_EVENTS &
    typeof UPDATE_EVENTS
>;
type Context = FaultContext<Injected>;

/** A person comes this much less often than a body has a defect. */
const VISIT_SHARE = 0.3;
const MISHAP_SHARE = 0.3;
const MOVE_MISHAP_SHARE = 0.3;
const WAKE_SHARE = 0.03;
const MAX_ACTIONS = 5;
const FAILED_CARD_SHARE = 0.25;

export const PEOPLE_FAULTS = {
  people: {
    description:
      'people carry robots on and off pads, plug them in, switch them off, hold, park, release, wake, update and retire them, and follow alarms late',
    trigger(context) {
      const { operator, swarm } = context.effects;
      const isPrompt = swarm.options.helpMs === undefined;
      if (isPrompt && !operator.isAway && context.random.happens(0.5))
        context.inject({ do: 'ignore-alarms', forMs: context.randomBodyMinutes(5, 180) });
      if (context.random.happens(VISIT_SHARE)) attendTo(context, pickRobot(context));
      else if (context.random.happens(MISHAP_SHARE)) interruptCharge(context);
      else if (context.random.happens(MOVE_MISHAP_SHARE)) interruptMove(context);
      const random = new RandomStream(swarm.seed, `wake ${swarm.schedule.nowMs}`);
      if (random.happens(WAKE_SHARE))
        wakeFlatRobot(new FaultContext(context.effects, random, context.injectTimed));
    },
    isOptIn: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

/** People mostly find a robot on a pad. */
function pickRobot({ swarm, random }: Context): Host {
  const { robots } = swarm;
  const docked = robots.filter(({ body }) => body?.onPad != null);
  return random.pick(docked.length > 0 && random.happens(0.7) ? docked : robots);
}

/** A person does a few things to one robot, with short pauses. */
function attendTo(context: Context, host: Host): void {
  const { effects, swarm, random } = context;
  const actions = swarm.options.helpMs === undefined ? ACTIONS : [...ACTIONS, ...RESCUES];
  let afterMs = 0;
  for (let left = 1 + random.below(MAX_ACTIONS); left > 0; left -= 1) {
    const act = random.pick(actions);
    effects.later(afterMs, () => act(context, host.name));
    afterMs += context.randomBodyMinutes(0.1, 2);
  }
}

/** Left to chance, a mishap would rarely hit a docked robot while another one needs the pad. */
function interruptCharge(context: Context): void {
  const { effects, swarm, random, beatMs } = context;
  const [host, ...others] = context.shuffled(swarm.robots) as [Host, ...Host[]];
  const waitMs = context.randomBodyMinutes(2, 5) + context.randomBeats(5, 15);
  const hasFailedCard = random.happens(FAILED_CARD_SHARE);
  if (hasFailedCard)
    context.inject({ do: 'read-only-disk', member: host.name, forMs: waitMs + beatMs });
  context.inject({ do: 'charge-robot', robot: host.name });
  effects.later(waitMs, () => {
    const docked = [host, ...others].find(({ body }) => body?.onPad != null);
    if (!docked) return;
    (hasFailedCard ? switchOff : random.pick(MISHAPS))(context, docked.name);
    for (const { name } of others.slice(0, 2)) context.inject({ do: 'charge-robot', robot: name });
  });
}

/** A robot stops on its way to or from a pad, while others need that pad. */
function interruptMove(context: Context): void {
  const { swarm, random } = context;
  const [first, ...others] = context.shuffled(swarm.robots) as [Host, ...Host[]];
  context.inject({
    do: first.body?.onPad == null ? 'charge-robot' : 'release-robot',
    robot: first.name,
  });
  afterNextMove(context, (member) => {
    random.pick([switchOff, abandonStuck, cutOffStuck, carryOff])(context, member);
    for (const { name } of others.slice(0, 2)) context.inject({ do: 'charge-robot', robot: name });
  });
}

/** A person puts a robot that is off on a pad and wakes it there, while others need that pad. */
function wakeFlatRobot(context: Context): void {
  const { effects, swarm, beatMs } = context;
  const [host, ...others] = context.shuffled(swarm.robots) as [Host, ...Host[]];
  const pad = context.randomPad();
  const index = swarm.padIndexOf(pad);
  if (!effects.host(pad)?.alive) return;
  context.inject({ do: 'switch-off', member: host.name, forMs: beatMs + aWhile(context) });
  effects.later(beatMs, () => {
    const isFree = effects.host(pad)!.role?.describe().phase === 'free';
    if (host.alive || !isFree || swarm.isTaken(index, host)) return;
    context.inject({ do: 'carry', robot: host.name, pad });
    context.inject({ do: 'charge-pad', pad, forMs: aWhile(context) });
    for (const { name } of others.slice(0, 2)) context.inject({ do: 'charge-robot', robot: name });
  });
}

function cutOffStuck(context: Context, member: string): void {
  const forMs = aWhile(context);
  context.inject({ do: 'stick', member, both: true, forMs: forMs + aWhile(context) });
  context.inject({ do: 'partition', side: [member], forMs });
}

function carryOff(context: Context, robot: string): void {
  switchOff(context, robot);
  context.injectLater(context.beatMs / 2, { do: 'carry', robot, pad: null });
}

/** Fast bodies make minutes too short for the protocol, so some beats are added. */
function aWhile(context: Context): number {
  const maxMinutes = context.random.pick([2, 15, 120]);
  return context.randomBodyMinutes(0.2, maxMinutes) + context.randomBeats(1, 30);
}

type Action = (context: Context, robot: string) => void;

const MISHAPS: readonly Action[] = [switchOff, abandonStuck, takeToWorkbench, carryOff, retire];

const ACTIONS: readonly Action[] = [
  (context, robot) => context.inject({ do: 'carry', robot, pad: null }),
  (context, robot) => context.inject({ do: 'carry', robot, pad: context.randomPad() }),
  (context, robot) => context.inject({ do: 'travel', robot, forMs: aWhile(context) }),
  (context, robot) => context.inject({ do: 'hold-robot', robot, forMs: aWhile(context) }),
  (context, robot) => context.inject({ do: 'park-robot', robot, forMs: aWhile(context) }),
  (context, robot) => context.inject({ do: 'plug-in', robot, forMs: aWhile(context) }),
  (context, robot) => context.inject({ do: 'release-robot', robot }),
  (context, robot) => context.inject({ do: 'update', robot, forMs: aWhile(context) }),
  (context) => context.inject({ do: 'hold-pad', pad: context.randomPad(), forMs: aWhile(context) }),
  parkFleet,
  plugInLowest,
  ...MISHAPS,
];

/** Only with `help`, so that other seeds keep their runs. */
const RESCUES: readonly Action[] = [
  (context, robot) => context.inject({ do: 'new-program', robot }),
  jam,
  jam,
  (context, robot) => reportMoved(context, robot, true),
  (context, robot) => reportMoved(context, robot, false),
];

/** The robot is jammed wherever it is, and then needs a pad. */
function jam(context: Context, robot: string): void {
  context.inject({ do: 'jam', member: robot, forMs: aWhile(context) });
  context.inject({ do: 'charge-robot', robot });
}

/** Without `carries`, the statement may be false, but only if the robot's sensors can refute it. */
function reportMoved(context: Context, robot: string, carries: boolean): void {
  const { effects, swarm, random } = context;
  const host = effects.host(robot)!;
  const body = robotBodyOf(host);
  if (!body) return;
  const pad = random.happens(0.8) ? swarm.roster.pads[body.pad]!.id : context.randomPad();
  if (carries) context.inject({ do: 'carry', robot, pad: null });
  if (body.dockState === 'away' || host.sensesPad)
    context.inject({ do: 'release-pad', pad, moved: robot });
}

/** Some owners also shut a robot down for the night. */
function parkFleet(context: Context, robot: string): void {
  const forMs = aWhile(context);
  for (const { name } of context.swarm.robots)
    context.inject({ do: 'park-robot', robot: name, forMs });
  if (context.random.happens(0.5))
    context.injectLater(forMs / 2, { do: 'update', robot, forMs: aWhile(context) });
}

/** An alarm advises this for a robot that waits with a low battery. */
function plugInLowest(context: Context): void {
  const { swarm } = context;
  const levelOf = (host: Host): number => robotBodyOf(host)?.batteryPercent ?? 100;
  const [lowest] = swarm.robots.toSorted((a, b) => levelOf(a) - levelOf(b));
  context.inject({ do: 'plug-in', robot: lowest!.name, forMs: aWhile(context) });
}

function switchOff(context: Context, member: string): void {
  context.inject({ do: 'switch-off', member, forMs: aWhile(context) });
}

/** A robot cannot leave a pad that closes, and a person switches it off where it is. */
function abandonStuck(context: Context, member: string): void {
  const stuckMs = aWhile(context);
  context.inject({ do: 'stick', member, both: true, forMs: stuckMs + context.beatMs });
  context.inject({ do: 'hold-pad', pad: context.randomPad(), forMs: stuckMs });
  context.injectLater(stuckMs, { do: 'switch-off', member, forMs: aWhile(context) });
}

function takeToWorkbench(context: Context, robot: string): void {
  const offMs = aWhile(context);
  const stepMs = context.beatMs;
  context.inject({ do: 'hold-robot', robot, forMs: offMs + aWhile(context) });
  context.injectLater(stepMs, { do: 'switch-off', member: robot, forMs: offMs });
  context.injectLater(2 * stepMs, { do: 'carry', robot, pad: null });
}

/** Removes a member of a healthy swarm and shuts it down, or adds a removed robot again. */
function retire(context: Context, robot: string): void {
  const { members, options, roster } = context.swarm;
  if (options.anonymous || members.visitors.some(({ name }) => name === robot)) return;
  if (!members.robots.some(({ name }) => name === robot)) {
    const rank = roster.robots.find(({ id }) => id === robot)?.rank ?? null;
    context.inject({ do: 'change-members', robot, how: 'add', rank });
  } else if (members.robots.length > 2 && members.robots.every(isUp)) {
    context.inject({ do: 'change-members', robot, how: 'remove', rank: null });
    const afterMs = context.randomBodyMinutes(0.1, 4);
    context.injectLater(afterMs, { do: 'travel', robot, forMs: aWhile(context) });
  }
}

/** An operator takes a robot out of service, and other commands and restarts must not move it. */
export const SERVICE_FAULTS = {
  'disable-robot': {
    description: 'a robot is taken out of service, often in mid-move, and gets other commands',
    trigger(context) {
      const { random } = context;
      if (!random.happens(VISIT_SHARE)) return;
      if (random.happens(0.5)) afterNextMove(context, (id) => disable(context, id));
      else disable(context, context.randomRobot());
    },
    isOptIn: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

function disable(context: FaultContext<Injected>, robot: string): void {
  const { random } = context;
  const forMs = context.randomBodyMinutes(1, 20) + context.randomBeats(10, 60);
  const briefly = { forMs: forMs / 4 };
  context.inject({ do: 'disable-robot', robot, forMs });
  const temptations = [
    { do: 'charge-robot', robot },
    { do: 'release-robot', robot },
    { do: 'park-robot', robot, ...briefly },
    { do: 'update', robot, ...briefly },
    { do: 'switch-off', member: robot, ...briefly },
    { do: 'carry', robot, pad: null },
  ] as const;
  context.injectLater(random.between(0, forMs / 2), random.pick(temptations));
}
