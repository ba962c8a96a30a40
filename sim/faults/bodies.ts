/** Hardware faults of pads and of robots at a pad. */

import { padOf, robotsAccept } from '../../src/protocol/index.ts';
import type { Supply } from '../world/battery.ts';
import { robotBodyOf } from '../world/body.ts';
import type { AIR_EVENTS } from './air.ts';
import type { FaultContext } from './context.ts';
import { type FaultEffects, setBattery } from './effects.ts';
import {
  controller,
  everybody,
  factor,
  lasting,
  level,
  optional,
  pad,
  robot,
  robotMember,
} from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { crash, type PROCESS_EVENTS } from './processes.ts';

export const BODY_EVENTS = {
  'break-pad': event({
    target: controller('This pad reports a fault and supplies no power.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} has a hardware fault`,
    validate: (it, scriptState) => scriptState.begin(it, 'faulty'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        effects.swarm.setPadFault(host, 'the relay does not close');
        return () => effects.swarm.setPadFault(host, null);
      }),
  }),
  'lose-gauge': event({
    target: robotMember('The battery sensor of this robot stops responding.'),
    fields: { for: lasting },
    describe: (it) => `the battery sensor of ${it.member} stops responding`,
    validate: (it, scriptState) => scriptState.begin(it, 'without a working battery sensor'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        const body = robotBodyOf(host);
        body?.setDefects({ gaugeLost: true });
        return () => body?.setDefects({ gaugeLost: false });
      }),
  }),
  'miss-dock': event({
    target: robot('This robot misses the contacts the next time it docks.'),
    describe: (it) => `${it.robot} will miss the contacts the next time it docks`,
    apply(it, effects) {
      const body = effects.body(it.robot);
      if (body) body.missesNext = true;
    },
  }),
  'die-on-pad': event({
    target: robot(
      'This robot breaks down where it is, and stays there until an operator removes it.',
    ),
    describe: (it) => `${it.robot} breaks down`,
    apply: (it, effects) => effects.killOnPad(it.robot),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof BODY_EVENTS & typeof AIR_EVENTS & typeof PROCESS_EVENTS>;

export const BODY_FAULTS = {
  'missed-dock': {
    description: 'a robot misses the contacts when it docks',
    trigger: (context) => context.inject({ do: 'miss-dock', robot: context.randomRobot() }),
  },
  'dead-on-pad': {
    description: 'a robot breaks down on a pad and blocks it until it is removed',
    trigger(context) {
      const { robots } = context.swarm;
      const docked = robots.filter((host) => host.body?.onPad != null && host.alive);
      if (docked.length > 0)
        context.inject({ do: 'die-on-pad', robot: context.random.pick(docked).name });
    },
  },
  ambush: {
    description:
      'a docked robot is cut off, and the members that admitted it may restart at the same time',
    trigger: ambush,
  },
  'pad-fault': {
    description: 'a pad reports a fault and supplies no power',
    trigger(context) {
      const { swarm } = context.effects;
      const pads = swarm.processes.filter(
        ({ isRobot, index }) => !isRobot && swarm.mayBeWired(padOf(swarm.roster, index)!),
      );
      // Bare contacts cannot break.
      if (pads.length === 0) return;
      const { name } = context.random.pick(pads);
      context.inject({ do: 'break-pad', member: name, forMs: context.randomBeats(1, 60) });
    },
  },
  'sensor-loss': {
    description: "a robot's battery sensor stops responding",
    trigger: (context) =>
      context.inject({
        do: 'lose-gauge',
        member: context.randomRobot(),
        forMs: context.randomBeats(1, 60),
      }),
  },
} satisfies FaultTable<Injected>;

/**
 * The worst case for leases: the docked robot is cut off while its acceptors restart and may forget
 * its lease. The other robots mint a token and request the pad while it is still charging.
 */
function ambush(context: FaultContext<Injected>): void {
  const { swarm } = context.effects;
  const inside = swarm.robots.find((host) => host.alive && host.body?.onPad != null);
  if (!inside) return;
  context.inject({ do: 'partition', side: [inside.name], forMs: context.randomBeats(3, 13) });
  // Without the restart, only the lease keeps the next robot out.
  if (context.random.happens(0.5)) return;
  for (const host of swarm.processes)
    if (host !== inside && host.alive && (!host.isRobot || robotsAccept(swarm.options)))
      context.inject(crash(host.name, context.randomBeats(0.003, 0.2)));
}

function undersupply(
  it: { pad: string; forMs: number | null },
  supply: Supply,
  effects: FaultEffects,
): void {
  const { swarm } = effects;
  const index = swarm.padIndexOf(it.pad);
  swarm.setChargerDefect(index, supply);
  effects.endAfter(() => swarm.setChargerDefect(index, null), it.forMs);
}

function chargerDefect(defect: 'dead' | 'weak', help: string) {
  return event({
    target: pad(help),
    fields: { for: lasting },
    describe: (it) => `the charger of ${it.pad} is ${defect}`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'undersupplied'),
    apply: (it, effects) => undersupply(it, defect, effects),
  });
}

/** Realistic batteries for every robot, low batteries, and pads that fail silently. */
export const BATTERY_EVENTS = {
  'dead-charger': chargerDefect('dead', 'This pad delivers no current, and reports no fault.'),
  'weak-charger': chargerDefect('weak', 'This pad delivers less than a resting robot draws.'),
  'slow-charger': event({
    target: pad('This pad delivers less current, and reports no fault.'),
    fields: {
      to: factor('share', 'The current, as a fraction of the usual one.', 1),
      for: lasting,
    },
    describe: (it) =>
      `the charger of ${it.pad} delivers ${Math.round(100 * it.share)} % of the usual current`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'undersupplied'),
    apply: (it, effects) => undersupply(it, it.share, effects),
  }),
  'block-approach': event({
    target: pad('Robots that set off for this pad get stuck, but can turn back.'),
    fields: { for: lasting },
    describe: (it) => `the way to ${it.pad} is blocked`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'unreachable'),
    apply(it, effects) {
      const { swarm } = effects;
      const index = swarm.padIndexOf(it.pad);
      swarm.setBlocked(index, true);
      effects.endAfter(() => swarm.setBlocked(index, false), it.forMs);
    },
  }),
  'set-batteries': event({
    target: everybody('Every robot that is not on a pad gets the same battery level.'),
    fields: { to: level('The level, in percent.') },
    describe: (it) => `the batteries are at ${it.percent} %`,
    apply(it, effects) {
      for (const host of effects.swarm.robots) setBattery(effects.swarm, host, it.percent);
    },
  }),
  'swap-battery': event({
    target: robot('This robot gets another battery, as soon as it is away from the pads.'),
    fields: {
      size: factor('size', 'The capacity, as a multiple of the original one.', 10),
      to: optional(level('The level, in percent. Default: 100.'), 100),
    },
    describe: (it) => `${it.robot} gets a battery of ${it.size} times the original size`,
    apply: (it, effects) => effects.body(it.robot)?.swapBattery(it.size, it.percent),
  }),
};

export const BATTERY_FAULTS = {
  batteries: {
    description: 'each robot gets a random but working battery, gauge and charger',
    // `withRandomBatteries` replaces this fault before the run starts.
    trigger: () => {},
    isOptIn: true,
  },
} satisfies FaultTable<never>;
