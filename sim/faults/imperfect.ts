/** Imperfect robots: they get stuck, ignore commands, move on their own and misreport. */

import { SETTLE_MS } from '../../src/roles/charging/index.ts';
import { type RobotBody, robotBodyOf } from '../world/body.ts';
import { type Defects, NO_DEFECTS, PAUSE_SIGNALS } from '../world/defects.ts';
import { hasPrograms } from '../world/fleet.ts';
import type { Observer } from '../world/observer.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { BODY_EVENTS } from './bodies.ts';
import type { FaultContext } from './context.ts';
import type { FaultEffects, Lasting } from './effects.ts';
import {
  choice,
  count,
  delay,
  flag,
  lasting,
  level,
  optional,
  pad,
  points,
  robotMember,
  span,
} from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { SITE_EVENTS } from './site.ts';

const onPad = {
  pad: pad('The pad that the robot ends up on.'),
  named: flag('named', 'Whether the robot reports which pad it is on. Default: false.'),
};
const after = optional(delay('The time from docking until the current stops. Default: 0s.'), 0);

/** Gives a robot defects until their time is up, or until a heal. */
function impair(
  effects: FaultEffects,
  it: Lasting,
  defects: Partial<Defects> | ((body: RobotBody) => Partial<Defects>),
): void {
  const body = effects.body(it.member);
  if (!body) return;
  const change = typeof defects === 'function' ? defects(body) : defects;
  const keys = Object.keys(change) as (keyof Defects)[];
  body.setDefects(change);
  effects.endAfter(
    () => body.setDefects(Object.fromEntries(keys.map((key) => [key, NO_DEFECTS[key]]))),
    it.forMs,
  );
}

