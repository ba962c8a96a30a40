/** Site faults: router restarts, limited coverage, switched-off robots and restored backups. */

import { dockedLeaseOf, majority, RECONNECT_BEATS, type Timing } from '../../src/protocol/index.ts';
import type { Host } from '../world/host.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { FaultContext } from './context.ts';
import type { FaultEffects } from './effects.ts';
import { controller, down, everybody, lasting, member, robotMember } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import { crash, mayLoseDisk, type PROCESS_EVENTS } from './processes.ts';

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
        effects.endAfter(effects.cuts.isolate(station), backMs);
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
type Injected = EventOf<
  typeof SITE_EVENTS & typeof HUB_EVENTS & typeof MEMBERSHIP_EVENTS & typeof PROCESS_EVENTS
>;

export const SITE_FAULTS = {
  'router-restart': {
    description: 'the whole network goes down, usually for a third to half of the docked lease',
    trigger: restartRouter,
    isOptIn: true,
  },
  'pad-coverage': {
    description:
      'radio coverage is limited to robots that are on a pad or waiting near one, until the next heal',
    trigger: (context) => context.inject({ do: 'pad-coverage', forMs: null }),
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
      for (const { name } of context.swarm.padControllers)
        context.inject({ do: 'remove-sensor', member: name, forMs: null });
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
  const { effects, swarm, random } = context;
  const { schedule, options } = swarm;
  if (schedule.nowMs < effects.routerUpAtMs) return;
  const leaseMs = dockedLeaseOf(options.timing);
  const share = random.happens(LONG_OUTAGES) ? random.between(1, 2) : random.between(1 / 3, 1 / 2);
  effects.routerUpAtMs = schedule.nowMs + (share + 1 / 2) * leaseMs;
  context.inject({ do: 'router-restart', forMs: share * leaseMs });
}

/** Robots that are charging stay on. */
function switchMajorityOff(context: FaultContext<Injected>): void {
  const { random, swarm } = context;
  const { robots } = swarm.members;
  const left = 1 + random.below(Math.max(1, majority(robots.length) - 1));
  const running = robots.filter(({ alive }) => alive);
  const away = running.filter(({ body }) => body?.report().place === 'away');
  for (const { name } of context.shuffled(away).slice(0, Math.max(0, running.length - left)))
    if (random.happens(0.5)) context.inject({ do: 'switch-off', member: name, forMs: null });
    else context.inject({ do: 'travel', robot: name, forMs: null });
}

/** The member restarts in between, because a backup of the current boot is undetectable. */
function restoreBackup(context: FaultContext<Injected>): void {
  const { effects, swarm, random } = context;
  const { crypto, processes } = swarm;
  const host = context.randomHost();
  const { name, disk } = host;
  if (!host.alive || disk.stored(crypto) === null) return;
  context.inject({ do: 'back-up', member: name });
  const { backup } = disk;
  const { boot } = disk.stored(crypto)!;
  let afterMs = 0;
  for (let starts = 1 + random.below(3); starts > 0; starts -= 1) {
    context.injectLater(afterMs, crash(name, context.beatMs));
    afterMs += context.randomBeats(5, 15);
  }
  const forMs = context.randomBeats(0.03, 10);
  effects.later(afterMs, () => {
    const isKnown = processes.some(
      (other) => (other.disk.stored(crypto)?.peers[host.index]?.hello?.boot ?? 0) > boot,
    );
    if (disk.backup === backup && isKnown && mayLoseDisk(context, host))
      context.inject({ do: 'restore', member: name, forMs });
  });
}

/** The share of outages from which the hub never returns. */
const PERMANENT_SHARE = 0.05;

/** Faults of the guard `hub`: the loss of the hub's computer, and swarm files that disagree about it. */
export const HUB_EVENTS = {
  'old-guard': event({
    target: member('This member restarts with a swarm file that has the guard controller for hub.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} uses the guard controller`,
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        deploy(effects, host, true);
        return () => deploy(effects, host, false);
      }),
  }),
};

export const HUB_FAULTS = {
  'hub-outage': {
    description: 'the hub is off, with the controllers of all its pads',
    trigger(context) {
      const { random, swarm } = context;
      const longMs = random.between(0, 2) * dockedLeaseOf(swarm.options.timing);
      const forMs = random.happens(PERMANENT_SHARE) ? null : context.randomBeats(1, 10) + longMs;
      for (const { name } of swarm.padControllers.filter(({ alive }) => alive))
        context.inject(crash(name, forMs));
    },
    isOptIn: true,
    share: 0.1,
    isForHub: true,
  },
  'guard-changes': {
    description: 'some members return from the guard hub to controller, and later adopt it again',
    trigger: changeGuards,
    isOptIn: true,
    share: 0.05,
    isForHub: true,
  },
} satisfies FaultTable<Injected>;

function changeGuards(context: FaultContext<Injected>): void {
  const { random, swarm } = context;
  const { processes, options } = swarm;
  const hosts = context.shuffled(processes).slice(0, 1 + random.below(processes.length));
  for (const { name } of hosts.filter(({ hasOldGuard }) => !hasOldGuard)) {
    const forMs = context.randomBeats(5, 20) + random.between(0, 2) * dockedLeaseOf(options.timing);
    context.inject({ do: 'old-guard', member: name, forMs });
  }
}

/** A member that is down finds the file at its next start. */
function deploy({ operator }: FaultEffects, host: Host, hasOldGuard: boolean): void {
  host.hasOldGuard = hasOldGuard;
  if (host.alive) operator.update(host)();
}
