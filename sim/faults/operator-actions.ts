/** Operator actions: releasing, holding and draining pads, choosing a leader, updating, shutting down. */

import { everybody, lasting, optional, pad, robot } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

function closure(verb: 'hold' | 'drain', help: string, state: string) {
  return event({
    target: pad(help),
    fields: { for: lasting },
    describe: (it) => `${it.pad} is ${state}`,
    apply(it, effects) {
      effects.operator.order(it.pad, verb);
      effects.endAfter(() => effects.operator.resume(it.pad), it.forMs);
    },
  });
}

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
  'hold-pad': closure(
    'hold',
    'An operator puts this pad on hold, so that it admits no robots.',
    'on hold',
  ),
  'drain-pad': closure(
    'drain',
    'An operator drains this pad: it serves the waiting robots and then admits no more.',
    'draining',
  ),
  lead: event({
    target: robot('An operator makes this robot the leader, regardless of its rank.'),
    describe: (it) => `an operator tells ${it.robot} to become the leader`,
    apply: (it, effects) => effects.host(it.robot)?.command('lead'),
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
    trigger: (context) => context.inject({ do: 'release-pad', pad: context.randomPad() }),
    share: 0.1,
  },
  upkeep: {
    description:
      'an operator takes pads out of service, changes the leader, and temporarily shuts the swarm down',
    trigger(context) {
      const pad = context.randomPad();
      const what = context.random.below(8);
      if (what < 3) context.inject({ do: 'hold-pad', pad, forMs: context.randomBeats(1, 60) });
      else if (what < 5)
        context.inject({ do: 'drain-pad', pad, forMs: context.randomBeats(10, 90) });
      else if (what < 7)
        context.inject({
          do: 'lead',
          robot: context.randomRobot(),
        });
      else context.inject({ do: 'shut-down', forMs: context.randomBeats(5, 60) });
    },
    isOptIn: true,
  },
} satisfies FaultTable<Injected>;

/** Planned restarts, through which a docked robot keeps its charge. */
export const UPDATE_EVENTS = {
  update: event({
    target: robot('This robot stops for an update, and stays docked if it is charging.'),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is being updated`,
    apply: ({ robot: member, forMs }, effects) =>
      effects.applyToMember({ member, forMs }, (host) => effects.operator.update(host)),
  }),
  'new-program': event({
    target: robot('This robot gets a new program, unless it is docking or undocking.'),
    describe: (it) => `${it.robot} gets a new program`,
    apply: (it, effects) => effects.host(it.robot)?.replaceProgram(),
  }),
};

export const UPDATE_FAULTS = {
  updates: {
    description: 'a robot restarts for an update, usually during a charge',
    trigger(context) {
      const { robots } = context.swarm;
      const docked = robots.filter(({ body }) => body?.onPad != null);
      const { name } = context.random.pick(docked.length > 0 ? docked : robots);
      context.inject({ do: 'update', robot: name, forMs: context.randomBeats(0.5, 20) });
    },
    isOptIn: true,
  },
} satisfies FaultTable<EventOf<typeof UPDATE_EVENTS>>;