export const IMPERFECT_EVENTS = {
  stick: event({
    target: robotMember('This robot gets stuck on its way to a pad, but can turn back.'),
    fields: {
      both: flag('both', 'Whether the robot is also unable to turn back or leave. Default: false.'),
      for: lasting,
    },
    describe: (it) =>
      `${it.member} gets stuck ${it.both ? 'in both directions' : 'on its way to a pad'}`,
    validate: (it, scriptState) => scriptState.begin(it, 'stuck'),
    apply: (it, effects) => impair(effects, it, { stuck: it.both ? 'both' : 'in' }),
  }),
  jam: event({
    target: robotMember('This robot cannot move at all, wherever it is, and reports no fault.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} is jammed`,
    validate: (it, scriptState) => scriptState.begin(it, 'jammed'),
    apply: (it, effects) => impair(effects, it, { isJammed: true }),
  }),
  'ignore-leave': event({
    target: robotMember('This robot ignores its next leave commands.'),
    fields: { count: count('count', 'The number of commands to ignore. Default: 1.', 1000) },
    describe: (it) =>
      `${it.member} will ignore the next ${it.count === 1 ? 'leave command' : `${it.count} leave commands`}`,
    apply: (it, effects) => impair(effects, { ...it, forMs: null }, { leavesToIgnore: it.count }),
  }),
  'ignore-stop': event({
    target: robotMember('This robot ignores its next stop command.'),
    describe: (it) => `${it.member} will ignore the next stop command`,
    apply: (it, effects) => impair(effects, { ...it, forMs: null }, { ignoresStop: true }),
  }),
  misalign: event({
    target: robotMember('This robot misses the contacts every time it docks.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} misses the contacts every time it docks`,
    validate: (it, scriptState) => scriptState.begin(it, 'misaligned'),
    apply: (it, effects) => impair(effects, it, { missesDocks: true }),
  }),
  'slip-off': event({
    target: robotMember(
      'This robot loses the current until it docks again, but still reports docked.',
    ),
    fields: { after },
    describe: (it) => `${it.member} will slip off the contacts once`,
    apply: (it, effects) =>
      impair(effects, { ...it, forMs: null }, { slipsOnceAfterMs: it.afterMs }),
  }),
  'loosen-contacts': event({
    target: robotMember('This robot loses the current in every visit, but still reports docked.'),
    fields: { after, for: lasting },
    describe: (it) => `${it.member} slips off the contacts in every visit`,
    validate: (it, scriptState) => scriptState.begin(it, 'slipping off the contacts'),
    apply: (it, effects) => impair(effects, it, { slipsAfterMs: it.afterMs }),
  }),
  'swap-pads': event({
    target: robotMember('The map of this robot has two pads swapped.'),
    fields: {
      pad: pad('One of the two pads.'),
      with: { ...pad('The other pad.'), property: 'otherPad' as const },
      named: onPad.named,
      for: lasting,
    },
    describe: (it) => `${it.member} confuses ${it.pad} with ${it.otherPad}`,
    validate: (it, scriptState) => scriptState.begin(it, 'confusing two pads'),
    apply(it, effects) {
      const { swarm } = effects;
      const pads = [swarm.padIndexOf(it.pad), swarm.padIndexOf(it.otherPad)] as const;
      impair(effects, it, { swap: { pads, named: it.named } });
    },
  }),
  'self-dock': event({
    target: robotMember('This robot drives to a pad without a command.'),
    fields: onPad,
    describe: (it) => `${it.member} drives to ${it.pad} without a command`,
    apply(it, effects) {
      const host = effects.host(it.member);
      if (host?.alive) robotBodyOf(host)?.selfDock(effects.swarm.padIndexOf(it.pad), it.named);
    },
  }),
  'put-on-pad': event({
    target: robotMember('An operator places this robot on a pad, if the pad is free.'),
    fields: onPad,
    describe: (it) => `an operator places ${it.member} on ${it.pad}`,
    apply(it, effects) {
      const host = effects.host(it.member);
      if (host?.alive)
        robotBodyOf(host)?.putOnPad(effects.swarm.padIndexOf(it.pad), { namesPad: it.named });
    },
  }),
  'drive-off': event({
    target: robotMember('This robot leaves its pad without a command.'),
    describe: (it) => `${it.member} leaves its pad without a command`,
    apply(it, effects) {
      const host = effects.host(it.member);
      if (host?.alive) robotBodyOf(host)?.driveOff();
    },
  }),
  'flicker-dock': event({
    target: robotMember(
      'This robot reports away while it is on a pad, and docked while it is not.',
    ),
    fields: { for: span('The duration of the fault.', '200ms') },
    describe: (it) => `the dock signal of ${it.member} is inverted`,
    validate: (it, scriptState) => scriptState.begin(it, 'misreporting its dock state'),
    apply: (it, effects) => impair(effects, it, { dockInverted: true }),
  }),
  'flicker-charging': event({
    target: robotMember('The charging signal of this robot is inverted, if it has one.'),
    fields: { for: span('The duration of the fault.', '200ms') },
    describe: (it) => `the charging signal of ${it.member} is inverted`,
    validate: (it, scriptState) => scriptState.begin(it, 'misreporting its charging state'),
    apply: (it, effects) => impair(effects, it, { chargingInverted: true }),
  }),
  'offset-gauge': event({
    target: robotMember('The battery gauge of this robot reads too low or too high.'),
    fields: {
      by: points(
        'The error in percentage points. A negative value makes the gauge read too low.',
        -25,
      ),
      for: lasting,
    },
    describe: (it) => `the battery gauge of ${it.member} is off by ${it.points} percentage points`,
    validate: (it, scriptState) => scriptState.begin(it, 'misreading its battery level'),
    apply: (it, effects) => impair(effects, it, { gaugeOffset: it.points }),
  }),
  'jump-gauge': event({
    target: robotMember(
      'The battery gauge of this robot reads incorrectly while the robot is charging.',
    ),
    fields: { by: points('The error in percentage points.', 40), for: lasting },
    describe: (it) =>
      `while charging, the battery gauge of ${it.member} is off by ${it.points} percentage points`,
    validate: (it, scriptState) =>
      scriptState.begin(it, 'misreading its battery level while charging'),
    apply: (it, effects) => impair(effects, it, { chargerOffset: it.points }),
  }),
  'freeze-gauge': event({
    target: robotMember('The battery gauge of this robot is stuck.'),
    fields: {
      percent: optional(level('The reading. Default: the last one.', 0), undefined),
      for: lasting,
    },
    describe: (it) =>
      `the battery gauge of ${it.member} is stuck${it.percent === undefined ? '' : ` at ${it.percent} %`}`,
    validate: (it, scriptState) => scriptState.begin(it, 'reporting a stuck battery level'),
    apply: (it, effects) =>
      impair(effects, it, (body) => ({
        gaugeFrozenAt:
          it.percent ?? Math.max(1, body.report().batteryPercent ?? body.batteryPercent!),
      })),
  }),
  'blank-gauge': event({
    target: robotMember('The battery gauge of this robot reads null, without an alarm.'),
    fields: { for: lasting },
    describe: (it) => `the battery gauge of ${it.member} reads null`,
    validate: (it, scriptState) => scriptState.begin(it, 'reporting no battery level'),
    apply: (it, effects) => impair(effects, it, { gaugeBlank: true }),
  }),
  'pause-charge': event({
    target: robotMember('The battery of this robot stops accepting charge.'),
    fields: {
      how: choice(
        'how',
        PAUSE_SIGNALS,
        'How the robot reports the pause: as paused, with an alarm only, or not at all (silent).',
        'paused',
      ),
      for: lasting,
    },
    describe: (it) => `the battery of ${it.member} stops accepting charge`,
    validate: (it, scriptState) => scriptState.begin(it, 'pausing its charge'),
    apply: (it, effects) => impair(effects, it, { pause: it.how }),
  }),
  'drive-fault': event({
    target: robotMember('This robot reports a fault and cannot drive.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} cannot drive`,
    validate: (it, scriptState) => scriptState.begin(it, 'unable to drive'),
    apply: (it, effects) => impair(effects, it, { driveFault: true }),
  }),
  'lose-navigation': event({
    target: robotMember('This robot loses its navigation, unless programs drive the robots.'),
    fields: {
      near: flag('near', 'Whether a current approach ends in front of the pad. Default: false.'),
      docks: flag(
        'docks',
        'Whether the base can dock from where a drive ends, if there are no corridors. Default: false.',
      ),
      for: lasting,
    },
    describe: (it) => `${it.member} loses its navigation`,
    validate: (it, scriptState) => scriptState.begin(it, 'without navigation'),
    apply(it, effects) {
      const { options } = effects.swarm;
      const navigationLoss = { near: it.near, docks: it.docks && !options.corridors };
      // Only the ROS 2 driver can report this.
      if (!hasPrograms(options)) impair(effects, it, { navigationLoss });
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof IMPERFECT_EVENTS & typeof BODY_EVENTS & typeof SITE_EVENTS>;

export const IMPERFECT_FAULTS = {
  bodies: {
    description:
      'robots get stuck, lose their navigation, ignore commands, slip off the contacts, dock and undock without a command, and report wrong sensor values',
    trigger(context) {
      const injectInto = losesNavigation(context) ? loseNavigation : context.random.pick(DEFECTS);
      if (context.random.happens(0.5)) injectInto(context, victimOf(context));
      else afterNextMove(context, (member) => injectInto(context, member));
    },
    isOptIn: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

const DEFECTS: readonly ((context: FaultContext<Injected>, member: string) => void)[] = [
  (context, member) =>
    context.inject({
      do: 'stick',
      member,
      both: context.random.happens(0.5),
      forMs: long(context),
    }),
  (context, member) =>
    context.inject({ do: 'ignore-leave', member, count: 1 + context.random.below(4) }),
  (context, member) => context.inject({ do: 'ignore-stop', member }),
  (context, member) => context.inject({ do: 'misalign', member, forMs: long(context) }),
  (context) => intrude(context, 'self-dock'),
  (context) => intrude(context, 'put-on-pad'),
  (context, member) => context.inject({ do: 'drive-off', member }),
  (context, member) => flicker(context, 'flicker-dock', member),
  (context, member) => flicker(context, 'flicker-charging', member),
  (context, member) => {
    const points = context.random.pick([-1, 1]) * (5 + context.random.below(56));
    context.inject({ do: 'offset-gauge', member, points, forMs: briefOrLong(context) });
  },
  (context, member) => {
    const points = 10 + context.random.below(56);
    context.inject({ do: 'jump-gauge', member, points, forMs: long(context) });
  },
  (context, member) => context.inject({ do: 'freeze-gauge', member, forMs: long(context) }),
  (context, member) => {
    const name = context.random.pick(['blank-gauge', 'lose-gauge'] as const);
    context.inject({ do: name, member, forMs: briefOrLong(context) });
  },
  (context, member) => {
    const how = context.random.pick(PAUSE_SIGNALS);
    context.inject({ do: 'pause-charge', member, how, forMs: long(context) });
  },
  (context, member) => context.inject({ do: 'drive-fault', member, forMs: briefOrLong(context) }),
  (context) => {
    const pads = context.swarm.padControllers;
    if (pads.length > 0)
      context.inject({ do: 'remove-sensor', member: context.random.pick(pads).name, forMs: null });
  },
  (context, member) => {
    const { random } = context;
    const percent = random.happens(0.5) ? random.pick([0, 100]) : random.below(101);
    context.inject({ do: 'freeze-gauge', member, percent, forMs: long(context) });
  },
  (context, member) => {
    const afterMs = context.random.happens(0.3) ? 0 : context.randomBodyMinutes(0.1, 20);
    if (context.random.happens(0.5)) context.inject({ do: 'slip-off', member, afterMs });
    else context.inject({ do: 'loosen-contacts', member, afterMs, forMs: long(context) });
  },
];

/** The share of the seeds whose robots depend on navigation, and its share of their defects. */
const NAVIGATION_SHARES = { seeds: 0.5, defects: 0.2 } as const;

/** A separate stream leaves the other seeds unchanged. */
function losesNavigation({ effects: { swarm }, random }: FaultContext): boolean {
  const navigates = new RandomStream(swarm.seed, 'navigation').happens(NAVIGATION_SHARES.seeds);
  return navigates && !hasPrograms(swarm.options) && random.happens(NAVIGATION_SHARES.defects);
}

function loseNavigation(context: FaultContext<Injected>, member: string): void {
  const [near, docks] = [context.random.happens(0.5), context.random.happens(0.5)];
  context.inject({ do: 'lose-navigation', member, near, docks, forMs: long(context) });
}

/** Most defects matter only at a pad, so half of them go to a robot that is at one. */
function victimOf({ swarm, random }: FaultContext): string {
  const { robots } = swarm;
  const near = robots.filter((host) => (robotBodyOf(host)?.dockState ?? 'away') !== 'away');
  return random.pick(near.length > 0 && random.happens(0.5) ? near : robots).name;
}

/** Approaches and departures are too short to be hit at random, so this waits for the next one. */
export function afterNextMove(context: FaultContext, injectInto: (member: string) => void): void {
  const { effects, random } = context;
  const { swarm, heals } = effects;
  const dockStates = new Map(swarm.robots.map((host) => [host, robotBodyOf(host)?.dockState]));
  const delayMs = random.between(0.01, 1) * random.pick([0.2, 1, 5]) * settleOf(context);
  const observer: Observer = {
    onReport(host) {
      if (robotBodyOf(host)?.dockState === dockStates.get(host)) return;
      swarm.observers.splice(swarm.observers.indexOf(observer), 1);
      swarm.schedule.after(delayMs, () => heals === effects.heals && injectInto(host.name));
    },
  };
  swarm.observers.push(observer);
}

/** Prefers a pad that another robot is heading for. */
function intrude(context: FaultContext<Injected>, name: 'self-dock' | 'put-on-pad'): void {
  const { swarm, random } = context;
  const { robots, roster } = swarm;
  const targets = robots
    .map(robotBodyOf)
    .flatMap((body) => (body?.dockState === 'approaching' ? [body.pad] : []));
  const pad = targets.length > 0 ? roster.pads[random.pick(targets)]!.id : context.randomPad();
  context.inject({ do: name, member: context.randomRobot(), pad, named: random.happens(0.5) });
}

/** A few pulses, each shorter than the shortest debounce time. Longer ones cannot be filtered. */
function flicker(
  context: FaultContext<Injected>,
  name: 'flicker-dock' | 'flicker-charging',
  member: string,
): void {
  const { random } = context;
  const settleMs = settleOf(context);
  for (let pulse = random.below(4); pulse >= 0; pulse -= 1)
    context.injectLater((pulse * settleMs) / 4, {
      do: name,
      member,
      forMs: random.between(0.01, 0.12) * settleMs,
    });
}

function settleOf({ swarm }: FaultContext): number {
  return swarm.options.charging.settleMs || SETTLE_MS / swarm.options.speed;
}

/** A duration that is long for the body or for the protocol, or null for "until the heal". */
function long(context: FaultContext): number | null {
  const kind = context.random.below(10);
  if (kind === 0) return null;
  return kind < 4 ? context.randomBeats(5, 150) : context.randomBodyMinutes(1, 45);
}

function briefOrLong(context: FaultContext): number | null {
  return context.random.happens(0.6)
    ? context.random.between(0.05, 1.5) * settleOf(context)
    : long(context);
}
