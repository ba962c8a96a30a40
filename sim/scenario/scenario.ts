/**
 * A scenario: everything that determines a simulated run, as plain data. The same scenario on the
 * same code gives the same run, frame by frame. The seed decides whatever the scenario leaves open.
 */

import {
  hasController,
  MAX_OVERTAKES,
  MAX_PADS,
  MAX_ROBOTS,
  robotsAccept,
  type Timing,
} from '../../src/protocol/index.ts';
import type { SharedProfile, StallPattern } from '../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { type TimingProfile, timingOf } from '../../src/radio/timing.ts';
import type { FaultName, ScenarioEvent } from '../faults/faults.ts';
import { MAX_DRIFT, MAX_REPLAYS } from '../faults/fields.ts';
import type { SwarmSettings } from '../world/swarm-options.ts';

/** Every radio has a timing profile of the same name. */
export type RadioName = TimingProfile;

export function isSharedRadio(radio: RadioName): boolean {
  return RADIO_PROFILES[radio].medium === 'shared';
}

/** The link that determines the default timing. */
export function slowestRadio(radio: RadioName, links: readonly RadioName[] = []): RadioName {
  return links.find(isSharedRadio) ?? radio;
}

export interface Scenario extends SwarmSettings {
  readonly late: number;
  readonly visitors: number;
  readonly corridors: number;
  /** The name of the only zone. A file cannot express it. */
  readonly zone?: string | undefined;
  readonly radio: RadioName;
  /** Further links, which fail independently. With `radio`, at most one is a shared channel. */
  readonly links?: readonly RadioName[];
  /** The serial radio with a swarm file's module settings. A file cannot express it. */
  readonly channel?: SharedProfile | undefined;
  /** Replaces the stalls of the `wifi` radio; null for none, as on all other radios. */
  readonly stalls: StallPattern | null;
  /** The throughput of each network among the links. Unlimited if absent. */
  readonly copiesPerSecond?: number | undefined;
  readonly timing: TimingProfile | Timing;
  /** Number of independent swarms, which do not hear each other. */
  readonly zones: number;
  readonly forMs: number;
  /** Mixed at random, by the seed. */
  readonly faults: readonly FaultName[];
  readonly gains: readonly Gain[];
  /** Members of one list do not hear each other at all. */
  readonly hidden: readonly (readonly string[])[];
  /** In order of time. Frame faults may appear anywhere. */
  readonly script: readonly ScenarioEvent[];
  /** The guarantee that this run is expected to violate; null if all must hold. */
  readonly expect: { readonly promise: GuaranteeName } | null;
}

/** The gain of one directed link; negative for a weaker signal than usual. */
export interface Gain {
  readonly from: string;
  readonly to: string;
  readonly gainDb: number;
}

/** The guarantees of docs/protocol.md. */
export const GUARANTEE_NAMES = [
  ...(['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9', 'S10'] as const),
  ...(['L1', 'L2', 'L3', 'L4', 'L5', 'L6', 'L7', 'L8'] as const),
] as const;

export type GuaranteeName = (typeof GUARANTEE_NAMES)[number];

/** Upper limits of a scenario's numbers. */
export const LIMITS = {
  seed: 2 ** 32 - 1,
  robots: MAX_ROBOTS,
  pads: MAX_PADS,
  corridors: MAX_PADS - 1,
  zones: 1000,
  speed: 100_000,
  copiesPerSecond: 100_000_000,
  drift: MAX_DRIFT,
  gainDb: 200,
  replays: MAX_REPLAYS,
  overtakes: MAX_OVERTAKES,
} as const;

/** Resolves the name of a timing profile to its numbers. */
export function timingNumbers({
  timing,
  robots,
  guard,
}: Pick<Scenario, 'timing' | 'robots' | 'guard'>): Timing {
  if (typeof timing !== 'string') return timing;
  return timingOf(timing, { robots, passive: robotsAccept({ guard }), relayed: false });
}

/** Ids by roster index: visitors and late robots come after the pads. */
export function idsByRosterIndex({
  robots,
  pads,
  guard,
  late,
  visitors,
  corridors = 0,
}: MemberCounts & Pick<Scenario, 'late' | 'visitors'>): string[] {
  const settled = robots - late - visitors;
  if (settled === robots) return memberIds({ robots, pads, guard, corridors });
  const ids = memberIds({ robots, pads, guard: 'controller', corridors });
  return [...ids.slice(0, settled), ...ids.slice(robots), ...ids.slice(settled, robots)];
}

/** The settings that determine the member ids. */
export type MemberCounts = Pick<Scenario, 'robots' | 'pads' | 'guard'> &
  Partial<Pick<Scenario, 'corridors'>>;

/** Ids of all members of a zone: the robots and the controllers of pads and corridors. */
export function memberIds({ robots, pads, guard, corridors = 0 }: MemberCounts): string[] {
  const isGuarded = hasController({ guard });
  return [
    ...numbered('r', robots),
    ...(isGuarded || corridors > 0 ? numbered('p', pads) : []),
    ...(isGuarded ? numbered('w', corridors) : []),
  ];
}

/** Ids of the pads and corridors of a zone, with or without a controller. */
export function padAndCorridorIds({ pads, corridors = 0 }: MemberCounts): string[] {
  return [...numbered('p', pads), ...numbered('w', corridors)];
}

function numbered(letter: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);
}
