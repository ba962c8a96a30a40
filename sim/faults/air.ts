/** Network faults: lost, late, corrupted and replayed frames, and broken links. */

import { formatDuration } from '../../src/common/format.ts';
import { CALM, type Impairments } from '../air/impairments.ts';
import type { FaultContext } from './context.ts';
import {
  count,
  everybody,
  lasting,
  late,
  link,
  MAX_REPLAYS,
  member,
  members,
  optional,
  otherMember,
  receiver,
  recorded,
  weather,
} from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { nameOf } from './recorder.ts';

export const AIR_EVENTS = {
  deafen: event({
    target: member('This member stops receiving frames.'),
    fields: {
      to: optional(otherMember('Blocks only the frames from this sender.'), null),
      for: lasting,
    },
    describe: (it) => `${it.member} receives no frames${it.to ? ` from ${it.to}` : ''}`,
    validate(it, scriptState) {
      if (!it.to) return scriptState.begin(it, 'unable to receive');
      return it.to === it.member ? `${it.member} cannot be cut off from itself` : null;
    },
    fix: (it) => (it.to ? 'use two different members' : null),
    apply: (it, effects) =>
      effects.applyToMember(it, ({ station }) => {
        const source = it.to ? effects.host(it.to)?.station : null;
        return effects.cuts.cut(
          (from, to) => to === station && (source === null || from === source),
        );
      }),
  }),
  mute: event({
    target: member('No frames from this member arrive.'),
    fields: { for: lasting },
    describe: (it) => `no frames from ${it.member} arrive`,
    validate: (it, scriptState) => scriptState.begin(it, 'unable to send'),
    apply: (it, effects) =>
      effects.applyToMember(it, ({ station }) => effects.cuts.cut((from) => from === station)),
  }),
  'slow-air': event({
    target: everybody('All frames are delayed.'),
    fields: { by: late('The additional delay.'), for: lasting },
    describe: (it) => `all frames are delayed by ${formatDuration(it.byMs)}`,
    apply(it, effects) {
      const { airs } = effects.swarm.network;
      for (const air of airs) air.slowMs += it.byMs;
      effects.endAfter(() => {
        for (const air of airs) air.slowMs -= it.byMs;
      }, it.forMs);
    },
  }),
  partition: event({
    target: members(
      'These members are cut off from all others, in both directions.',
      'A member ID.',
    ),
    fields: { for: lasting },
    describe: (it) =>
      `${it.side.join(', ')} ${it.side.length === 1 ? 'is' : 'are'} cut off from the other members`,
    validate: (it, scriptState) => scriptState.separate(it.side),
    fix: () => 'leave at least one member on each side',
    apply(it, effects) {
      const side = new Set(it.side.map((name) => effects.host(name)?.station));
      effects.endAfter(
        effects.cuts.cut((from, to) => side.has(from) !== side.has(to)),
        it.forMs,
      );
    },
  }),
  weather: event({
    target: weather,
    fields: { for: lasting },
    describe: (it) => describeImpairments(it.weather),
    apply: (it, effects) => effects.setImpairments(it.weather, it.forMs),
    repeats: (it) => it.weather.duplication > 0,
  }),
  replay: event({
    target: recorded('Replays one recorded frame, or the most recent frames of a member.'),
    fields: {
      to: receiver('The member that receives the replayed frames, or all.'),
      count: count(
        'count',
        'The number of times to replay the frame, or the number of recent frames to replay. Default: 1.',
        MAX_REPLAYS,
      ),
    },
    describe(it) {
      const { recorded: name } = it;
      return `an attacker replays ${name.includes('/') ? `frame ${name}` : `the last ${it.count === 1 ? 'frame' : `${it.count} frames`} from ${name}`}`;
    },
    apply: (it, effects) => effects.recorder?.replay(it),
    repeats: () => true,
    needsRecorder: true,
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof AIR_EVENTS & typeof LINK_EVENTS>;

export const AIR_FAULTS = {
  partition: {
    description: 'the network splits into two groups that cannot reach each other',
    trigger: (context) =>
      context.inject({
        do: 'partition',
        side: side(context),
        forMs: context.randomBeats(0.6, 27),
      }),
  },
  'one-way': {
    description: 'a member can send but not receive, or receive but not send',
    trigger(context) {
      const isDeaf = context.random.happens(0.5);
      const { name } = context.randomHost();
      const forMs = context.randomBeats(0.6, 20);
      if (isDeaf) context.inject({ do: 'deafen', member: name, to: null, forMs });
      else context.inject({ do: 'mute', member: name, forMs });
    },
  },
  flapping: {
    description: 'a network partition appears and disappears in quick succession',
    trigger(context) {
      const parted = side(context);
      const times = 2 + context.random.below(6);
      let fromNow = 0;
      for (let time = 0; time < times; time += 1) {
        const forMs = context.randomBeats(0.1, 3);
        context.injectLater(fromNow, { do: 'partition', side: parted, forMs });
        fromNow += forMs + context.randomBeats(0.1, 3);
      }
    },
  },
  loss: {
    description: 'individual frames are lost',
    trigger: (context) => change(context, { loss: context.random.between(0, 0.35) }),
  },
  burst: {
    description: 'frames are lost in bursts, as when a vehicle blocks the signal',
    trigger: (context) =>
      change(context, {
        burst: {
          begin: context.random.between(0.005, 0.05),
          end: context.random.between(0.05, 0.3),
          loss: context.random.between(0.7, 1),
        },
      }),
  },
  corruption: {
    description: 'frames have flipped bits, are truncated, or merge with the next frame',
    trigger: (context) =>
      change(context, {
        flips: context.random.between(0, 0.1),
        cuts: context.random.between(0, 0.05),
        merges: context.random.between(0, 0.05),
      }),
  },
  duplication: {
    description: 'frames arrive twice',
    trigger: (context) => change(context, { duplication: context.random.between(0, 0.3) }),
    repeats: true,
  },
  delay: {
    description: 'frames arrive late and out of order',
    trigger: (context) =>
      change(context, {
        late: context.random.between(0, 0.15),
        lateMs: context.randomBeats(0.2, 10),
      }),
  },
  replay: {
    description: 'an attacker records frames and replays them',
    trigger: replay,
    repeats: true,
    needsRecorder: true,
  },
} satisfies FaultTable<Injected>;

function side({ swarm, random }: FaultContext): string[] {
  return swarm.processes.filter(() => random.happens(0.5)).map((host) => host.name);
}

/** Adds one impairment to the current ones, or sometimes replaces them. */
function change(context: FaultContext<Injected>, to: Partial<Impairments>): void {
  const clears = context.random.happens(0.3);
  const base = clears ? CALM : context.swarm.network.impairments;
  context.inject({ do: 'weather', weather: { ...base, ...to }, forMs: null });
}

/** Replays up to 30 random recorded frames. */
function replay(context: FaultContext<Injected>): void {
  const { effects, random } = context;
  const frames = effects.recorder?.frames ?? [];
  if (frames.length === 0) return;
  const few = 1 + random.below(30);
  for (let time = 0; time < few; time += 1) {
    const name = nameOf(random.pick(frames));
    context.injectLater(context.randomBeats(0, 3), {
      do: 'replay',
      recorded: name,
      to: 'all',
      count: 1,
    });
  }
}

function describeImpairments(impairments: Readonly<Impairments>): string {
  const parts = Object.entries(impairments)
    .filter(([, value]) => typeof value === 'number' && value > 0)
    .map(([name, value]) => `${name} ${(value as number).toPrecision(2)}`);
  return parts.length === 0 ? 'no frame errors' : `frame errors: ${parts.join(', ')}`;
}

/** Faults of one link among several: a broker that dies or hangs, or one member's connection. */
export const LINK_EVENTS = {
  'link-down': event({
    target: link('This link stops carrying frames. Link 1 is the radio.'),
    fields: { of: optional(member('Limits the outage to this member.'), null), for: lasting },
    describe: (it) => `link ${it.link} is down${it.member === null ? '' : ` for ${it.member}`}`,
    apply(it, effects) {
      const station = it.member === null ? null : effects.host(it.member)?.station;
      if (station === undefined) return;
      effects.endAfter(effects.swarm.network.beginOutage(it.link - 1, station), it.forMs);
    },
  }),
  'link-freeze': event({
    target: link('This link buffers its frames and delivers them when the fault ends.'),
    fields: { for: lasting },
    describe: (it) => `link ${it.link} is frozen`,
    apply: (it, effects) => effects.endAfter(effects.swarm.network.freeze(it.link - 1), it.forMs),
    repeats: () => true,
  }),
};

export const LINK_FAULTS = {
  links: {
    description:
      'one link fails or freezes, for all members or for one, while the other links keep working',
    trigger: failLink,
    isOptIn: true,
    share: 0.2,
    repeats: true,
  },
} satisfies FaultTable<Injected>;

function failLink(context: FaultContext<Injected>): void {
  const { random, swarm } = context;
  const link = 1 + random.below(swarm.network.airs.length);
  const forMs = context.randomBeats(0.6, 40);
  const kind = random.pick(['frozen', 'all', 'one', 'one'] as const);
  if (kind === 'frozen') context.inject({ do: 'link-freeze', link, forMs });
  else {
    const member = kind === 'all' ? null : context.randomHost().name;
    context.inject({ do: 'link-down', link, member, forMs });
  }
}
