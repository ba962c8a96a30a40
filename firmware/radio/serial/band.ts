/**
 * The frequency that a module transmits on, and the duty cycle and power that Europe allows there
 * (ERC/REC 70-03, annex 1, and the harmonized bands of EN 300 220-2). Rules of other regions and
 * bands are not modeled.
 */

import { moduleOf, type SerialConfig } from './modules.ts';

interface Limits {
  /** The duty cycle, 0 to 1. */
  readonly share: number;
  /** The effective radiated power. */
  readonly dbm: number;
}

interface SubBand extends Limits {
  readonly fromMhz: number;
  readonly toMhz: number;
}

const SUB_BANDS: readonly SubBand[] = [
  { fromMhz: 433.05, toMhz: 434.79, share: 0.1, dbm: 10 },
  { fromMhz: 863, toMhz: 865, share: 0.001, dbm: 14 },
  { fromMhz: 865, toMhz: 868.6, share: 0.01, dbm: 14 },
  { fromMhz: 868.7, toMhz: 869.2, share: 0.001, dbm: 14 },
  { fromMhz: 869.4, toMhz: 869.65, share: 0.1, dbm: 27 },
  { fromMhz: 869.7, toMhz: 870, share: 0.01, dbm: 14 },
];
/** The gaps between the sub-bands are reserved for alarms, mostly with even lower limits. */
const BETWEEN = { fromMhz: 863, toMhz: 870, share: 0.001, dbm: 10 };

const DEFAULT_BANDWIDTH_KHZ = 125;
const MIN_SHARE = 0.001;

/** Null if the settings specify no frequency, or the band has no known rule. */
export function bandLimitOf(serial: SerialConfig): (Limits & { readonly mhz: number }) | null {
  const kind = moduleOf(serial);
  const halfMhz = (kind.bandwidthKhz?.(serial) ?? DEFAULT_BANDWIDTH_KHZ) / 2000;
  for (const mhz of kind.frequenciesMhz?.(serial) ?? []) {
    const band = bandAt(mhz, halfMhz);
    if (band !== null) return { mhz, share: band.share, dbm: band.dbm };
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

function bandAt(mhz: number, halfMhz: number): SubBand | null {
  const fits = ({ fromMhz, toMhz }: SubBand) => mhz - halfMhz >= fromMhz && mhz + halfMhz <= toMhz;
  const isBetween = mhz >= BETWEEN.fromMhz && mhz <= BETWEEN.toMhz;
  return SUB_BANDS.find(fits) ?? (isBetween ? BETWEEN : null);
}
