/**
 * A mutant is a small source change that breaks one rule of protocol.md, to show that the checks
 * would notice. Mutants are applied only in memory (apply.ts).
 *
 * This file must not load the core, because a mutant is applied before its file is loaded.
 */
import type { FaultName } from '../../sim/faults/faults.ts';
import type { GuaranteeName, Scenario } from '../../sim/scenario/scenario.ts';

export interface Mutant {
  readonly name: string;
  /** The broken rule, and its section in protocol.md. */
  readonly rule: string;
  /** The invariant that the rule protects; `cost` for the figures of section 10. */
  readonly endangers: GuaranteeName | 'cost';
  /** Relative to the repository root. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  /**
   * Null if a named test finds it, or only exhaustive search (test/sim/explore/mutants.test.ts).
   */
  readonly hunt: Hunt | null;
  /** A seed that is known to expose the mutant. It is only tried first, so it may be outdated. */
  readonly knownSeed?: number;
  /** The test that must fail: its file, and part of its name. */
  readonly test?: readonly [file: string, name: string];
}

/** How to expose the mutant in the simulator. */
export interface Hunt {
  /** At least one seed from 1 to this value must violate some invariant. */
  readonly withinSeeds: number;
  /** Overrides of the default scenario (hunt-scenario.ts). */
  readonly parts: Partial<Scenario>;
  /** The docked lease is no longer than the ordinary one. */
  readonly shortLeases?: boolean;
  /** More REQUEST frames per entry than this violate the cost bound of section 10. */
  readonly maxRequests?: number;
}

/** A hunt that must succeed within this many seeds. */
export function within(withinSeeds: number, parts: Partial<Scenario> = {}): Hunt {
  return { withinSeeds, parts };
}

/** All robots are acceptors. */
export const PASSIVE: Partial<Scenario> = { guard: 'robots' };

/** Bodies slow enough that leaving in time matters. Each robot charges early and often. */
export const SLOW_BODIES: Partial<Scenario> = {
  speed: 30,
  charging: { requestBelow: 5, chargeTo: 95, criticalBelow: 2 },
};

/** Batteries that never run empty, so no robot is rescued and restarted with a clean state. */
export const HARDY: Partial<Scenario> = {
  charging: { requestBelow: 80, chargeTo: 95, criticalBelow: 10 },
  forMs: 180_000,
};

/** Only these faults. */
export function only(...faults: FaultName[]): Partial<Scenario> {
  return { faults };
}

/** The result of a hunt, which hunt.ts prints as JSON. */
export interface Caught {
  readonly mutant: string;
  /** Null if no seed caught the mutant. */
  readonly seed: number | null;
  /** `S1` .. `L3`, `crash` or `cost`. */
  readonly promise: string | null;
  readonly atMs: number;
  readonly what: string;
  /** The number of random decisions in the run. `length` is the number left after shrinking. */
  readonly decisions: number;
  readonly length: number;
  /** The size of the minimal failing subset, by brute force; null if there are too many subsets. */
  readonly least: number | null;
  readonly tried: number;
  readonly huntMs: number;
  readonly shrinkMs: number;
  /** The shrunk run as a scenario file. */
  readonly text: string | null;
}
