/**
 * Faults beyond the protocol's assumptions: no majority, or clocks outside the drift bound. The
 * guarantees that do not depend on the broken assumption must still hold.
 */

import { majority } from '../../src/protocol/index.ts';
import { MAX_DRIFT } from '../scenario/words.ts';
import type { EventOf, FaultTable } from './kind.ts';
import type { MACHINE_EVENTS } from './machines.ts';
import type { PROCESS_EVENTS } from './processes.ts';
import { act, beats, shuffled, some } from './scene.ts';

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof PROCESS_EVENTS & typeof MACHINE_EVENTS>;

export const FAULTS_BEYOND = {
  'majority-down': {
    words: 'most of the robots are down at the same time',
    strike(scene) {
      const { robots } = scene.injector.swarm.members;
      const forMs = beats(scene, 3, 30);
      for (const host of shuffled(scene, robots).slice(0, majority(robots.length)))
        act(scene, { do: 'crash', member: host.name, forMs, torn: false });
    },
    isApart: true,
  },
  'drift-beyond': {
    words: 'a clock goes faster or slower than the bound allows',
    strike(scene) {
      const bound = scene.injector.swarm.options.drift;
      const most = Math.min(MAX_DRIFT, 20 * bound + 0.1);
      const rate = scene.chance.between(bound, most) * (scene.chance.happens(0.5) ? 1 : -1);
      act(scene, { do: 'drift', member: some(scene).name, rate });
    },
    isApart: true,
    breaksClocks: true,
  },
} satisfies FaultTable<Injected>;
