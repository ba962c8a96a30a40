/** Realistic batteries for every robot, and defects of a pad's charger. */

import { lasting, pad } from '../scenario/fields.ts';
import { event, type FaultTable } from './kind.ts';

function chargerDefect(defect: 'dead' | 'weak', help: string) {
  return event({
    target: pad(help),
    fields: { for: lasting },
    describe: (it) => `the charger of ${it.pad} is ${defect}`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'undersupplied'),
    apply(it, effects) {
      const { swarm } = effects;
      const index = swarm.padIndexOf(it.pad);
      swarm.setChargerDefect(index, defect);
      effects.endAfter(() => swarm.setChargerDefect(index, null), it.forMs);
    },
  });
}

export const BATTERY_EVENTS = {
  'dead-charger': chargerDefect('dead', 'This pad delivers no current, and reports no fault.'),
  'weak-charger': chargerDefect('weak', 'This pad delivers less than a resting robot draws.'),
};

export const BATTERY_FAULTS = {
  batteries: {
    description: 'each robot gets a random but working battery, gauge and charger',
    // `withRandomBatteries` replaces this fault before the run starts.
    trigger: () => {},
    isOptIn: true,
  },
} satisfies FaultTable<never>;
