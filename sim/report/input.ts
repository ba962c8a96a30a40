/** The input of a report: the trace of one run and its metadata. */

import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { BatteryLog } from '../battery-log/log.ts';
import type { PadFigures } from '../campaign/fleet.ts';
import type { JudgedFigures } from '../campaign/outcomes.ts';
import type { ZoneHistory } from '../history/history.ts';
import type { Failure } from '../world/failure.ts';
import type { Kept } from './kept.ts';

/** What the diagram shows, of a simulated run or of a trace file. */
export interface DiagramInput {
  readonly robots: readonly string[];
  readonly pads: readonly string[];
  /** Ids by roster index, as messages name members. Default: the robots, then the pads. */
  readonly ids?: readonly string[];
  /** All members' records and those of the world (`from: "world"`), ordered by `mono`. */
  readonly records: readonly TraceRecord[];
  readonly failure: Pick<Failure, 'promise' | 'atMs' | 'what'> | null;
  readonly kept: Kept;
  /** Present if times are since 1970: the offset of the time zone in which they are shown. */
  readonly offsetMs?: number;
  /** The diagram opens at this time. Default: the failure, or else the whole run. */
  readonly opensAtMs?: number;
}

export interface ReportInput extends DiagramInput {
  /** What was simulated, as `3 robots and 1 pad, seed 7`. */
  readonly title: string;
  readonly commit: string | null;
  /** Repeats this run. */
  readonly command: string;
  /** The scenario as YAML; null for the run of a swarm file. */
  readonly scenario: string | null;
  /** Of the whole run and all its zones, whatever the records leave out. */
  readonly outcomes: JudgedFigures;
  /** The share of their time that all robots together worked, 0 to 1. */
  readonly workShare: number | null;
  /** Figures to show. */
  readonly summary: Readonly<Record<string, string | number>>;
  readonly fleet: FleetInput;
  /** Guarantees that this run could not have violated, with the reason. */
  readonly notChecked: readonly { readonly promise: string; readonly why: string }[];
  /** Explains which part of the run the records cover; null if they run to its end. */
  readonly excerpt: string | null;
}

/** Whether a zone has enough pads, according to `roost plan`. */
export interface ZoneCapacity {
  /** Null if the swarm has only one. */
  readonly zone: string | null;
  readonly isEnough: boolean;
  readonly fewestPads: number | null;
  readonly verdict: string;
  readonly reasons: readonly string[];
}

/** Texts are in lower case and have no full stop, as in the terminal. */
export interface FleetInput {
  readonly zones: readonly ZoneHistory[];
  readonly pads: readonly PadFigures[];
  /** The minute of the week at the start; null if the time of day does not matter. */
  readonly startMinute: number | null;
  /** Figures in addition to the outcomes, such as the time spent waiting. */
  readonly figures: readonly (readonly [label: string, value: string])[];
  readonly capacity: readonly ZoneCapacity[];
  /** What a reader must know to interpret the charts. */
  readonly notes: readonly string[];
  /** Empty unless the robots are the user's. */
  readonly assumptions: readonly string[];
  readonly logs?: readonly BatteryLog[];
  /** Empty if the outcome is fine. */
  readonly problems: readonly string[];
  readonly advice: readonly {
    readonly change: string;
    readonly effect: string;
    /** Simulates the swarm with the change. */
    readonly command: string;
  }[];
  /** How the advice was found, or why there is none. */
  readonly adviceNote: string;
}
