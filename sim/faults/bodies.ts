/** Hardware faults of pads and of robots at a pad. */

import { controller, lasting, robot } from '../scenario/words.ts';
import type { AIR_EVENTS } from './air.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';
import { act, beats, type Scene } from './scene.ts';

export const BODY_EVENTS = {
  'break-pad': event({
    whom: controller('It is not safe to use, and gives no charge'),
    with: { for: lasting },
    says: (it) => `${it.member} is broken`,
    follow: (it, course) => course.begin(it, 'broken'),
    does: (it, injector) =>
      injector.last(it, (host) => {
        injector.swarm.setPadFault(host, 'the relay does not close');
        return () => injector.swarm.setPadFault(host, null);
      }),
  }),
  'lose-gauge': event({
    whom: { ...robot('Its battery sensor says nothing'), property: 'member' as const },
    with: { for: lasting },
    says: (it) => `the battery sensor of ${it.member} says nothing`,
    follow: (it, course) => course.begin(it, 'without its gauge'),
    does: (it, injector) =>
      injector.last(it, (host) => {
        const body = injector.bodyOf(host);
        body?.setDefects({ gaugeLost: true });
        return () => body?.setDefects({ gaugeLost: false });
      }),
  }),
  'miss-dock': event({
    whom: robot('Its next docking misses the contacts'),
    with: {},
    says: (it) => `${it.robot} will drive past the contacts`,
    does(it, injector) {
      const body = injector.bodyOf(injector.host(it.robot));
      if (body) body.missesNext = true;
    },
  }),
  'die-on-pad': event({
    whom: robot('It stops where it stands, and stays there until somebody carries it off'),
    with: {},
    says: (it) => `${it.robot} dies where it stands`,
    does: (it, injector) => injector.die(it.robot),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof BODY_EVENTS & typeof AIR_EVENTS & typeof PROCESS_EVENTS>;

export const BODY_FAULTS = {
  'missed-dock': {
    words: 'a robot drives past the contacts of the pad',
    strike: (scene) => act(scene, { do: 'miss-dock', robot: anyRobot(scene) }),
  },
  'dead-on-pad': {
    words: 'a robot stops for good while it stands on the pad',
    strike(scene) {
      const { robots } = scene.injector.swarm;
      const docked = robots.filter((host) => host.body?.onPad != null && host.alive);
      if (docked.length > 0)
        act(scene, { do: 'die-on-pad', robot: scene.chance.pick(docked).name });
    },
  },
  ambush: {
    words: 'the robot on the pad is cut off while those who admitted it start again',
    strike: ambush,
  },
  'pad-fault': {
    words: 'a pad says that it is not safe to use, and gives no charge',
    strike(scene) {
      const pads = scene.injector.swarm.processes.filter((host) => !host.isRobot);
      // Passive pads are bare contacts and cannot break.
      if (pads.length === 0) return;
      const { name } = scene.chance.pick(pads);
      act(scene, { do: 'break-pad', member: name, forMs: beats(scene, 1, 60) });
    },
  },
  'sensor-loss': {
    words: "a robot's battery sensor says nothing",
    strike: (scene) =>
      act(scene, { do: 'lose-gauge', member: anyRobot(scene), forMs: beats(scene, 1, 60) }),
  },
} satisfies FaultTable<Injected>;

function anyRobot({ chance, injector }: Scene): string {
  return chance.pick(injector.swarm.robots).name;
}

/**
 * The worst case for leases: the docked robot is cut off while its acceptors restart and may forget
 * its lease. The other robots mint a token and request the pad while it is still charging.
 */
function ambush(scene: Scene<Injected>): void {
  const { swarm } = scene.injector;
  const inside = swarm.robots.find((host) => host.alive && host.body?.onPad != null);
  if (!inside) return;
  act(scene, { do: 'partition', side: [inside.name], forMs: beats(scene, 3, 13) });
  // Without the restart, only the lease keeps the next robot out.
  if (scene.chance.happens(0.5)) return;
  for (const host of swarm.processes)
    if (host !== inside && host.alive && (!host.isRobot || swarm.options.guard === 'robots'))
      act(scene, { do: 'crash', member: host.name, forMs: beats(scene, 0.003, 0.2), torn: false });
}
