/** Site faults: router restarts, limited coverage, switched-off robots and restored backups. */

import { dockedLeaseOf, majority, RECONNECT_BEATS, type Timing } from '../../src/protocol/index.ts';
import { RandomStream } from '../world/random-stream.ts';
import {
  type FaultContext,
  inject,
  injectLater,
  randomBeats,
  randomHost,
  shuffled,
} from './context.ts';
import { controller, down, everybody, lasting, member, robotMember } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import { mayLoseDisk, type PROCESS_EVENTS } from './processes.ts';

/** After an outage members reconnect one by one, within this time. */
function reconnectMs(timing: Timing): number {
  return Math.min((RECONNECT_BEATS - 2) * timing.beatMs, dockedLeaseOf(timing) / 10);
}

export const SITE_EVENTS = {
  'router-restart': event({
    target: everybody('The whole network goes down. Afterward, the members reconnect one by one.'),
    fields: { for: lasting },
    describe: () => 'the network is down',
    apply({ forMs }, effects) {
      const { seed, options, processes } = effects.swarm;
      const random = new RandomStream(seed, 'reconnect');
      for (const { station } of processes) {
        const backMs =
          forMs === null ? null : forMs + random.between(0, reconnectMs(options.timing));
        effects.endAfter(
          effects.cuts.cut((from, to) => from === station || to === station),
          backMs,
        );
      }
    },
  }),
  'pad-coverage': event({
    target: everybody('Radio coverage is limited to robots that are on a pad or waiting near one.'),
    fields: { for: lasting },
    describe: () => 'radio coverage is limited to the area around the pads',
    apply: ({ forMs }, effects) => effects.endAfter(effects.coverage.limit(), forMs),
  }),
  'switch-off': event({
    target: robotMember('This robot is switched off, and later on again.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} is switched off`,
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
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
    target: controller('This pad has no contact sensor, like most off-the-shelf docks.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} has no contact sensor`,
    validate: (it, scriptState) => scriptState.begin(it, 'without a contact sensor'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        const { sensorless } = effects.swarm;
        sensorless.add(host.index);
        host.onPadBody();
        return () => {
          sensorless.delete(host.index);
          host.onPadBody();
        };
      }),
  }),
  'back-up': event({
    target: member('The disk of this member is backed up.'),
    fields: {},
    describe: (it) => `the disk of ${it.member} is backed up`,
    apply: (it, effects) => effects.host(it.member)?.disk.backUp(),
  }),
  restore: event({
    target: member('This member crashes, and its disk is restored from the last backup.'),
    fields: { for: down },
    describe: (it) => `${it.member} is restored from a backup and is down`,
    validate: (it, scriptState) => scriptState.goDown(it),
    apply: (it, effects) =>
      effects.takeDown(it, (host) => {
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
    description: 'the whole network goes down, usually for a third to half of the docked lease',
    trigger: restartRouter,
    isOptIn: true,
  },
  'pad-coverage': {
    description:
      'radio coverage is limited to robots that are on a pad or waiting near one, until the next heal',
    trigger: (context) => inject(context, { do: 'pad-coverage', forMs: null }),
    isOptIn: true,
    lasts: true,
  },
  'most-off': {
    description: 'so many robots are switched off that no majority is left, until the next heal',
    trigger: switchMajorityOff,
    isOptIn: true,
    lasts: true,
  },
  'no-contact-sensor': {
    description: 'pads cannot detect a robot on their contacts, so only leases keep robots apart',
    trigger(context) {
      for (const { name } of context.effects.swarm.padControllers)
        inject(context, { do: 'remove-sensor', member: name, forMs: null });
    },
    isOptIn: true,
  },
  'restored-backup': {
    description: 'a member restarts from a backup of its disk that was made during an earlier boot',
    trigger: restoreBackup,
    isOptIn: true,
  },
} satisfies FaultTable<Injected>;

/** Share of the outages that outlast the docked lease. */
const LONG_OUTAGES = 0.2;

/** One at a time: a router that is down cannot restart. */
function restartRouter(context: FaultContext<Injected>): void {
  const { effects, random } = context;
  const { schedule, options } = effects.swarm;
  if (schedule.nowMs < effects.routerUpAtMs) return;
  const leaseMs = dockedLeaseOf(options.timing);
  const share = random.happens(LONG_OUTAGES) ? random.between(1, 2) : random.between(1 / 3, 1 / 2);
  effects.routerUpAtMs = schedule.nowMs + (share + 1 / 2) * leaseMs;
  inject(context, { do: 'router-restart', forMs: share * leaseMs });
}

/** Robots that are charging stay on. */
function switchMajorityOff(context: FaultContext<Injected>): void {
  const { random, effects } = context;
  const { robots } = effects.swarm.members;
  const left = 1 + random.below(Math.max(1, majority(robots.length) - 1));
  const running = robots.filter(({ alive }) => alive);
  const away = running.filter(({ body }) => body?.report().place === 'away');
  for (const { name } of shuffled(context, away).slice(0, Math.max(0, running.length - left)))
    if (random.happens(0.5)) inject(context, { do: 'switch-off', member: name, forMs: null });
    else inject(context, { do: 'travel', robot: name, forMs: null });
}

/** The member restarts in between, because a backup of the current boot is undetectable. */
function restoreBackup(context: FaultContext<Injected>): void {
  const { effects, random } = context;
  const { crypto, processes } = effects.swarm;
  const host = randomHost(context);
  const { name, disk } = host;
  if (!host.alive || disk.stored(crypto) === null) return;
  inject(context, { do: 'back-up', member: name });
  const { backup } = disk;
  const { boot } = disk.stored(crypto)!;
  let afterMs = 0;
  for (let starts = 1 + random.below(3); starts > 0; starts -= 1) {
    injectLater(context, afterMs, {
      do: 'crash',
      member: name,
      forMs: context.beatMs,
      torn: false,
    });
    afterMs += randomBeats(context, 5, 15);
  }
  const forMs = randomBeats(context, 0.03, 10);
  effects.later(afterMs, () => {
    const isKnown = processes.some(
      (other) => (other.disk.stored(crypto)?.peers[host.index]?.hello?.boot ?? 0) > boot,
    );
    if (disk.backup === backup && isKnown && mayLoseDisk(context, host))
      inject(context, { do: 'restore', member: name, forMs });
  });
}
