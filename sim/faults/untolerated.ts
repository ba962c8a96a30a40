/**
 * Faults beyond the protocol's assumptions: no majority, or clocks outside the drift bound. The
 * guarantees that do not depend on the broken assumption must still hold.
 */

import { majority } from '../../src/protocol/index.ts';
import { inject, randomBeats, randomHost, shuffled } from './context.ts';
import { MAX_DRIFT } from './fields.ts';
import type { EventOf, FaultTable } from './kind.ts';
import type { MACHINE_EVENTS } from './machines.ts';
import type { PROCESS_EVENTS } from './processes.ts';

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof PROCESS_EVENTS & typeof MACHINE_EVENTS>;

export const UNTOLERATED_FAULTS = {
  'majority-down': {
    description: 'a majority of the robots is down at the same time',
    trigger(context) {
      const { robots } = context.effects.swarm.members;
      const forMs = randomBeats(context, 3, 30);
      for (const host of shuffled(context, robots).slice(0, majority(robots.length)))
        inject(context, { do: 'crash', member: host.name, forMs, torn: false });
    },
    isOptIn: true,
  },
  'drift-beyond': {
    description: 'a clock drifts more than the timing allows',
    trigger(context) {
      const bound = context.effects.swarm.options.drift;
      const max = Math.min(MAX_DRIFT, 20 * bound + 0.1);
      const rate = context.random.between(bound, max) * (context.random.happens(0.5) ? 1 : -1);
      inject(context, { do: 'drift', member: randomHost(context).name, rate });
    },
    isOptIn: true,
    breaksClocks: true,
  },
} satisfies FaultTable<Injected>;
