/** Site faults: router restarts, limited coverage, switched-off robots and restored backups. */

import { dockedLeaseOf, majority, RECONNECT_BEATS, type Timing } from '../../src/protocol/index.ts';
import { controller, down, everybody, lasting, member, robot } from '../scenario/words.ts';
import { Chance } from '../world/chance.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import { mayLoseDisk, type PROCESS_EVENTS } from './processes.ts';
import { act, beats, later, type Scene, shuffled, some } from './scene.ts';

/** After an outage members reconnect one by one, within this time. */
export function reconnectMs(timing: Timing): number {
  return Math.min((RECONNECT_BEATS - 2) * timing.beatMs, dockedLeaseOf(timing) / 10);
}

export const SITE_EVENTS = {
  'router-restart': event({
    whom: everybody('Nobody hears anybody; afterwards the members reconnect one by one'),
    with: { for: lasting },
    says: () => 'the network is down',
    does({ forMs }, injector) {
      const { seed, options, processes } = injector.swarm;
      const chance = new Chance(seed, 'reconnect');
      for (const { station } of processes) {
        const backMs =
          forMs === null ? null : forMs + chance.between(0, reconnectMs(options.timing));
        injector.end(
          injector.cuts.cut((from, to) => from === station || to === station),
          backMs,
        );
      }
    },
  }),
  'pad-coverage': event({
    whom: everybody('The radio reaches only robots that are on a pad or wait near one'),
    with: { for: lasting },
    says: () => 'the radio reaches only as far as the pads',
    does: ({ forMs }, injector) => injector.end(injector.coverage.limit(), forMs),
  }),
  'switch-off': event({
    whom: { ...robot('Somebody switches it off, and on again'), property: 'member' as const },
    with: { for: lasting },
    says: (it) => `${it.member} is switched off`,
    does: (it, injector) =>
      injector.last(it, (host) => {
        if (host.dead) return () => {};
        host.crash('switched off', false);
        host.dead = true;
        return () => {
          host.dead = false;
          host.start();
        };
      }),
  }),
  'remove-sensor': event({
    whom: controller('It has no contact sensor, like most factory docks'),
    with: { for: lasting },
    says: (it) => `${it.member} has no contact sensor`,
    follow: (it, course) => course.begin(it, 'without its sensor'),
    does: (it, injector) =>
      injector.last(it, (host) => {
        const { sensorless } = injector.swarm;
        sensorless.add(host.index);
        host.onPadBody();
        return () => {
          sensorless.delete(host.index);
          host.onPadBody();
        };
      }),
  }),
  'back-up': event({
    whom: member('Somebody copies its disk'),
    with: {},
    says: (it) => `the disk of ${it.member} is copied`,
    does: (it, injector) => injector.host(it.member)?.disk.backUp(),
  }),
  restore: event({
    whom: member('It stops at once, and its disk is overwritten with the last copy'),
    with: { for: down },
    says: (it) => `${it.member} is restored from its backup`,
    follow: (it, course) => course.goDown(it),
    does: (it, injector) =>
      injector.down(it, (host) => {
        host.crash('restored', false);
        host.disk.restore();
        host.lostDisks += 1;
      }),
    endsWithStart: true,
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof SITE_EVENTS & typeof MEMBERSHIP_EVENTS & typeof PROCESS_EVENTS>;

export const SITE_FAULTS = {
  'router-restart': {
    words: 'the network is down for everybody, mostly for a third to half of the docked lease',
    strike: restartRouter,
    isApart: true,
  },
  'pad-coverage': {
    words: 'the radio reaches only robots that are on a pad or wait near one, until the next heal',
    strike: (scene) => act(scene, { do: 'pad-coverage', forMs: null }),
    isApart: true,
    lasts: true,
  },
  'most-off': {
    words: 'so many robots are switched off that no majority is left, until the next heal',
    strike: switchMostOff,
    isApart: true,
    lasts: true,
  },
  'no-contact-sensor': {
    words: 'pads cannot detect a robot on their contacts, so leases alone keep robots apart',
    strike(scene) {
      for (const { name, isRobot } of scene.injector.swarm.processes)
        if (!isRobot && name.startsWith('p'))
          act(scene, { do: 'remove-sensor', member: name, forMs: null });
    },
    isApart: true,
  },
  'restored-backup': {
    words: 'a member starts from a copy of its disk that is at least one start old',
    strike: restoreBackup,
    isApart: true,
  },
} satisfies FaultTable<Injected>;

/** Share of the outages that outlast the docked lease. */
const LONG_OUTAGES = 0.2;

/** One at a time: a router that is down cannot restart. */
function restartRouter(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const { schedule, options } = injector.swarm;
  if (schedule.nowMs < injector.routerUpAtMs) return;
  const leaseMs = dockedLeaseOf(options.timing);
  const share = chance.happens(LONG_OUTAGES) ? chance.between(1, 2) : chance.between(1 / 3, 1 / 2);
  injector.routerUpAtMs = schedule.nowMs + (share + 1 / 2) * leaseMs;
  act(scene, { do: 'router-restart', forMs: share * leaseMs });
}

/** Robots that are charging stay on. */
function switchMostOff(scene: Scene<Injected>): void {
  const { chance, injector } = scene;
  const { robots } = injector.swarm.members;
  const left = 1 + chance.below(Math.max(1, majority(robots.length) - 1));
  const running = robots.filter(({ alive }) => alive);
  const away = running.filter(({ body }) => body?.report().place === 'away');
  for (const { name } of shuffled(scene, away).slice(0, Math.max(0, running.length - left)))
    if (chance.happens(0.5)) act(scene, { do: 'switch-off', member: name, forMs: null });
    else act(scene, { do: 'travel', robot: name, forMs: null });
}

/** The member restarts in between, because a backup of the current boot is undetectable. */
function restoreBackup(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const { schedule, crypto, processes } = injector.swarm;
  const host = some(scene);
  const { name, disk } = host;
  if (!host.alive || disk.stored(crypto) === null) return;
  act(scene, { do: 'back-up', member: name });
  const { backup } = disk;
  const { boot } = disk.stored(crypto)!;
  let afterMs = 0;
  for (let starts = 1 + chance.below(3); starts > 0; starts -= 1) {
    later(scene, afterMs, { do: 'crash', member: name, forMs: scene.beatMs, torn: false });
    afterMs += beats(scene, 5, 15);
  }
  const forMs = beats(scene, 0.03, 10);
  const { heals } = injector;
  schedule.after(afterMs, () => {
    const isKnown = processes.some(
      (other) => (other.disk.stored(crypto)?.peers[host.index]?.hello?.boot ?? 0) > boot,
    );
    if (heals === injector.heals && disk.backup === backup && isKnown && mayLoseDisk(scene, host))
      act(scene, { do: 'restore', member: name, forMs });
  });
}
