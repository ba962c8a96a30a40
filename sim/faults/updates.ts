/** Planned restarts, through which a docked robot keeps its charge. */

import { inject, randomBeats } from './context.ts';
import { lasting, robot } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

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
    fields: {},
    describe: (it) => `${it.robot} gets a new program`,
    apply: (it, effects) => effects.host(it.robot)?.replaceProgram(),
  }),
};

export const UPDATE_FAULTS = {
  updates: {
    description: 'a robot restarts for an update, usually during a charge',
    trigger(context) {
      const { robots } = context.effects.swarm;
      const docked = robots.filter(({ body }) => body?.onPad != null);
      const { name } = context.random.pick(docked.length > 0 ? docked : robots);
      inject(context, { do: 'update', robot: name, forMs: randomBeats(context, 0.5, 20) });
    },
    isOptIn: true,
  },
} satisfies FaultTable<EventOf<typeof UPDATE_EVENTS>>;
