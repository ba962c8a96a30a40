/** Machine faults: clock errors, exhausted duty cycles, slow processes and slow disks. */

import { spokenTime } from '../scenario/duration.ts';
import { lasting, late, MAX_DRIFT, member, rate, shift } from '../scenario/words.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';
import { act, beats, later, type Scene, shuffled, some } from './scene.ts';

const by = late('How late');

export const MACHINE_EVENTS = {
  slow: event({
    whom: member('It acts late'),
    with: { by, for: lasting },
    says: (it) => `${it.member} does all ${spokenTime(it.byMs)} late`,
    follow: (it, course) => course.beginAwake(it, 'slow'),
    does: (it, injector) =>
      injector.last(it, (host) => {
        host.slowMs = it.byMs;
        return () => {
          host.slowMs = 0;
        };
      }),
  }),
  'slow-disk': event({
    whom: member('Whatever it writes down takes long'),
    with: { by, for: lasting },
    says: (it) => `the disk of ${it.member} takes ${spokenTime(it.byMs)}`,
    follow: (it, course) => course.begin(it, 'slow to write'),
    does: (it, injector) =>
      injector.last(it, ({ disk }) => {
        disk.slowMs = it.byMs;
        return () => {
          disk.slowMs = null;
        };
      }),
  }),
  drift: event({
    whom: member('Its clock goes wrong from now on'),
    with: { rate: rate('By this fraction; below 0 it is slow', MAX_DRIFT) },
    says: (it) => `the clock of ${it.member} runs at ${(1 + it.rate).toFixed(4)}`,
    does: (it, injector) =>
      injector.host(it.member)?.changeClock((clock) => clock.setRate(1 + it.rate)),
    breaksClocks: (it, _, bound) => Math.abs(it.rate) > bound,
  }),
  step: event({
    whom: member('Its clock jumps'),
    with: { by: shift('Ahead, or back with a -') },
    says: (it) => `the clock of ${it.member} jumps by ${spokenTime(it.byMs)}`,
    does: (it, injector) => injector.host(it.member)?.changeClock((clock) => clock.step(it.byMs)),
    breaksClocks: (it, { guard }) => guard === 'robots' || it.byMs < 0,
  }),
  exhaust: event({
    whom: member('Its radio has used up its air time'),
    with: {},
    says: (it) => `${it.member} has used up its air time`,
    does(it, injector) {
      const host = injector.host(it.member);
      if (host) injector.swarm.air.exhaustDutyCycle(host.station);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof MACHINE_EVENTS & typeof PROCESS_EVENTS>;

export const MACHINE_FAULTS = {
  drift: {
    words: 'a clock begins to go faster or slower, within the bound',
    strike(scene) {
      const bound = scene.injector.swarm.options.drift;
      const { name } = some(scene);
      act(scene, { do: 'drift', member: name, rate: scene.chance.between(-bound, bound) });
    },
  },
  'clock-step': {
    words: 'the clock of a robot jumps ahead',
    // Only if that clock grants no leases and a sensor detects the body. Any other step would
    // violate the drift bound.
    strike(scene) {
      const { injector, chance } = scene;
      if (injector.swarm.options.guard !== 'controller' || injector.swarm.sensorless.size > 0)
        return;
      const { name } = chance.pick(injector.swarm.robots);
      act(scene, { do: 'step', member: name, byMs: beats(scene, 0.1, 30) });
    },
  },
  'duty-cycle': {
    words: 'a radio has used up the air time that the law allows it',
    strike: (scene) => act(scene, { do: 'exhaust', member: some(scene).name }),
  },
  'restart-storm': {
    words: 'several members start again and again, at the same time',
    strike: restartStorm,
  },
  'slow-member': {
    words: 'a member acts on everything later than the others',
    strike: (scene) =>
      act(scene, {
        do: 'slow',
        member: some(scene).name,
        byMs: beats(scene, 0.02, 0.8),
        forMs: beats(scene, 1, 30),
      }),
  },
} satisfies FaultTable<Injected>;

function restartStorm(scene: Scene<Injected>): void {
  const { injector, chance } = scene;
  const { processes } = injector.swarm;
  const struck = shuffled(scene, processes).slice(0, 1 + chance.below(processes.length));
  for (const host of struck) {
    let fromNow = 0;
    for (let time = 1 + chance.below(5); time > 0; time -= 1) {
      const forMs = beats(scene, 0.01, 1);
      later(scene, fromNow, { do: 'crash', member: host.name, forMs, torn: false });
      fromNow += forMs + beats(scene, 0.01, 4);
    }
  }
}
