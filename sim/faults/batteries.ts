/** Realistic batteries for every robot, low batteries, and pads that fail silently. */

import type { Supply } from '../world/battery.ts';
import { type FaultEffects, setBattery } from './effects.ts';
import { everybody, factor, lasting, level, optional, pad, robot } from './fields.ts';
import { event, type FaultTable } from './kind.ts';

function undersupply(
  it: { pad: string; forMs: number | null },
  supply: Supply,
  effects: FaultEffects,
): void {
  const { swarm } = effects;
  const index = swarm.padIndexOf(it.pad);
  swarm.setChargerDefect(index, supply);
  effects.endAfter(() => swarm.setChargerDefect(index, null), it.forMs);
}

function chargerDefect(defect: 'dead' | 'weak', help: string) {
  return event({
    target: pad(help),
    fields: { for: lasting },
    describe: (it) => `the charger of ${it.pad} is ${defect}`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'undersupplied'),
    apply: (it, effects) => undersupply(it, defect, effects),
  });
}

export const BATTERY_EVENTS = {
  'dead-charger': chargerDefect('dead', 'This pad delivers no current, and reports no fault.'),
  'weak-charger': chargerDefect('weak', 'This pad delivers less than a resting robot draws.'),
  'slow-charger': event({
    target: pad('This pad delivers less current, and reports no fault.'),
    fields: {
      to: factor('share', 'The current, as a fraction of the usual one.', 1),
      for: lasting,
    },
    describe: (it) =>
      `the charger of ${it.pad} delivers ${Math.round(100 * it.share)} % of the usual current`,
    validate: (it, scriptState) => scriptState.begin({ ...it, member: it.pad }, 'undersupplied'),
    apply: (it, effects) => undersupply(it, it.share, effects),
  }),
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
      for (const host of effects.swarm.robots) setBattery(effects.swarm, host, it.percent);
    },
  }),
  'swap-battery': event({
    target: robot('This robot gets another battery, as soon as it is away from the pads.'),
    fields: {
      size: factor('size', 'The capacity, as a multiple of the original one.', 10),
      to: optional(level('The level, in percent. Default: 100.'), 100),
    },
    describe: (it) => `${it.robot} gets a battery of ${it.size} times the original size`,
    apply: (it, effects) =>
      effects.bodyOf(effects.host(it.robot))?.swapBattery(it.size, it.percent),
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
