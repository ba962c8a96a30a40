/** Machine faults: clock errors, exhausted duty cycles, slow processes and failing disks. */

import { formatDuration } from '../../src/common/format.ts';
import { majority, robotsAccept } from '../../src/protocol/index.ts';
import type { Disk } from '../world/disk.ts';
import type { FaultContext } from './context.ts';
import { everybody, lasting, late, MAX_DRIFT, member, rate, robot, shift } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { crash, type PROCESS_EVENTS } from './processes.ts';

const by = late('The delay.');

export const MACHINE_EVENTS = {
  slow: event({
    target: member('This member handles every event with a delay.'),
    fields: { by, for: lasting },
    describe: (it) => `${it.member} responds with a delay of ${formatDuration(it.byMs)}`,
    validate: (it, scriptState) => scriptState.beginAwake(it, 'slow'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        host.slowMs = it.byMs;
        return () => {
          host.slowMs = 0;
        };
      }),
  }),
  drift: event({
    target: member('The clock of this member starts to drift.'),
    fields: {
      rate: rate('The drift as a fraction. A negative value makes the clock run slow.', MAX_DRIFT),
    },
    describe: (it) =>
      `the clock of ${it.member} runs at ${(1 + it.rate).toFixed(4)} times the correct rate`,
    apply: (it, effects) =>
      effects.host(it.member)?.changeClock((clock) => clock.setRate(1 + it.rate)),
    breaksClocks: (it, _, bound) => Math.abs(it.rate) > bound,
  }),
  step: event({
    target: member('The monotonic clock of this member jumps.'),
    fields: { by: shift('The size of the jump. A negative value sets the clock back.') },
    describe: (it) => `the clock of ${it.member} jumps by ${formatDuration(it.byMs)}`,
    apply: (it, effects) => effects.host(it.member)?.changeClock((clock) => clock.step(it.byMs)),
    breaksClocks: (it, swarm) => robotsAccept(swarm) || it.byMs < 0,
  }),
  exhaust: event({
    target: member('The radio of this member reaches its duty-cycle limit.'),
    describe: (it) => `the radio of ${it.member} reaches its duty-cycle limit`,
    apply(it, effects) {
      const host = effects.host(it.member);
      if (host) for (const air of effects.swarm.network.airs) air.exhaustDutyCycle(host.station);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof MACHINE_EVENTS & typeof DISK_EVENTS & typeof PROCESS_EVENTS>;

export const MACHINE_FAULTS = {
  drift: {
    description: 'a clock starts to run fast or slow, within the drift limit',
    trigger(context) {
      const bound = context.swarm.options.drift;
      const { name } = context.randomHost();
      context.inject({ do: 'drift', member: name, rate: context.random.between(-bound, bound) });
    },
  },
  'clock-step': {
    description: "a robot's clock jumps ahead",
    // Only if that clock grants no leases and a sensor detects the body. Any other step would
    // violate the drift bound.
    trigger(context) {
      const { swarm, random } = context;
      const { options, sensorless } = swarm;
      if (robotsAccept(options) || options.padSensors === false || sensorless.size > 0) return;
      const { name } = random.pick(swarm.robots);
      context.inject({ do: 'step', member: name, byMs: context.randomBeats(0.1, 30) });
    },
  },
  'duty-cycle': {
    description: 'a radio reaches its legal duty-cycle limit and cannot send',
    trigger: (context) => context.inject({ do: 'exhaust', member: context.randomHost().name }),
  },
  'restart-storm': {
    description: 'several members restart repeatedly at the same time',
    trigger: restartStorm,
  },
  'slow-member': {
    description: 'a member handles every event with a delay',
    trigger: (context) =>
      context.inject({
        do: 'slow',
        member: context.randomHost().name,
        byMs: context.randomBeats(0.02, 0.8),
        forMs: context.randomBeats(1, 30),
      }),
  },
} satisfies FaultTable<Injected>;

function restartStorm(context: FaultContext<Injected>): void {
  const { swarm, random } = context;
  const { processes } = swarm;
  const struck = context.shuffled(processes).slice(0, 1 + random.below(processes.length));
  for (const host of struck) {
    let fromNow = 0;
    for (let time = 1 + random.below(5); time > 0; time -= 1) {
      const forMs = context.randomBeats(0.01, 1);
      context.injectLater(fromNow, crash(host.name, forMs));
      fromNow += forMs + context.randomBeats(0.01, 4);
    }
  }
}

/**
 * Faults beyond the protocol's assumptions: no majority, or clocks outside the drift bound. The
 * guarantees that do not depend on the broken assumption must still hold.
 */
export const UNTOLERATED_FAULTS = {
  'majority-down': {
    description: 'a majority of the robots is down at the same time',
    trigger(context) {
      const { robots } = context.swarm.members;
      const forMs = context.randomBeats(3, 30);
      for (const host of context.shuffled(robots).slice(0, majority(robots.length)))
        context.inject(crash(host.name, forMs));
    },
    isOptIn: true,
  },
  'drift-beyond': {
    description: 'a clock drifts more than the timing allows',
    trigger(context) {
      const bound = context.swarm.options.drift;
      const max = Math.min(MAX_DRIFT, 20 * bound + 0.1);
      const rate = context.random.between(bound, max) * (context.random.happens(0.5) ? 1 : -1);
      context.inject({ do: 'drift', member: context.randomHost().name, rate });
    },
    isOptIn: true,
    breaksClocks: true,
  },
} satisfies FaultTable<Injected>;

const MINUTE_MS = 60_000;
/** In minutes: a correction, a wrong time zone, and a board that booted without the time. */
const JUMPS = [10, 12 * 60, 7 * 24 * 60] as const;

/** Wrong wall clocks. They shift a robot's schedule, and must never cost it a needed charge. */
export const CHARGING_RULE_EVENTS = {
  'step-wall-clock': event({
    target: robot('The wall clock of this robot jumps. A heal event does not correct it.'),
    fields: {
      by: shift('The size of the jump in time of day. A negative value sets the clock back.', '5h'),
    },
    describe: (it) => `the wall clock of ${it.robot} jumps by ${formatDuration(it.byMs)}`,
    apply(it, effects) {
      const host = effects.host(it.robot);
      if (host) effects.swarm.scheduleFeed.step(host, it.byMs);
    },
  }),
};

export const CHARGING_RULE_FAULTS = {
  'charging-rules': {
    description:
      'wall clocks jump, and --seeds also varies top-ups, policy, levels, pads, schedule and jobs',
    trigger(context) {
      const { random, swarm } = context;
      const minutes = Math.ceil(random.between(0, random.pick(JUMPS))) * random.pick([-1, 1]);
      const { name } = random.pick(swarm.robots);
      context.inject({ do: 'step-wall-clock', robot: name, byMs: minutes * MINUTE_MS });
    },
    isOptIn: true,
    share: 0.1,
  },
} satisfies FaultTable<EventOf<typeof CHARGING_RULE_EVENTS>>;

const saveTime = late('The duration of one save.');

function slowDown(disk: Disk, byMs: number): () => void {
  disk.slowMs = byMs;
  return () => {
    disk.slowMs = null;
  };
}

const failure = (state: string) =>
  event({
    target: member(`The disk of this member is ${state}, so every save fails.`),
    fields: { for: lasting },
    describe: (it) => `the disk of ${it.member} is ${state}`,
    apply: (it, effects) =>
      effects.applyToMember(it, ({ disk }) => disk.fail(`the disk is ${state}`)),
  });

/** Disk faults: slow, read-only and full disks. */
export const DISK_EVENTS = {
  'slow-disk': event({
    target: member('The disk writes of this member are slow.'),
    fields: { by: saveTime, for: lasting },
    describe: (it) => `each disk write of ${it.member} takes ${formatDuration(it.byMs)}`,
    validate: (it, scriptState) => scriptState.begin(it, 'writing slowly to its disk'),
    apply: (it, effects) => effects.applyToMember(it, ({ disk }) => slowDown(disk, it.byMs)),
  }),
  'slow-disks': event({
    target: everybody('The disk writes of all members are slow.'),
    fields: { by: saveTime, for: lasting },
    describe: (it) => `each disk write takes ${formatDuration(it.byMs)}`,
    apply(it, effects) {
      for (const { disk } of effects.swarm.processes)
        effects.endAfter(slowDown(disk, it.byMs), it.forMs);
    },
  }),
  'read-only-disk': failure('read-only'),
  'full-disk': failure('full'),
};

export const DISK_FAULTS = {
  disks: {
    description: 'all disks become slow, or one becomes read-only or full',
    trigger: harmDisks,
    isOptIn: true,
    share: 0.2,
  },
} satisfies FaultTable<Injected>;

function harmDisks(context: FaultContext<Injected>): void {
  const forMs = context.randomBeats(5, 200);
  const name = context.random.pick(['slow-disks', 'read-only-disk', 'full-disk'] as const);
  if (name === 'slow-disks') context.inject({ do: name, byMs: context.randomBeats(1, 35), forMs });
  else context.inject({ do: name, member: context.randomHost().name, forMs });
}
