/**
 * Coulomb counting: integrates the current into a percentage of the battery's capacity.
 *
 * Sensor errors accumulate, so battery-estimate.ts corrects the drift. Long gaps between readings
 * and out-of-order readings add nothing.
 */

/** Across a longer gap between two readings, the current is unknown. */
export const MAX_GAP_MS = 2000;
const HOUR_MS = 3_600_000;

interface Flow {
  /** Percent of the capacity, positive into the battery. */
  readonly percent: number;
  /** The integration interval. */
  readonly overMs: number;
  /** The interval since the last reading was too long to integrate. */
  readonly gap: boolean;
}

const NOTHING: Flow = { percent: 0, overMs: 0, gap: false };

export class CoulombCounter {
  private readonly capacityAh: number;
  private last: { readonly amps: number; readonly atMs: number } | null = null;

  constructor(capacityAh: number) {
    this.capacityAh = capacityAh;
  }

  /** The charge since the previous reading. A reading that is not newer adds nothing. */
  note(amps: number, atMs: number): Flow {
    const { last } = this;
    if (last !== null && atMs <= last.atMs) return NOTHING;
    this.last = { amps, atMs };
    if (last === null) return NOTHING;
    const overMs = atMs - last.atMs;
    if (overMs > MAX_GAP_MS) return { percent: 0, overMs: 0, gap: true };
    const meanAmps = (amps + last.amps) / 2;
    return {
      percent: ((meanAmps * overMs) / HOUR_MS / this.capacityAh) * 100,
      overMs,
      gap: false,
    };
  }
}
