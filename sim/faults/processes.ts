/** Process faults: crashes, freezes, power loss and lost disks. */

import { majority } from '../../src/protocol/index.ts';
import { down, flag, lasting, member } from '../scenario/words.ts';
import type { Host } from '../world/host.ts';
import { sparePlaces } from '../world/rosters.ts';
import type { Swarm } from '../world/swarm.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { act, beats, type Scene, some } from './scene.ts';

export const PROCESS_EVENTS = {
  crash: event({
    whom: member('It stops at once'),
    with: { for: down, torn: flag('torn', 'The file of its state is left torn') },
    says: (it) => `${it.member} stops${it.torn ? ' in the middle of a write' : ''}`,
    follow: (it, course) => course.goDown(it),
    does: (it, injector) => injector.down(it, (host) => host.crash('fault', it.torn)),
    endsWithStart: true,
  }),
  'lose-disk': event({
    whom: member('It stops at once, and forgets what it had written down'),
    with: { for: down },
    says: (it) => `${it.member} loses its disk`,
    follow: (it, course) => course.goDown(it),
    does: (it, injector) => injector.down(it, (host) => host.loseDisk()),
    endsWithStart: true,
  }),
  freeze: event({
    whom: member('It stands still, and goes on later'),
    with: { for: lasting },
    says: (it) => `${it.member} stands still`,
    follow: (it, course) => course.beginAwake(it, 'frozen'),
    does: (it, injector) =>
      injector.last(it, (host) => {
        host.freeze();
        return () => host.thaw();
      }),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof PROCESS_EVENTS>;

export const PROCESS_FAULTS = {
  crash: {
    words: 'a member stops at once, and starts again after a while',
    strike: (scene) =>
      act(scene, {
        do: 'crash',
        member: some(scene).name,
        forMs: beats(scene, 0.03, 17),
        torn: false,
      }),
  },
  'power-loss': {
    words: 'the power fails in the middle of a write, so that the file of its state is torn',
    strike: powerLoss,
  },
  'lost-disk': {
    words: 'a member starts again without what it had written down',
    strike(scene) {
      const host = some(scene);
      if (mayLoseDisk(scene, host))
        act(scene, { do: 'lose-disk', member: host.name, forMs: beats(scene, 0.03, 10) });
    },
  },
  freeze: {
    words: 'a member stands still, hears nothing, and goes on later as if nothing had happened',
    strike: (scene) =>
      act(scene, { do: 'freeze', member: some(scene).name, forMs: beats(scene, 0.06, 20) }),
  },
} satisfies FaultTable<Injected>;

/** The power fails within this time after a write begins. */
const WRITE_MS = 1;

/** Waits for a write, and cuts the power in the middle of it. */
function powerLoss(scene: Scene<Injected>): void {
  const { injector, chance, beatMs } = scene;
  const { schedule } = injector.swarm;
  const host = some(scene);
  const forMs = beats(scene, 0.03, 10);
  const torn = chance.happens(0.3);
  const { heals } = injector;
  const untilMs = schedule.nowMs + 20 * beatMs;
  // A distinct instant, because a script cannot order simultaneous events.
  const laterMs = chance.between(0, WRITE_MS);
  host.disk.onWrite = () =>
    schedule.after(laterMs, () => {
      if (!host.alive || schedule.nowMs > untilMs || heals !== injector.heals) return;
      act(scene, {
        do: 'crash',
        member: host.name,
        forMs,
        torn: torn && mayLoseDisk(scene, host),
      });
    });
}

/** A majority of the robots must keep their disks. A controller may lose its disk at any time. */
export function mayLoseDisk({ injector }: Scene, host: Host): boolean {
  const { members, options, robots: all } = injector.swarm;
  if (options.anonymous && host.isRobot) {
    // Each lost disk uses up a slot permanently.
    const lost = all.reduce((sum, { lostDisks }) => sum + lostDisks, 0);
    return lost < sparePlaces(all.length);
  }
  const { robots } = members;
  if (!host.isRobot || host.disk.lost || !robots.includes(host)) return true;
  const fit = robots.filter((robot) => !robot.disk.lost && !robot.dead).length;
  return fit > majority(robots.length) + (mayChange(injector.swarm) ? 1 : 0);
}

/** A pending change may need a majority of a larger roster. */
function mayChange({ options }: Swarm): boolean {
  return (options.late ?? 0) > 0;
}
