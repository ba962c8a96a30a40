/** The input of a report: the trace of one run and its metadata. */
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { OutcomeFigures } from '../campaign/outcomes.ts';
import type { Failure } from '../world/failure.ts';
import type { LeftOut } from './kept.ts';

export interface ReportInput {
  /** The verdict in a few words, as `seed 7: S1 broken at 12.345 s`. */
  readonly title: string;
  readonly commit: string | null;
  /** Repeats this run. */
  readonly command: string;
  /** The scenario as YAML. */
  readonly scenario: string;
  /** Ids in roster order, because messages name members by index. */
  readonly robots: readonly string[];
  readonly pads: readonly string[];
  /** All members' records and those of the world (`from: "world"`), in order of time. */
  readonly records: readonly TraceRecord[];
  readonly failure: Failure | null;
  /** Of the whole run and all its zones, whatever the records leave out. */
  readonly outcomes: OutcomeFigures;
  /** The share of their time that all robots together worked, 0 to 1. */
  readonly workShare: number | null;
  readonly left: LeftOut;
  /** Figures to show. */
  readonly summary: Readonly<Record<string, string | number>>;
}
