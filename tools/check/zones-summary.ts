/**
 * The output of `roost check` for a swarm file with several zones: one line each, then all
 * warnings.
 */

import type { LinkConfig, SwarmConfig } from '../../firmware/config/index.ts';
import { shownPath } from '../../firmware/config/index.ts';
import { transportOf } from '../../firmware/radio/index.ts';
import { alignColumns, formatCount } from '../../src/common/format.ts';
import { listedPads, listedRobots, type Roster } from '../../src/protocol/index.ts';

export function zonesSummary(
  zones: readonly SwarmConfig[],
  warningsOf: (zone: SwarmConfig) => readonly string[],
  notes: readonly (readonly [name: string, text: string])[] = [],
): string {
  const { file, swarm } = zones[0]!;
  // A visitor appears in several zones, but counts once.
  const count = (of: (zone: SwarmConfig) => readonly { readonly id: string }[]): string =>
    formatCount(new Set(zones.flatMap(of).map(({ id }) => id)).size);
  const robots = count(({ roster }) => listedRobots(roster));
  const pads = count(({ roster }) => listedPads(roster));
  const rows = zones.map(({ zone, roster, links }) => [
    zone,
    idsText(listedRobots(roster).filter(({ visitor }) => !visitor)) + visitorsText(roster),
    idsText(listedPads(roster)),
    links.map(linkText).join(' + '),
  ]);
  const lines = alignColumns(rows).map((line) => `  ${line}`);
  const warnings = [
    ...sharedKeys(zones),
    ...zones.flatMap((zone) => warningsOf(zone).map((warning) => `zone ${zone.zone}: ${warning}`)),
  ];
  return [
    `${shownPath(file)} is valid: swarm ${swarm}, ${robots} robots and ${pads} pads in ${zones.length} zones`,
    ...lines,
    ...notes.map((note) => note.join(': ')),
    'For the details of one zone, add --set zone=NAME',
    ...warnings.map((warning) => `warning: ${warning}`),
    '',
  ].join('\n');
}

function visitorsText({ later = [] }: Roster): string {
  const visitors = later.filter(({ visitor }) => visitor);
  return visitors.length === 0 ? '' : `, visited by ${idsText(visitors)}`;
}

function idsText(members: readonly { readonly id: string }[]): string {
  const [first, last] = [members[0]!.id, members.at(-1)!.id];
  return members.length === 1 ? first : `${first} ... ${last} (${members.length})`;
}

/**
 * The keys of zones diverge at the first rotation, and a file holds only one (docs/run/keys.md).
 */
function sharedKeys(zones: readonly SwarmConfig[]): string[] {
  const files = zones.map(({ key }) => ('file' in key ? key.file : null));
  const shared = files.find((file, index) => file !== null && files.indexOf(file) !== index);
  if (shared == null) return [];
  return [
    `several zones share the key file ${shownPath(shared)}, but roost rotate gives each zone a separate key; before ` +
      'the first rotation, set key: { file: ./%zone.key } and copy the file for each zone',
  ];
}

function linkText(link: LinkConfig): string {
  const transport = transportOf(link);
  return transport.describeBriefly?.(link) ?? transport.describe(link);
}
