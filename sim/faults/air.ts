/** Network faults: lost, late, corrupted and replayed frames, and broken links. */

import { CALM, type Weather } from '../air/weather.ts';
import { formatDuration } from '../scenario/duration.ts';
import {
  count,
  everybody,
  lasting,
  late,
  MAX_REPLAYS,
  member,
  members,
  optional,
  otherMember,
  receiver,
  recorded,
  weather,
} from '../scenario/fields.ts';
import { type FaultContext, inject, injectLater, randomBeats, randomHost } from './context.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { nameOf } from './recorder.ts';

export const AIR_EVENTS = {
  deafen: event({
    target: member('It hears nobody'),
    fields: { to: optional(otherMember('Whom alone it does not hear'), null), for: lasting },
    describe: (it) => `${it.member} ${it.to ? `does not hear ${it.to}` : 'hears nobody'}`,
    validate(it, scriptState) {
      if (!it.to) return scriptState.begin(it, 'deaf');
      return it.to === it.member ? 'nobody needs air to hear itself' : null;
    },
    apply: (it, effects) =>
      effects.applyToMember(it, ({ station }) => {
        const source = it.to ? effects.host(it.to)?.station : null;
        return effects.cuts.cut(
          (from, to) => to === station && (source === null || from === source),
        );
      }),
  }),
  mute: event({
    target: member('Nobody hears it'),
    fields: { for: lasting },
    describe: (it) => `nobody hears ${it.member}`,
    validate: (it, scriptState) => scriptState.begin(it, 'mute'),
    apply: (it, effects) =>
      effects.applyToMember(it, ({ station }) => effects.cuts.cut((from) => from === station)),
  }),
  'slow-air': event({
    target: everybody('Frames take longer'),
    fields: { by: late('How late'), for: lasting },
    describe: (it) => `frames take ${formatDuration(it.byMs)} longer`,
    apply(it, effects) {
      const { airs } = effects.swarm.network;
      for (const air of airs) air.slowMs += it.byMs;
      effects.endAfter(() => {
        for (const air of airs) air.slowMs -= it.byMs;
      }, it.forMs);
    },
  }),
  partition: event({
    target: members('These do not hear the others, nor the others them', 'One of them'),
    fields: { for: lasting },
    describe: (it) => `${it.side.join(', ')} and the others do not hear each other`,
    validate: (it, scriptState) => scriptState.separate(it.side),
    fix: 'a cut needs somebody on both sides',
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
    describe: (it) => describeWeather(it.weather),
    apply: (it, effects) => effects.setWeather(it.weather, it.forMs),
    repeats: (it) => it.weather.duplication > 0,
  }),
  replay: event({
    target: recorded('A recorded frame, or the latest ones of a member, are sent again'),
    fields: {
      to: receiver('Who hears it, or all'),
      count: count('count', 'How often, or how many of the latest; 1 without it', MAX_REPLAYS),
    },
    describe(it) {
      const { recorded: name } = it;
      return `somebody sends ${name.includes('/') ? name : `the last ${it.count} frames of ${name}`} again`;
    },
    apply: (it, effects) => effects.recorder?.replay(it),
    repeats: () => true,
    needsRecorder: true,
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof AIR_EVENTS>;

export const AIR_FAULTS = {
  partition: {
    description: 'members on two sides do not hear each other',
    trigger: (context) =>
      inject(context, {
        do: 'partition',
        side: side(context),
        forMs: randomBeats(context, 0.6, 27),
      }),
  },
  'one-way': {
    description: 'a member is heard and hears nothing, or hears and is not heard',
    trigger(context) {
      const isDeaf = context.random.happens(0.5);
      const { name } = randomHost(context);
      const forMs = randomBeats(context, 0.6, 20);
      if (isDeaf) inject(context, { do: 'deafen', member: name, to: null, forMs });
      else inject(context, { do: 'mute', member: name, forMs });
    },
  },
  flapping: {
    description: 'a cut comes and goes, quickly',
    trigger(context) {
      const parted = side(context);
      const times = 2 + context.random.below(6);
      let fromNow = 0;
      for (let time = 0; time < times; time += 1) {
        const forMs = randomBeats(context, 0.1, 3);
        injectLater(context, fromNow, { do: 'partition', side: parted, forMs });
        fromNow += forMs + randomBeats(context, 0.1, 3);
      }
    },
  },
  loss: {
    description: 'single frames are lost',
    trigger: (context) => change(context, { loss: context.random.between(0, 0.35) }),
  },
  burst: {
    description: 'frames are lost in bursts, as behind a passing truck',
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
    description: 'bits flip, frames are cut short, or run into the next one',
    trigger: (context) =>
      change(context, {
        flips: context.random.between(0, 0.1),
        cuts: context.random.between(0, 0.05),
        merges: context.random.between(0, 0.05),
      }),
  },
  duplication: {
    description: 'a repeater sends a frame again',
    trigger: (context) => change(context, { duplication: context.random.between(0, 0.3) }),
    repeats: true,
  },
  delay: {
    description: 'frames come late, and in another order',
    trigger: (context) =>
      change(context, {
        late: context.random.between(0, 0.15),
        lateMs: randomBeats(context, 0.2, 10),
      }),
  },
  replay: {
    description: 'somebody recorded frames, and sends them again',
    trigger: replay,
    repeats: true,
    needsRecorder: true,
  },
} satisfies FaultTable<Injected>;

function side({ effects, random }: FaultContext): string[] {
  return effects.swarm.processes.filter(() => random.happens(0.5)).map((host) => host.name);
}

/** Adds one kind of bad weather to the current weather, or sometimes replaces that. */
function change(context: FaultContext<Injected>, to: Partial<Weather>): void {
  const clears = context.random.happens(0.3);
  const base = clears ? CALM : context.effects.swarm.network.weather;
  inject(context, { do: 'weather', weather: { ...base, ...to }, forMs: null });
}

/** Replays up to 30 random recorded frames. */
function replay(context: FaultContext<Injected>): void {
  const { effects, random } = context;
  const frames = effects.recorder?.frames ?? [];
  if (frames.length === 0) return;
  const few = 1 + random.below(30);
  for (let time = 0; time < few; time += 1) {
    const name = nameOf(random.pick(frames));
    injectLater(context, randomBeats(context, 0, 3), {
      do: 'replay',
      recorded: name,
      to: 'all',
      count: 1,
    });
  }
}

function describeWeather(weather: Readonly<Weather>): string {
  const parts = Object.entries(weather)
    .filter(([, value]) => typeof value === 'number' && value > 0)
    .map(([name, value]) => `${name} ${(value as number).toPrecision(2)}`);
  return parts.length === 0 ? 'the air is calm' : `bad air: ${parts.join(', ')}`;
}
