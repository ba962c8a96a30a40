/**
 * Selects the pad with the shortest wait plus travel time. Ties are broken by rendezvous hashing
 * (Thaler and Ravishankar 1998): robots spread over the pads, and adding or losing a pad moves only
 * the robots that prefer it.
 */
import type { PadIndex } from '../../protocol/index.ts';

export interface PadOffer {
  readonly pad: PadIndex;
  /** The number of robots ahead of this one. */
  readonly ahead: number;
  /** The travel time; null if the robot has not been there yet. */
  readonly wayMs: number | null;
  /** The rendezvous hash of robot and pad. The highest wins a tie. */
  readonly weight: number;
}

/** Pads whose costs differ by less than this fraction of a visit are tied. */
const TIE_MARGIN = 1 / 10;

/** Returns null without offers. `visitMs` is the typical length of a visit, or null if unknown. */
export function choosePad(offers: readonly PadOffer[], visitMs: number | null): PadIndex | null {
  const meanMs = meanTravelMs(offers);
  const costs = offers.map(({ ahead, wayMs }) => ahead + travelCost(visitMs, wayMs ?? meanMs));
  const minCost = Math.min(...costs);
  const best = offers.filter((_, index) => costs[index]! <= minCost + TIE_MARGIN);
  return best.sort((a, b) => b.weight - a.weight)[0]?.pad ?? null;
}

/** The travel time as a fraction of a visit. */
function travelCost(visitMs: number | null, wayMs: number): number {
  return visitMs === null || visitMs <= 0 ? 0 : wayMs / visitMs;
}

/** The mean of the known travel times, used for pads that the robot has not visited. */
function meanTravelMs(offers: readonly PadOffer[]): number {
  const known = offers.map(({ wayMs }) => wayMs).filter((wayMs) => wayMs !== null);
  return known.reduce((sum, wayMs) => sum + wayMs / known.length, 0);
}

/** A portable, well-mixed 32-bit hash: FNV-1a followed by the MurmurHash3 finalizer. */
export function weightOf(robot: string, pad: string): number {
  let hash = 0x811c9dc5;
  for (const letter of `${robot} ${pad}`) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
