/** Hardware faults of pads and of robots at a pad. */

import { controller, lasting, robot } from '../scenario/fields.ts';
import type { AIR_EVENTS } from './air.ts';
import { type FaultContext, inject, randomBeats } from './context.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';

export const BODY_EVENTS = {
  'break-pad': event({
    target: controller('It is not safe to use, and gives no charge'),
    fields: { for: lasting },
    describe: (it) => `${it.member} is broken`,
    validate: (it, scriptState) => scriptState.begin(it, 'broken'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        effects.swarm.setPadFault(host, 'the relay does not close');
        return () => effects.swarm.setPadFault(host, null);
      }),
  }),
  'lose-gauge': event({
    target: { ...robot('Its battery sensor says nothing'), property: 'member' as const },
    fields: { for: lasting },
    describe: (it) => `the battery sensor of ${it.member} says nothing`,
    validate: (it, scriptState) => scriptState.begin(it, 'without its gauge'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        const body = effects.bodyOf(host);
        body?.setDefects({ gaugeLost: true });
        return () => body?.setDefects({ gaugeLost: false });
      }),
  }),
  'miss-dock': event({
    target: robot('Its next docking misses the contacts'),
    fields: {},
    describe: (it) => `${it.robot} will drive past the contacts`,
    apply(it, effects) {
      const body = effects.bodyOf(effects.host(it.robot));
      if (body) body.missesNext = true;
    },
  }),
  'die-on-pad': event({
    target: robot('It stops where it stands, and stays there until somebody carries it off'),
    fields: {},
    describe: (it) => `${it.robot} dies where it stands`,
    apply: (it, effects) => effects.killOnPad(it.robot),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof BODY_EVENTS & typeof AIR_EVENTS & typeof PROCESS_EVENTS>;

export const BODY_FAULTS = {
  'missed-dock': {
    description: 'a robot drives past the contacts of the pad',
    trigger: (context) => inject(context, { do: 'miss-dock', robot: anyRobot(context) }),
  },
  'dead-on-pad': {
    description: 'a robot stops for good while it stands on the pad',
    trigger(context) {
      const { robots } = context.effects.swarm;
      const docked = robots.filter((host) => host.body?.onPad != null && host.alive);
      if (docked.length > 0)
        inject(context, { do: 'die-on-pad', robot: context.random.pick(docked).name });
    },
  },
  ambush: {
    description: 'the robot on the pad is cut off while those who admitted it start again',
    trigger: ambush,
  },
  'pad-fault': {
    description: 'a pad says that it is not safe to use, and gives no charge',
    trigger(context) {
      const pads = context.effects.swarm.processes.filter((host) => !host.isRobot);
      // Passive pads are bare contacts and cannot break.
      if (pads.length === 0) return;
      const { name } = context.random.pick(pads);
      inject(context, { do: 'break-pad', member: name, forMs: randomBeats(context, 1, 60) });
    },
  },
  'sensor-loss': {
    description: "a robot's battery sensor says nothing",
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
    if (host !== inside && host.alive && (!host.isRobot || swarm.options.guard === 'robots'))
      inject(context, {
        do: 'crash',
        member: host.name,
        forMs: randomBeats(context, 0.003, 0.2),
        torn: false,
      });
}
