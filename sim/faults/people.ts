/** Operator actions: releasing, holding and draining pads, choosing a leader, shutting down. */

import { everybody, lasting, pad, robot } from '../scenario/words.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { act, beats, type Scene } from './scene.ts';

export const PEOPLE_EVENTS = {
  'release-pad': event({
    whom: pad('A person takes it from whoever is on it'),
    with: {},
    says: (it) => `a person takes ${it.pad} from whoever is on it`,
    does: (it, { person }) => person.order(it.pad, 'release'),
  }),
  'hold-pad': event({
    whom: pad('A person takes it out of service: nobody is admitted'),
    with: { for: lasting },
    says: (it) => `${it.pad} is on hold`,
    does(it, injector) {
      injector.person.order(it.pad, 'hold');
      injector.end(() => injector.person.resume(it.pad), it.forMs);
    },
  }),
  'drain-pad': event({
    whom: pad('A person takes it out of service, once all who wait are served'),
    with: { for: lasting },
    says: (it) => `${it.pad} takes nobody new`,
    does(it, injector) {
      injector.person.order(it.pad, 'drain');
      injector.end(() => injector.person.resume(it.pad), it.forMs);
    },
  }),
  lead: event({
    whom: robot('A person wants it to lead, whatever its rank'),
    with: {},
    says: (it) => `a person wants ${it.robot} to lead`,
    does: (it, { person }) => person.lead(it.robot),
  }),
  'shut-down': event({
    whom: everybody('The whole swarm is stopped in order, and started again'),
    with: { for: lasting },
    says: () => 'the whole swarm is shut down',
    does(it, injector) {
      injector.person.shutDown();
      injector.end(() => injector.person.startAgain(), it.forMs);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof PEOPLE_EVENTS>;

export const PEOPLE_FAULTS = {
  'release-pad': {
    words: 'a person takes a pad from the robot that is on it',
    strike: (scene) => act(scene, { do: 'release-pad', pad: anyPad(scene) }),
    share: 0.1,
  },
  upkeep: {
    words: 'people take pads out of service, say who leads, and stop the whole swarm for a while',
    strike(scene) {
      const pad = anyPad(scene);
      const what = scene.chance.below(8);
      if (what < 3) act(scene, { do: 'hold-pad', pad, forMs: beats(scene, 1, 60) });
      else if (what < 5) act(scene, { do: 'drain-pad', pad, forMs: beats(scene, 10, 90) });
      else if (what < 7)
        act(scene, { do: 'lead', robot: scene.chance.pick(scene.injector.swarm.robots).name });
      else act(scene, { do: 'shut-down', forMs: beats(scene, 5, 60) });
    },
    isApart: true,
  },
} satisfies FaultTable<Injected>;

function anyPad({ chance, injector }: Scene): string {
  return `p${chance.below(injector.swarm.options.pads) + 1}`;
}
