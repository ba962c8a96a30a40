/** Realistic batteries for every robot, low batteries, and pads that fail silently. */

import { everybody, lasting, level, pad } from '../scenario/fields.ts';
import { setBattery } from './effects.ts';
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
  'block-approach': event({
    target: pad('Robots that set off for this pad get stuck, but can turn back.'),
    fields: { for: lasting },
    describe: (it) => `the way to ${it.pad} is blocked`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'unreachable'),
    apply(it, effects) {
      const { swarm } = effects;
      const index = swarm.padIndexOf(it.pad);
      swarm.setBlocked(index, true);
      effects.endAfter(() => swarm.setBlocked(index, false), it.forMs);
    },
  }),
  'set-batteries': event({
    target: everybody('Every robot that is not on a pad gets the same battery level.'),
    fields: { to: level('The level, in percent.') },
    describe: (it) => `the batteries are at ${it.percent} %`,
    apply(it, effects) {
      for (const host of effects.swarm.robots) setBattery(host, it.percent);
    },
  }),
};

export const BATTERY_FAULTS = {
  batteries: {
    description: 'each robot gets a random but working battery, gauge and charger',
    // `withRandomBatteries` replaces this fault before the run starts.
    trigger: () => {},
    isOptIn: true,
  },
} satisfies FaultTable<never>;
