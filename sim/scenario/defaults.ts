/** Scenario defaults: a small swarm without faults, for ten minutes. */

import type { StallPattern } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { FAULTS } from '../faults/faults.ts';
import { type RadioName, type Scenario, slowestRadio, timingNumbers } from './scenario.ts';

const MINUTE_MS = 60_000;

/** Default numbers of late robots and of visitors, if a fault needs them. */
const LATE = 2;
const VISITORS = 2;

/** The defaults that depend on no other setting. */
const DEFAULTS = {
  seed: 1,
  robots: 5,
  pads: 1,
  corridors: 0,
  guard: 'controller',
  anonymous: false,
  radio: 'lan',
  zones: 1,
  forMs: 10 * MINUTE_MS,
  speed: 60,
  bodies: null,
  charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 },
  maxOvertakes: 4,
  faults: [],
  gains: [],
  hidden: [],
  script: [],
  expect: null,
} as const satisfies Partial<Scenario>;

/** Null for a radio that has no stalls. */
export function stallsOf(radio: RadioName): StallPattern | null {
  const profile = RADIO_PROFILES[radio];
  return profile.medium === 'switched' ? (profile.stalls ?? null) : null;
}

/** Completes a scenario with defaults. Timing and stalls default to those of the radio. */
export function scenarioWith(parts: Partial<Scenario> = {}): Scenario {
  const given: Omit<Scenario, 'late' | 'visitors' | 'timing' | 'drift'> & Partial<Scenario> = {
    ...DEFAULTS,
    stalls: stallsOf(parts.radio ?? DEFAULTS.radio),
    ...parts,
  };
  const timing = given.timing ?? slowestRadio(given.radio, given.links);
  return {
    ...given,
    ...neededRobots(given, given),
    timing,
    drift: given.drift ?? timingNumbers({ ...given, timing }).drift,
  };
}

/** The numbers of late robots and visitors that the faults need, unless they are `given`. */
export function neededRobots(
  { faults, robots }: Pick<Scenario, 'faults' | 'robots'>,
  given: Partial<Scenario> = {},
): Pick<Scenario, 'late' | 'visitors'> {
  // At least one robot must be a member from the start.
  const some = (needed: 'late' | 'visitors', max: number, others: number): number =>
    faults.some((fault) => FAULTS[fault].needs === needed)
      ? Math.max(0, Math.min(max, robots - 1 - others))
      : 0;
  const late = given.late ?? some('late', LATE, given.visitors ?? 0);
  return { late, visitors: given.visitors ?? some('visitors', VISITORS, late) };
}
