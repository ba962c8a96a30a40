/** Operator actions: releasing, holding and draining pads, choosing a leader, shutting down. */

import { inject, randomBeats, randomPad } from './context.ts';
import { everybody, lasting, optional, pad, robot } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

export const OPERATOR_EVENTS = {
  'release-pad': event({
    target: pad('An operator releases this pad, which sends its robot away.'),
    fields: {
      moved: optional(
        {
          ...robot('The operator states that they have moved this robot away, true or not.'),
          property: 'moved' as const,
        },
        undefined,
      ),
    },
    describe: (it) =>
      `an operator releases ${it.pad}${it.moved ? `, and states that ${it.moved} was moved` : ''}`,
    apply: (it, { operator }) => operator.order(it.pad, 'release', undefined, it.moved),
  }),
  'hold-pad': event({
    target: pad('An operator puts this pad on hold, so that it admits no robots.'),
    fields: { for: lasting },
    describe: (it) => `${it.pad} is on hold`,
    apply(it, effects) {
      effects.operator.order(it.pad, 'hold');
      effects.endAfter(() => effects.operator.resume(it.pad), it.forMs);
    },
  }),
  'drain-pad': event({
    target: pad(
      'An operator drains this pad: it serves the waiting robots and then admits no more.',
    ),
    fields: { for: lasting },
    describe: (it) => `${it.pad} is draining`,
    apply(it, effects) {
      effects.operator.order(it.pad, 'drain');
      effects.endAfter(() => effects.operator.resume(it.pad), it.forMs);
    },
  }),
  lead: event({
    target: robot('An operator makes this robot the leader, regardless of its rank.'),
    fields: {},
    describe: (it) => `an operator tells ${it.robot} to become the leader`,
    apply: (it, { operator }) => operator.lead(it.robot),
  }),
  'shut-down': event({
    target: everybody('The whole swarm is shut down gracefully and then restarted.'),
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
    description: 'an operator releases a pad, which sends its robot away',
    trigger: (context) => inject(context, { do: 'release-pad', pad: randomPad(context) }),
    share: 0.1,
  },
  upkeep: {
    description:
      'an operator takes pads out of service, changes the leader, and temporarily shuts the swarm down',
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
