/**
 * The record types that define faults: `EventKind` for an event that a script can name, and
 * `FaultKind` for a random fault that a storm builds from such events. faults.ts has the tables.
 */

import type { Course } from '../scenario/course.ts';
import type { AnyWord, Said, Words } from '../scenario/words.ts';
import type { SwarmOptions } from '../world/swarm-options.ts';
import type { FaultEffects } from './effects.ts';
import type { Scene } from './scene.ts';

/** The field values of an event. Times are virtual milliseconds since the start of the run. */
export type Given<Whom extends AnyWord, With extends Words> = {
  readonly atMs: number;
} & Said<{ readonly whom: Whom } & With>;

export interface EventKind<Whom extends AnyWord = AnyWord, With extends Words = Words> {
  /** The field under the event's own name, such as `r2` in `crash: r2`. */
  readonly whom: Whom;
  /** The other fields, by key. */
  readonly with: With;
  /** Describes the event for reports. The caller appends the duration. */
  says(event: Given<Whom, With>): string;
  /**
   * Returns why the event is impossible at this point of a script, or records it and returns null.
   */
  follow?(event: Given<Whom, With>, course: Course): string | null;
  /** The fix for a `validate` error that is not about timing. */
  readonly mend?: string;
  does(event: Given<Whom, With>, injector: FaultEffects): void;
  /** Without a duration, the event lasts until its member restarts rather than until a heal. */
  readonly endsWithStart?: true;
  /** Whether the event takes a clock outside the drift bound, which S1 assumes. */
  breaksClocks?(
    event: Given<Whom, With>,
    swarm: Pick<SwarmOptions, 'guard'>,
    bound: number,
  ): boolean;
  /** Members may hear a frame twice. */
  repeats?(event: Given<Whom, With>): boolean;
  /** The event needs recorded frames. */
  readonly needsRecorder?: true;
}

/** Infers the argument types of a record's functions from its fields. */
export function event<Whom extends AnyWord, With extends Words>(
  kind: EventKind<Whom, With>,
): EventKind<Whom, With> {
  return kind;
}

/** The union of the events in a table of `EventKind` records. */
export type EventOf<Table> = {
  [Name in keyof Table]: Table[Name] extends EventKind<infer Whom, infer With>
    ? { readonly do: Name } & Given<Whom, With>
    : never;
}[keyof Table];

/** A table of random faults, by name. */
export type FaultTable<Injected> = Readonly<Record<string, FaultKind<Injected>>>;

/** `Injected` is the union of the script events that the fault is built from. */
export interface FaultKind<Injected> {
  /** Shown in the help, the schema and the documentation. */
  readonly words: string;
  /** Injects the fault once, with a random target, severity and duration. */
  readonly strike: (scene: Scene<Injected>) => void;
  /** The fault is not part of `all`. */
  readonly isApart?: true;
  /** The fault begins after a storm and lasts until the end of the next one. */
  readonly lasts?: true;
  /** Probability of accompanying another fault. A separate stream keeps existing seeds stable. */
  readonly share?: number;
  /** The fault follows body time on a separate stream, and makes storms last several charges. */
  readonly inBodyTime?: true;
  /** The fault needs robots that are not members yet, or visitors. */
  readonly needs?: 'late' | 'visitors';
  readonly breaksClocks?: true;
  readonly repeats?: true;
  readonly needsRecorder?: true;
}
