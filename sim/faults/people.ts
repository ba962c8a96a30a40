/** What people do to robots: they carry, hold, park, plug in, update, retire and switch them off. */

import type { Host } from '../world/host.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { AIR_EVENTS } from './air.ts';
import {
  type FaultContext,
  inject,
  injectLater,
  randomBeats,
  randomBodyMinutes,
  randomPad,
  shuffled,
} from './context.ts';
import type { DISK_EVENTS } from './disks.ts';
import { everybody, lasting, optional, pad, robot } from './fields.ts';
import { afterNextMove, type IMPERFECT_EVENTS } from './imperfect.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import type { OPERATOR_EVENTS } from './operator-actions.ts';
import type { SITE_EVENTS } from './site.ts';
import type { UPDATE_EVENTS } from './updates.ts';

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
      const body = effects.bodyOf(effects.host(it.robot));
      if (it.pad) body?.putOnPad(effects.swarm.padIndexOf(it.pad));
      else body?.carryAway(body.batteryPercent!);
    },
  }),
  'hold-robot': event({
    target: robot('An operator puts this robot on hold.'),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is on hold`,
    apply: (it, effects) => effects.suspend(it, 'hold'),
  }),
  'park-robot': event({
    target: robot('An operator parks this robot.'),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is parked`,
    apply: (it, effects) => effects.suspend(it, 'park'),
  }),
  'plug-in': event({
    target: robot('A person charges this robot by cable, if it is away from the pads.'),
    fields: { for: lasting },
    describe: (it) => `a person plugs ${it.robot} in`,
    apply(it, effects) {
      const body = effects.bodyOf(effects.host(it.robot));
      body?.setPlugged(true);
      effects.endAfter(() => body?.setPlugged(false), it.forMs);
    },
  }),
  'charge-robot': event({
    target: robot('An operator tells this robot to charge.'),
    fields: {},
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
    fields: {},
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
        inject(context, { do: 'ignore-alarms', forMs: randomBodyMinutes(context, 5, 180) });
      if (context.random.happens(VISIT_SHARE)) attendTo(context, pickRobot(context));
      else if (context.random.happens(MISHAP_SHARE)) interruptCharge(context);
      else if (context.random.happens(MOVE_MISHAP_SHARE)) interruptMove(context);
      const random = new RandomStream(swarm.seed, `wake ${swarm.schedule.nowMs}`);
      if (random.happens(WAKE_SHARE)) wakeFlatRobot({ ...context, random });
    },
    isOptIn: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

/** People mostly find a robot on a pad. */
function pickRobot({ effects, random }: Context): Host {
  const { robots } = effects.swarm;
  const docked = robots.filter(({ body }) => body?.onPad != null);
  return random.pick(docked.length > 0 && random.happens(0.7) ? docked : robots);
}

/** A person does a few things to one robot, with short pauses. */
function attendTo(context: Context, host: Host): void {
  const { effects, random } = context;
  const { swarm } = effects;
  const actions = swarm.options.helpMs === undefined ? ACTIONS : [...ACTIONS, ...RESCUES];
  let afterMs = 0;
  for (let left = 1 + random.below(MAX_ACTIONS); left > 0; left -= 1) {
    const act = random.pick(actions);
    effects.later(afterMs, () => act(context, host.name));
    afterMs += randomBodyMinutes(context, 0.1, 2);
  }
}

/** Left to chance, a mishap would rarely hit a docked robot while another one needs the pad. */
function interruptCharge(context: Context): void {
  const { effects, random, beatMs } = context;
  const { swarm } = effects;
  const [host, ...others] = shuffled(context, swarm.robots) as [Host, ...Host[]];
  const waitMs = randomBodyMinutes(context, 2, 5) + randomBeats(context, 5, 15);
  const hasFailedCard = random.happens(FAILED_CARD_SHARE);
  if (hasFailedCard)
    inject(context, { do: 'read-only-disk', member: host.name, forMs: waitMs + beatMs });
  inject(context, { do: 'charge-robot', robot: host.name });
  effects.later(waitMs, () => {
    const docked = [host, ...others].find(({ body }) => body?.onPad != null);
    if (!docked) return;
    (hasFailedCard ? switchOff : random.pick(MISHAPS))(context, docked.name);
    for (const { name } of others.slice(0, 2)) inject(context, { do: 'charge-robot', robot: name });
  });
}

/** A robot stops on its way to or from a pad, while others need that pad. */
function interruptMove(context: Context): void {
  const { effects, random } = context;
  const [first, ...others] = shuffled(context, effects.swarm.robots) as [Host, ...Host[]];
  inject(context, {
    do: first.body?.onPad == null ? 'charge-robot' : 'release-robot',
    robot: first.name,
  });
  afterNextMove(context, (member) => {
    random.pick([switchOff, abandonStuck, cutOffStuck, carryOff])(context, member);
    for (const { name } of others.slice(0, 2)) inject(context, { do: 'charge-robot', robot: name });
  });
}

/** A person puts a robot that is off on a pad and wakes it there, while others need that pad. */
function wakeFlatRobot(context: Context): void {
  const { effects, beatMs } = context;
  const { swarm } = effects;
  const [host, ...others] = shuffled(context, swarm.robots) as [Host, ...Host[]];
  const pad = randomPad(context);
  const index = swarm.padIndexOf(pad);
  if (!effects.host(pad)?.alive) return;
  inject(context, { do: 'switch-off', member: host.name, forMs: beatMs + aWhile(context) });
  effects.later(beatMs, () => {
    const isFree = effects.host(pad)!.role?.describe().phase === 'free';
    if (host.alive || !isFree || swarm.isTaken(index, host)) return;
    inject(context, { do: 'carry', robot: host.name, pad });
    inject(context, { do: 'charge-pad', pad, forMs: aWhile(context) });
    for (const { name } of others.slice(0, 2)) inject(context, { do: 'charge-robot', robot: name });
  });
}

function cutOffStuck(context: Context, member: string): void {
  const forMs = aWhile(context);
  inject(context, { do: 'stick', member, both: true, forMs: forMs + aWhile(context) });
  inject(context, { do: 'partition', side: [member], forMs });
}

function carryOff(context: Context, robot: string): void {
  switchOff(context, robot);
  injectLater(context, context.beatMs / 2, { do: 'carry', robot, pad: null });
}

/** Fast bodies make minutes too short for the protocol, so some beats are added. */
function aWhile(context: Context): number {
  const maxMinutes = context.random.pick([2, 15, 120]);
  return randomBodyMinutes(context, 0.2, maxMinutes) + randomBeats(context, 1, 30);
}

type Action = (context: Context, robot: string) => void;

const MISHAPS: readonly Action[] = [switchOff, abandonStuck, takeToWorkbench, carryOff, retire];

const ACTIONS: readonly Action[] = [
  (context, robot) => inject(context, { do: 'carry', robot, pad: null }),
  (context, robot) => inject(context, { do: 'carry', robot, pad: randomPad(context) }),
  (context, robot) => inject(context, { do: 'travel', robot, forMs: aWhile(context) }),
  (context, robot) => inject(context, { do: 'hold-robot', robot, forMs: aWhile(context) }),
  (context, robot) => inject(context, { do: 'park-robot', robot, forMs: aWhile(context) }),
  (context, robot) => inject(context, { do: 'plug-in', robot, forMs: aWhile(context) }),
  (context, robot) => inject(context, { do: 'release-robot', robot }),
  (context, robot) => inject(context, { do: 'update', robot, forMs: aWhile(context) }),
  (context) => inject(context, { do: 'hold-pad', pad: randomPad(context), forMs: aWhile(context) }),
  parkFleet,
  plugInLowest,
  ...MISHAPS,
];

/** Only with `help`, so that other seeds keep their runs. */
const RESCUES: readonly Action[] = [
  (context, robot) => inject(context, { do: 'new-program', robot }),
  jam,
  jam,
  (context, robot) => reportMoved(context, robot, true),
  (context, robot) => reportMoved(context, robot, false),
];

/** The robot is jammed wherever it is, and then needs a pad. */
function jam(context: Context, robot: string): void {
  inject(context, { do: 'jam', member: robot, forMs: aWhile(context) });
  inject(context, { do: 'charge-robot', robot });
}

/** Without `carries`, the statement may be false, but only if the robot's sensors can refute it. */
function reportMoved(context: Context, robot: string, carries: boolean): void {
  const { effects, random } = context;
  const host = effects.host(robot)!;
  const body = effects.bodyOf(host);
  if (!body) return;
  const pad = random.happens(0.8) ? effects.swarm.roster.pads[body.pad]!.id : randomPad(context);
  if (carries) inject(context, { do: 'carry', robot, pad: null });
  if (body.dockState === 'away' || host.sensesPad)
    inject(context, { do: 'release-pad', pad, moved: robot });
}

/** Some owners also shut a robot down for the night. */
function parkFleet(context: Context, robot: string): void {
  const forMs = aWhile(context);
  for (const { name } of context.effects.swarm.robots)
    inject(context, { do: 'park-robot', robot: name, forMs });
  if (context.random.happens(0.5))
    injectLater(context, forMs / 2, { do: 'update', robot, forMs: aWhile(context) });
}

/** An alarm advises this for a robot that waits with a low battery. */
function plugInLowest(context: Context): void {
  const { effects } = context;
  const levelOf = (host: Host): number => effects.bodyOf(host)?.batteryPercent ?? 100;
  const [lowest] = effects.swarm.robots.toSorted((a, b) => levelOf(a) - levelOf(b));
  inject(context, { do: 'plug-in', robot: lowest!.name, forMs: aWhile(context) });
}

function switchOff(context: Context, member: string): void {
  inject(context, { do: 'switch-off', member, forMs: aWhile(context) });
}

/** A robot cannot leave a pad that closes, and a person switches it off where it is. */
function abandonStuck(context: Context, member: string): void {
  const stuckMs = aWhile(context);
  inject(context, { do: 'stick', member, both: true, forMs: stuckMs + context.beatMs });
  inject(context, { do: 'hold-pad', pad: randomPad(context), forMs: stuckMs });
  injectLater(context, stuckMs, { do: 'switch-off', member, forMs: aWhile(context) });
}

function takeToWorkbench(context: Context, robot: string): void {
  const offMs = aWhile(context);
  const stepMs = context.beatMs;
  inject(context, { do: 'hold-robot', robot, forMs: offMs + aWhile(context) });
  injectLater(context, stepMs, { do: 'switch-off', member: robot, forMs: offMs });
  injectLater(context, 2 * stepMs, { do: 'carry', robot, pad: null });
}

/** Removes a member of a healthy swarm and shuts it down, or adds a removed robot again. */
function retire(context: Context, robot: string): void {
  const { members, options, roster } = context.effects.swarm;
  if (options.anonymous || members.visitors.some(({ name }) => name === robot)) return;
  if (!members.robots.some(({ name }) => name === robot)) {
    const rank = roster.robots.find(({ id }) => id === robot)?.rank ?? null;
    inject(context, { do: 'change-members', robot, how: 'add', rank });
  } else if (members.robots.length > 2 && members.robots.every(isHealthy)) {
    inject(context, { do: 'change-members', robot, how: 'remove', rank: null });
    const afterMs = randomBodyMinutes(context, 0.1, 4);
    injectLater(context, afterMs, { do: 'travel', robot, forMs: aWhile(context) });
  }
}

function isHealthy({ alive, disk }: Host): boolean {
  return alive && !disk.lost;
}
