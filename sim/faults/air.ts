/** Network faults: lost, late, corrupted and replayed frames, and broken links. */

import { CALM, type Weather } from '../air/weather.ts';
import { spokenTime } from '../scenario/duration.ts';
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
} from '../scenario/words.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { nameOf } from './recorder.ts';
import { act, beats, later, type Scene, some } from './scene.ts';

export const AIR_EVENTS = {
  deafen: event({
    whom: member('It hears nobody'),
    with: { to: optional(otherMember('Whom alone it does not hear'), null), for: lasting },
    says: (it) => `${it.member} ${it.to ? `does not hear ${it.to}` : 'hears nobody'}`,
    follow(it, course) {
      if (!it.to) return course.begin(it, 'deaf');
      return it.to === it.member ? 'nobody needs air to hear itself' : null;
    },
    does: (it, injector) =>
      injector.last(it, ({ station }) => {
        const source = it.to ? injector.host(it.to)?.station : null;
        return injector.cuts.cut(
          (from, to) => to === station && (source === null || from === source),
        );
      }),
  }),
  mute: event({
    whom: member('Nobody hears it'),
    with: { for: lasting },
    says: (it) => `nobody hears ${it.member}`,
    follow: (it, course) => course.begin(it, 'mute'),
    does: (it, injector) =>
      injector.last(it, ({ station }) => injector.cuts.cut((from) => from === station)),
  }),
  'slow-air': event({
    whom: everybody('Frames take longer'),
    with: { by: late('How late'), for: lasting },
    says: (it) => `frames take ${spokenTime(it.byMs)} longer`,
    does(it, injector) {
      const { air } = injector.swarm;
      air.slowMs += it.byMs;
      injector.end(() => {
        air.slowMs -= it.byMs;
      }, it.forMs);
    },
  }),
  partition: event({
    whom: members('These do not hear the others, nor the others them', 'One of them'),
    with: { for: lasting },
    says: (it) => `${it.side.join(', ')} and the others do not hear each other`,
    follow: (it, course) => course.separate(it.side),
    mend: 'a cut needs somebody on both sides',
    does(it, injector) {
      const side = new Set(it.side.map((name) => injector.host(name)?.station));
      injector.end(
        injector.cuts.cut((from, to) => side.has(from) !== side.has(to)),
        it.forMs,
      );
    },
  }),
  weather: event({
    whom: weather,
    with: { for: lasting },
    says: (it) => weatherWords(it.weather),
    does: (it, injector) => injector.setWeather(it.weather, it.forMs),
    repeats: (it) => it.weather.duplication > 0,
  }),
  replay: event({
    whom: recorded('A recorded frame, or the latest ones of a member, are sent again'),
    with: {
      to: receiver('Who hears it, or all'),
      count: count('count', 'How often, or how many of the latest; 1 without it', MAX_REPLAYS),
    },
    says(it) {
      const { recorded: name } = it;
      return `somebody sends ${name.includes('/') ? name : `the last ${it.count} frames of ${name}`} again`;
    },
    does: (it, injector) => injector.recorder?.replay(it),
    repeats: () => true,
    needsRecorder: true,
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof AIR_EVENTS>;

export const AIR_FAULTS = {
  partition: {
    words: 'members on two sides do not hear each other',
    strike: (scene) =>
      act(scene, { do: 'partition', side: side(scene), forMs: beats(scene, 0.6, 27) }),
  },
  'one-way': {
    words: 'a member is heard and hears nothing, or hears and is not heard',
    strike(scene) {
      const isDeaf = scene.chance.happens(0.5);
      const { name } = some(scene);
      const forMs = beats(scene, 0.6, 20);
      if (isDeaf) act(scene, { do: 'deafen', member: name, to: null, forMs });
      else act(scene, { do: 'mute', member: name, forMs });
    },
  },
  flapping: {
    words: 'a cut comes and goes, quickly',
    strike(scene) {
      const parted = side(scene);
      const times = 2 + scene.chance.below(6);
      let fromNow = 0;
      for (let time = 0; time < times; time += 1) {
        const forMs = beats(scene, 0.1, 3);
        later(scene, fromNow, { do: 'partition', side: parted, forMs });
        fromNow += forMs + beats(scene, 0.1, 3);
      }
    },
  },
  loss: {
    words: 'single frames are lost',
    strike: (scene) => change(scene, { loss: scene.chance.between(0, 0.35) }),
  },
  burst: {
    words: 'frames are lost in bursts, as behind a passing truck',
    strike: (scene) =>
      change(scene, {
        burst: {
          begin: scene.chance.between(0.005, 0.05),
          end: scene.chance.between(0.05, 0.3),
          loss: scene.chance.between(0.7, 1),
        },
      }),
  },
  corruption: {
    words: 'bits flip, frames are cut short, or run into the next one',
    strike: (scene) =>
      change(scene, {
        flips: scene.chance.between(0, 0.1),
        cuts: scene.chance.between(0, 0.05),
        merges: scene.chance.between(0, 0.05),
      }),
  },
  duplication: {
    words: 'a repeater sends a frame again',
    strike: (scene) => change(scene, { duplication: scene.chance.between(0, 0.3) }),
    repeats: true,
  },
  delay: {
    words: 'frames come late, and in another order',
    strike: (scene) =>
      change(scene, { late: scene.chance.between(0, 0.15), lateMs: beats(scene, 0.2, 10) }),
  },
  replay: {
    words: 'somebody recorded frames, and sends them again',
    strike: replay,
    repeats: true,
    needsRecorder: true,
  },
} satisfies FaultTable<Injected>;

function side({ injector, chance }: Scene): string[] {
  return injector.swarm.processes.filter(() => chance.happens(0.5)).map((host) => host.name);
}

/** Adds one kind of bad weather to the current weather, or sometimes replaces that. */
function change(scene: Scene<Injected>, to: Partial<Weather>): void {
  const clears = scene.chance.happens(0.3);
  const base = clears ? CALM : scene.injector.swarm.air.weather;
  act(scene, { do: 'weather', weather: { ...base, ...to }, forMs: null });
}

/** Replays up to 30 random recorded frames. */
function replay(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const frames = injector.recorder?.frames ?? [];
  if (frames.length === 0) return;
  const few = 1 + chance.below(30);
  for (let time = 0; time < few; time += 1) {
    const name = nameOf(chance.pick(frames));
    later(scene, beats(scene, 0, 3), { do: 'replay', recorded: name, to: 'all', count: 1 });
  }
}

function weatherWords(weather: Readonly<Weather>): string {
  const parts = Object.entries(weather)
    .filter(([, value]) => typeof value === 'number' && value > 0)
    .map(([name, value]) => `${name} ${(value as number).toPrecision(2)}`);
  return parts.length === 0 ? 'the air is calm' : `bad air: ${parts.join(', ')}`;
}
