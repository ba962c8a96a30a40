/**
 * The record types that define faults: `EventKind` for an event that a script can name, and
 * `FaultKind` for a random fault that a storm builds from such events. faults.ts has the tables.
 */

import type { SwarmOptions } from '../world/swarm-options.ts';
import type { FaultContext } from './context.ts';
import type { FaultEffects } from './effects.ts';
import type { AnyField, FieldValues, ScriptFields } from './fields.ts';
import type { ScriptState } from './script-state.ts';

/** The field values of an event. Times are virtual milliseconds since the start of the run. */
type EventValues<Target extends AnyField, Fields extends ScriptFields> = {
  readonly atMs: number;
} & FieldValues<{ readonly target: Target } & Fields>;

export interface EventKind<
  Target extends AnyField = AnyField,
  Fields extends ScriptFields = ScriptFields,
> {
  /** The field under the event's own name, such as `r2` in `crash: r2`. */
  readonly target: Target;
  /** The other fields, by key. */
  readonly fields: Fields;
  /** Describes the event for reports. The caller appends the duration. */
  describe(event: EventValues<Target, Fields>): string;
  /**
   * Returns why the event is impossible at this point of a script, or records it and returns null.
   */
  validate?(event: EventValues<Target, Fields>, scriptState: ScriptState): string | null;
  /** The fix for a `validate` error; null if the error is about timing. */
  fix?(event: EventValues<Target, Fields>): string | null;
  apply(event: EventValues<Target, Fields>, effects: FaultEffects): void;
  /** Without a duration, the event lasts until its member restarts rather than until a heal. */
  readonly endsWithStart?: true;
  /** Whether the event takes a clock outside the drift bound, which S1 assumes. */
  breaksClocks?(
    event: EventValues<Target, Fields>,
    swarm: Pick<SwarmOptions, 'guard'>,
    bound: number,
  ): boolean;
  /** Members may hear a frame twice. */
  repeats?(event: EventValues<Target, Fields>): boolean;
  /** The event needs recorded frames. */
  readonly needsRecorder?: true;
}

/** Infers the argument types of a record's functions from its fields, of which it may have none. */
export function event<Target extends AnyField, Fields extends ScriptFields = Record<never, never>>(
  kind: Omit<EventKind<Target, Fields>, 'fields'> & { readonly fields?: Fields },
): EventKind<Target, Fields> {
  return { fields: {} as Fields, ...kind };
}

/** The union of the events in a table of `EventKind` records. */
export type EventOf<Table> = {
  [Name in keyof Table]: Table[Name] extends EventKind<infer Target, infer Fields>
    ? { readonly do: Name } & EventValues<Target, Fields>
    : never;
}[keyof Table];

/** A table of random faults, by name. */
export type FaultTable<Injected> = Readonly<Record<string, FaultKind<Injected>>>;

/** `Injected` is the union of the script events that the fault is built from. */
export interface FaultKind<Injected> {
  /** Shown in the help, the schema and the documentation. */
  readonly description: string;
  /** Injects the fault once, with a random target, severity and duration. */
  readonly trigger: (context: FaultContext<Injected>) => void;
  /** The fault is not part of `all`. */
  readonly isOptIn?: true;
  /** The fault begins after a storm and lasts until the end of the next one. */
  readonly lasts?: true;
  /** Probability of accompanying another fault. A separate stream keeps existing seeds stable. */
  readonly share?: number;
  /** The fault follows body time on a separate stream, and makes storms last several charges. */
  readonly inBodyTime?: true;
  /** The fault needs robots that are not members yet, or visitors. */
  readonly needs?: 'late' | 'visitors';
  /** The fault concerns only the guard `hub`. */
  readonly isForHub?: true;
  readonly breaksClocks?: true;
  readonly repeats?: true;
  readonly needsRecorder?: true;
}
