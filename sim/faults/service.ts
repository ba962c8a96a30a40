/** An operator takes a robot out of service, and other commands and restarts must not move it. */

import {
  type FaultContext,
  inject,
  injectLater,
  randomBeats,
  randomBodyMinutes,
} from './context.ts';
import { lasting, robot } from './fields.ts';
import { afterNextMove } from './imperfect.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PEOPLE_EVENTS } from './people.ts';
import type { SITE_EVENTS } from './site.ts';
import type { UPDATE_EVENTS } from './updates.ts';

export const SERVICE_EVENTS = {
  'disable-robot': event({
    target: robot('An operator takes this robot out of service, wherever it is.'),
    fields: { for: lasting },
    describe: (it) => `${it.robot} is disabled`,
    apply: (it, effects) => effects.suspend(it, 'disable'),
  }),
};

/** The script events from which the random fault below is built. */
type Injected = EventOf<
  typeof SERVICE_EVENTS & typeof PEOPLE_EVENTS & typeof SITE_EVENTS & typeof UPDATE_EVENTS
>;

/** A person comes this much less often than a body has a defect. */
const VISIT_SHARE = 0.3;

export const SERVICE_FAULTS = {
  'disable-robot': {
    description: 'a robot is taken out of service, often in mid-move, and gets other commands',
    trigger(context) {
      const { effects, random } = context;
      if (!random.happens(VISIT_SHARE)) return;
      if (random.happens(0.5)) afterNextMove(context, (id) => disable(context, id));
      else disable(context, random.pick(effects.swarm.robots).name);
    },
    isOptIn: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

function disable(context: FaultContext<Injected>, robot: string): void {
  const { random } = context;
  const forMs = randomBodyMinutes(context, 1, 20) + randomBeats(context, 10, 60);
  const briefly = { forMs: forMs / 4 };
  inject(context, { do: 'disable-robot', robot, forMs });
  const temptations = [
    { do: 'charge-robot', robot },
    { do: 'release-robot', robot },
    { do: 'park-robot', robot, ...briefly },
    { do: 'update', robot, ...briefly },
    { do: 'switch-off', member: robot, ...briefly },
    { do: 'carry', robot, pad: null },
  ] as const;
  injectLater(context, random.between(0, forMs / 2), random.pick(temptations));
}
