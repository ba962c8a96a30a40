/** Operator actions: releasing, holding and draining pads, choosing a leader, shutting down. */

import { everybody, lasting, pad, robot } from '../scenario/fields.ts';
import { inject, randomBeats, randomPad } from './context.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

export const OPERATOR_EVENTS = {
  'release-pad': event({
    target: pad('A person takes it from whoever is on it'),
    fields: {},
    describe: (it) => `a person takes ${it.pad} from whoever is on it`,
    apply: (it, { operator }) => operator.order(it.pad, 'release'),
  }),
  'hold-pad': event({
    target: pad('A person takes it out of service: nobody is admitted'),
    fields: { for: lasting },
    describe: (it) => `${it.pad} is on hold`,
    apply(it, effects) {
      effects.operator.order(it.pad, 'hold');
      effects.endAfter(() => effects.operator.resume(it.pad), it.forMs);
    },
  }),
  'drain-pad': event({
    target: pad('A person takes it out of service, once all who wait are served'),
    fields: { for: lasting },
    describe: (it) => `${it.pad} takes nobody new`,
    apply(it, effects) {
      effects.operator.order(it.pad, 'drain');
      effects.endAfter(() => effects.operator.resume(it.pad), it.forMs);
    },
  }),
  lead: event({
    target: robot('A person wants it to lead, whatever its rank'),
    fields: {},
    describe: (it) => `a person wants ${it.robot} to lead`,
    apply: (it, { operator }) => operator.lead(it.robot),
  }),
  'shut-down': event({
    target: everybody('The whole swarm is stopped in order, and started again'),
    fields: { for: lasting },
    describe: () => 'the whole swarm is shut down',
    apply(it, effects) {
      effects.operator.shutDown();
      effects.endAfter(() => effects.operator.startAgain(), it.forMs);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof OPERATOR_EVENTS>;

export const OPERATOR_FAULTS = {
  'release-pad': {
    description: 'a person takes a pad from the robot that is on it',
    trigger: (context) => inject(context, { do: 'release-pad', pad: randomPad(context) }),
    share: 0.1,
  },
  upkeep: {
    description:
      'people take pads out of service, say who leads, and stop the whole swarm for a while',
    trigger(context) {
      const pad = randomPad(context);
      const what = context.random.below(8);
      if (what < 3) inject(context, { do: 'hold-pad', pad, forMs: randomBeats(context, 1, 60) });
      else if (what < 5)
        inject(context, { do: 'drain-pad', pad, forMs: randomBeats(context, 10, 90) });
      else if (what < 7)
        inject(context, {
          do: 'lead',
          robot: context.random.pick(context.effects.swarm.robots).name,
        });
      else inject(context, { do: 'shut-down', forMs: randomBeats(context, 5, 60) });
    },
    isOptIn: true,
  },
} satisfies FaultTable<Injected>;
