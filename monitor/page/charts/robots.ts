/**
 * Chooses what the battery chart shows: the robots that the user selected, or else all robots if
 * there are few, or else their spread.
 */

import { compareIds } from '../../view/format.ts';
import type { SwarmView } from '../../view/view.ts';

/** One line per available colour. */
export const MAX_LINES = 8;
/** The monitor's limit on members per request. */
const MAX_IN_SPREAD = 100;

interface BatteryChoice {
  /** The members to request. */
  readonly members: readonly string[];
  readonly spread: boolean;
}

/** @param chosen the user's selection, which may be empty */
export function batteriesOf(robots: readonly string[], chosen: readonly string[]): BatteryChoice {
  const all = [...robots].sort(compareIds);
  if (chosen.length > 0) return { members: chosen, spread: false };
  if (all.length <= MAX_LINES) return { members: all, spread: false };
  return { members: sampled(all), spread: true };
}

/** The robots with the lowest batteries. */
export function lowestOf(view: SwarmView | null): string[] {
  return Object.values(view?.robots ?? {})
    .filter(({ battery }) => battery !== null)
    .sort((a, b) => a.battery! - b.battery! || compareIds(a.id, b.id))
    .slice(0, MAX_LINES)
    .map(({ id }) => id);
}

/** Samples evenly, so that no zone is omitted because of its ids. */
function sampled(all: readonly string[]): string[] {
  if (all.length <= MAX_IN_SPREAD) return [...all];
  const step = all.length / MAX_IN_SPREAD;
  return Array.from({ length: MAX_IN_SPREAD }, (_, index) => all[Math.floor(index * step)]!);
}
