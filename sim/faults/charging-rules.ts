/** Wrong wall clocks. They shift a robot's schedule, and must never cost it a needed charge. */

import { formatDuration } from '../../src/common/format.ts';
import { inject } from './context.ts';
import { robot, shift } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

const MINUTE_MS = 60_000;
/** In minutes: a correction, a wrong time zone, and a board that booted without the time. */
const JUMPS = [10, 12 * 60, 7 * 24 * 60] as const;

export const CHARGING_RULE_EVENTS = {
  'step-wall-clock': event({
    target: robot('The wall clock of this robot jumps. A heal event does not correct it.'),
    fields: {
      by: shift('The size of the jump in time of day. A negative value sets the clock back.', '5h'),
    },
    describe: (it) => `the wall clock of ${it.robot} jumps by ${formatDuration(it.byMs)}`,
    apply(it, effects) {
      const host = effects.host(it.robot);
      if (host) effects.swarm.scheduleFeed.step(host, it.byMs);
    },
  }),
};

export const CHARGING_RULE_FAULTS = {
  'charging-rules': {
    description:
      'wall clocks jump, and --seeds also varies top-ups, policy, levels, pads, schedule and jobs',
    trigger(context) {
      const { random, effects } = context;
      const minutes = Math.ceil(random.between(0, random.pick(JUMPS))) * random.pick([-1, 1]);
      const { name } = random.pick(effects.swarm.robots);
      inject(context, { do: 'step-wall-clock', robot: name, byMs: minutes * MINUTE_MS });
    },
    isOptIn: true,
    share: 0.1,
  },
} satisfies FaultTable<EventOf<typeof CHARGING_RULE_EVENTS>>;
