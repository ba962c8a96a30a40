/**
 * Faults that last for a whole run: an obstacle between two robots, slow Wi-Fi or storage, a dead
 * pad, or a robot that is put into storage and then removed from the swarm.
 */

import { majority, padOf } from '../../src/protocol/index.ts';
import { everybody } from '../scenario/words.ts';
import type { AIR_EVENTS } from './air.ts';
import type { BODY_EVENTS } from './bodies.ts';
import { isFit } from './core.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { MACHINE_EVENTS } from './machines.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import type { PEOPLE_EVENTS } from './people.ts';
import type { PROCESS_EVENTS } from './processes.ts';
import { act, beats, later, type Scene, some } from './scene.ts';

export const LASTING_EVENTS = {
  heal: event({
    whom: everybody('All faults end, and everybody who runs must be served'),
    with: {},
    says: () => 'all faults end',
    follow(_, course) {
      course.heal();
      return null;
    },
    does: (_, injector) => injector.heal(),
  }),
  settle: event({
    whom: everybody(
      'What is wrong stays so, and whoever can be served all the same must be, from now on',
    ),
    with: {},
    says: () => 'what is wrong now stays so',
    does: (_, injector) => injector.settle(),
  }),
};

/** Minimum and maximum number of lasting faults. */
const LASTING = [1, 6] as const;

/** The script events from which the random faults below are built. */
type Injected = EventOf<
  typeof AIR_EVENTS &
    typeof BODY_EVENTS &
    typeof MACHINE_EVENTS &
    typeof MEMBERSHIP_EVENTS &
    typeof PEOPLE_EVENTS &
    typeof PROCESS_EVENTS
>;

export const LASTING_FAULTS = {
  lasting: {
    words:
      'what stays wrong: links that are not there, slow members, media and cards, pads and robots that are gone for good',
    strike(scene) {
      const [least, most] = LASTING;
      const count = least + scene.chance.below(most - least + 1);
      for (let fault = 0; fault < count; fault += 1) scene.chance.pick(KINDS)(scene);
    },
    isApart: true,
    lasts: true,
  },
} satisfies FaultTable<Injected>;

const KINDS: readonly ((scene: Scene<Injected>) => void)[] = [
  (scene) => cutLink(scene, false),
  (scene) => cutLink(scene, true),
  (scene) =>
    act(scene, {
      do: 'slow',
      member: some(scene).name,
      byMs: beats(scene, 0.02, 0.8),
      forMs: null,
    }),
  (scene) =>
    act(scene, {
      do: 'slow-disk',
      member: some(scene).name,
      byMs: beats(scene, 0.1, 1),
      forMs: null,
    }),
  (scene) => act(scene, { do: 'slow-air', byMs: beats(scene, 0.05, 0.8), forMs: null }),
  buildWall,
  loseRobot,
  losePad,
];

/** Cuts the link between two members, in one direction or both. */
function cutLink(scene: Scene<Injected>, isMutual: boolean): void {
  const one = some(scene);
  const { name: other } = scene.chance.pick(
    scene.injector.swarm.processes.filter((host) => host !== one),
  );
  act(scene, { do: 'deafen', member: one.name, to: other, forMs: null });
  if (isMutual) act(scene, { do: 'deafen', member: other, to: one.name, forMs: null });
}

/** Separates two random groups. The remaining members still hear both. */
function buildWall(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const sides: [string[], string[], string[]] = [[], [], []];
  for (const { name } of injector.swarm.processes) chance.pick(sides).push(name);
  const [left, right] = sides;
  for (const one of left)
    for (const other of right) {
      act(scene, { do: 'deafen', member: one, to: other, forMs: null });
      act(scene, { do: 'deafen', member: other, to: one, forMs: null });
    }
}

/** Crashes a robot permanently or stops it gracefully. A majority remains. */
function loseRobot(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const { robots } = injector.swarm.members;
  const fit = robots.filter(({ alive, dead, disk }) => alive && !dead && !disk.lost);
  if (fit.length <= majority(robots.length)) return;
  const { name } = chance.pick(fit);
  if (chance.happens(0.5)) act(scene, { do: 'crash', member: name, forMs: null, torn: false });
  else act(scene, { do: 'travel', robot: name, forMs: null });
  if (chance.happens(0.5))
    later(scene, beats(scene, 50, 500), {
      do: 'change-members',
      robot: name,
      how: 'remove',
      rank: null,
    });
}

/** Takes a pad out of use by a crash, a hardware fault or a hold. Another pad remains. */
function losePad(scene: Scene<Injected>): void {
  const { chance, injector } = scene;
  const pads = injector.swarm.processes.filter(
    (host) => host.name.startsWith('p') && isFit(injector.swarm, host),
  );
  if (pads.length < 2) return;
  const { name, index, role } = chance.pick(pads);
  const { lease } = role!.describe().pads[padOf(injector.swarm.roster, index)!]!;
  const how = chance.below(3);
  if (how === 0) act(scene, { do: 'crash', member: name, forMs: null, torn: false });
  // Only a free pad breaks. A robot that does not know a pad's charge rate yet would wait there for
  // ten minutes, which is days for these fast bodies.
  else if (how === 1 && !lease) act(scene, { do: 'break-pad', member: name, forMs: null });
  else act(scene, { do: 'hold-pad', pad: name, forMs: null });
}
