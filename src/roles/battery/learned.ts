/** What a robot knows about its battery after a restart. */
import type { GaugeTraits } from './gauge.ts';
import { meanChargePointMs } from './rates.ts';

export interface Learned {
  /** The body has declared itself simulated. Ask `isSimulated`, which also recognizes others. */
  readonly simulated?: boolean | undefined;
  readonly gauge: GaugeTraits;
  /** How far the reading falls back after a charge: 0 for a fuel gauge, null if not measured yet. */
  readonly offset: number | null;
  /** The highest level that a charge has reached. */
  readonly highest: number;
  /** The level at which the battery takes no more, if two charges have stopped there. */
  readonly limit: number | null;
  readonly chargesSinceTest?: number | undefined;
  /**
   * Milliseconds per point. The keys are an activity, `charging/DECILE` and `charging/DECILE/PAD`.
   * A stored file may also have `blind` for a timed charge, a first guess for a lost reading.
   */
  readonly pointMs: Readonly<Record<string, number>>;
  /** The time in which a timed charge adds one percent, by pad and for the `last` one. */
  readonly timedMs?: Readonly<Record<string, number>> | undefined;
  /** The least time per point that a recent charge has shown. */
  readonly fastestMs?: number | undefined;
  /** The working time per point, in bands of five points; 0 where it is unknown. */
  readonly workCurve?: readonly number[] | undefined;
  /** How often the reading has dropped under load and recovered. */
  readonly sags?: number | undefined;
  readonly tripMs?: number | undefined;
  /** A charge away from the pads means a cable, even if it is reported from the start (cable.ts). */
  readonly detectsCable?: boolean | undefined;
}

/** No real battery fills in ten seconds. The unmarked samples of earlier releases take five. */
const MIN_REAL_POINT_MS = 100;

export function isSimulated({ simulated, pointMs }: Learned): boolean {
  return simulated || (meanChargePointMs(pointMs) ?? MIN_REAL_POINT_MS) < MIN_REAL_POINT_MS;
}
