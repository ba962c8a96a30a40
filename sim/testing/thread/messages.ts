/**
 * What the simulation and a program's thread exchange. They take turns: the thread runs one step of
 * virtual time, and both sides block while the other one works.
 */

import type { MessagePort } from 'node:worker_threads';
import type { FloorPlan, Place } from '../../../firmware/library/floor-link.ts';

export interface ThreadData {
  readonly script: string;
  readonly args: readonly string[];
  readonly plan: FloorPlan;
  readonly hasPins: boolean;
  readonly seed: number;
  readonly nowMs: number;
  /** The time of the calendar at the start of the simulation. */
  readonly epochMs: number;
  readonly port: MessagePort;
  readonly turn: Int32Array;
  /** Indexed by `SLOT`. Messages would take longer than the step itself. */
  readonly slots: Float64Array;
}

export const TURN = { simulation: 0, program: 1 } as const;
/** `pad` is an index into the plan's pads. An unknown value is NaN. */
export const SLOT = {
  nowMs: 0,
  dueMs: 1,
  pad: 2,
  battery: 3,
  charging: 4,
  /** The speeds of a `drive` that ends this step's requests, or else NaN. */
  drive: 5,
  pose: 7,
  ranges: 10,
} as const;

export type ToProgram = { readonly stdin: string } | { readonly serial: readonly number[] };

export type FromProgram =
  | { readonly kind: 'stdout' | 'stderr' | 'refused'; readonly text: string }
  | { readonly kind: 'exit'; readonly code: number; readonly exception: string | null }
  | { readonly kind: 'goTo'; readonly goTo: Place | string }
  | { readonly kind: 'use' }
  | { readonly kind: 'serial'; readonly bytes: readonly number[] };
