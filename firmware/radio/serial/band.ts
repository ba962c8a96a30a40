/**
 * The frequency that a module transmits on, and the duty cycle that Europe allows there (ERC/REC
 * 70-03, annex 1, and the harmonised bands of EN 300 220-2). Rules of other regions and bands are
 * not modelled.
 */

import type { SerialConfig } from './config.ts';
import { moduleOf } from './modules.ts';

interface SubBand {
  readonly fromMhz: number;
  readonly toMhz: number;
  readonly share: number;
}

const SUB_BANDS: readonly SubBand[] = [
  { fromMhz: 433.05, toMhz: 434.79, share: 0.1 },
  { fromMhz: 863, toMhz: 865, share: 0.001 },
  { fromMhz: 865, toMhz: 868.6, share: 0.01 },
  { fromMhz: 868.7, toMhz: 869.2, share: 0.001 },
  { fromMhz: 869.4, toMhz: 869.65, share: 0.1 },
  { fromMhz: 869.7, toMhz: 870, share: 0.01 },
];
/** The gaps between the sub-bands are reserved for alarms, mostly with an even lower duty cycle. */
const BETWEEN = { fromMhz: 863, toMhz: 870, share: 0.001 };

const DEFAULT_BANDWIDTH_KHZ = 125;
const MIN_SHARE = 0.001;

interface BandLimit {
  readonly mhz: number;
  /** The duty cycle allowed in Europe, 0 to 1. */
  readonly share: number;
}

/** Null if the settings specify no frequency, or the band has no known rule. */
export function bandLimitOf(serial: SerialConfig): BandLimit | null {
  const kind = moduleOf(serial);
  const halfMhz = (kind.bandwidthKhz?.(serial) ?? DEFAULT_BANDWIDTH_KHZ) / 2000;
  for (const mhz of kind.frequenciesMhz?.(serial) ?? []) {
    const share = shareAt(mhz, halfMhz);
    if (share !== null) return { mhz, share };
  }
  return null;
}

/**
 * The share of time that is left for a member's frames: by the swarm file, or else by a known band,
 * or else `usual`.
 */
export function dutyShareOf(
  { serial, dutyShare }: { readonly serial: SerialConfig; readonly dutyShare: number | null },
  usual = 1,
): number {
  const allowed = dutyShare ?? bandLimitOf(serial)?.share ?? usual;
  const { idleShare } = moduleOf(serial);
  return idleShare !== undefined && allowed < 1
    ? Math.max(MIN_SHARE, allowed - idleShare)
    : allowed;
}

function shareAt(mhz: number, halfMhz: number): number | null {
  const fits = ({ fromMhz, toMhz }: SubBand) => mhz - halfMhz >= fromMhz && mhz + halfMhz <= toMhz;
  const part = SUB_BANDS.find(fits);
  if (part !== undefined) return part.share;
  return mhz >= BETWEEN.fromMhz && mhz <= BETWEEN.toMhz ? BETWEEN.share : null;
}
