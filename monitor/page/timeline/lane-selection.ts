/** Selects the pads and zones that get lanes on the timeline, a page at a time. */
import { compareIds } from '../../view/format.ts';
import type { SwarmView } from '../../view/view.ts';

/** The selected zone (null for all) and page of pads. */
export interface LaneFilter {
  readonly zone: string | null;
  readonly page: number;
}

export interface LaneSelection {
  /** The selected zone's pads on the current page. */
  readonly pads: readonly string[];
  readonly zones: readonly string[];
  /** All zones of the swarm. */
  readonly allZones: readonly string[];
  /** The number of pages (at least 1), and the current page. */
  readonly pages: number;
  readonly page: number;
  readonly allPads: number;
  isPad(member: string): boolean;
  zoneOf(member: string): string | null;
}

export const PADS_PER_PAGE = 24;

/** Includes pads that are no longer in the swarm but appear in the history. */
export function selectLanes(
  view: SwarmView | null,
  padsSeen: Iterable<string>,
  choice: LaneFilter,
): LaneSelection {
  const zoneOfPad = new Map<string, string | null>();
  for (const id of padsSeen) zoneOfPad.set(id, null);
  for (const { id, zone } of Object.values(view?.pads ?? {})) zoneOfPad.set(id, zone);
  const known = [...Object.keys(view?.zones ?? {}), ...zoneOfPad.values()];
  const allZones = [...new Set(known.filter((zone) => zone !== null))].sort(compareIds);
  const pads = [...zoneOfPad]
    .filter(([, zone]) => choice.zone === null || zone === choice.zone)
    .sort(([a, of], [b, other]) => compareIds(of ?? '', other ?? '') || compareIds(a, b))
    .map(([id]) => id);
  const pages = Math.max(1, Math.ceil(pads.length / PADS_PER_PAGE));
  const page = Math.min(Math.max(0, choice.page), pages - 1);
  return {
    pads: pads.slice(page * PADS_PER_PAGE, (page + 1) * PADS_PER_PAGE),
    zones: allZones.filter((zone) => choice.zone === null || zone === choice.zone),
    allZones,
    pages,
    page,
    allPads: pads.length,
    isPad: (member) => zoneOfPad.has(member),
    zoneOf: (member) => view?.robots[member]?.zone ?? zoneOfPad.get(member) ?? allZones[0] ?? null,
  };
}
