/** Hardware faults of pads and of robots at a pad. */

import { padOf, robotsAccept } from '../../src/protocol/index.ts';
import type { AIR_EVENTS } from './air.ts';
import { type FaultContext, inject, randomBeats } from './context.ts';
import { controller, lasting, robot, robotMember } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';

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
        const body = effects.bodyOf(host);
        body?.setDefects({ gaugeLost: true });
        return () => body?.setDefects({ gaugeLost: false });
      }),
  }),
  'miss-dock': event({
    target: robot('This robot misses the contacts the next time it docks.'),
    fields: {},
    describe: (it) => `${it.robot} will miss the contacts the next time it docks`,
    apply(it, effects) {
      const body = effects.bodyOf(effects.host(it.robot));
      if (body) body.missesNext = true;
    },
  }),
  'die-on-pad': event({
    target: robot(
      'This robot breaks down where it is, and stays there until an operator removes it.',
    ),
    fields: {},
    describe: (it) => `${it.robot} breaks down`,
    apply: (it, effects) => effects.killOnPad(it.robot),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof BODY_EVENTS & typeof AIR_EVENTS & typeof PROCESS_EVENTS>;

export const BODY_FAULTS = {
  'missed-dock': {
    description: 'a robot misses the contacts when it docks',
    trigger: (context) => inject(context, { do: 'miss-dock', robot: anyRobot(context) }),
  },
  'dead-on-pad': {
    description: 'a robot breaks down on a pad and blocks it until it is removed',
    trigger(context) {
      const { robots } = context.effects.swarm;
      const docked = robots.filter((host) => host.body?.onPad != null && host.alive);
      if (docked.length > 0)
        inject(context, { do: 'die-on-pad', robot: context.random.pick(docked).name });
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
      inject(context, { do: 'break-pad', member: name, forMs: randomBeats(context, 1, 60) });
    },
  },
  'sensor-loss': {
    description: "a robot's battery sensor stops responding",
    trigger: (context) =>
      inject(context, {
        do: 'lose-gauge',
        member: anyRobot(context),
        forMs: randomBeats(context, 1, 60),
      }),
  },
} satisfies FaultTable<Injected>;

function anyRobot({ random, effects }: FaultContext): string {
  return random.pick(effects.swarm.robots).name;
}

/**
 * The worst case for leases: the docked robot is cut off while its acceptors restart and may forget
 * its lease. The other robots mint a token and request the pad while it is still charging.
 */
function ambush(context: FaultContext<Injected>): void {
  const { swarm } = context.effects;
  const inside = swarm.robots.find((host) => host.alive && host.body?.onPad != null);
  if (!inside) return;
  inject(context, { do: 'partition', side: [inside.name], forMs: randomBeats(context, 3, 13) });
  // Without the restart, only the lease keeps the next robot out.
  if (context.random.happens(0.5)) return;
  for (const host of swarm.processes)
    if (host !== inside && host.alive && (!host.isRobot || robotsAccept(swarm.options)))
      inject(context, {
        do: 'crash',
        member: host.name,
        forMs: randomBeats(context, 0.003, 0.2),
        torn: false,
      });
}
