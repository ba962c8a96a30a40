/**
 * Removes the setting `battery` from a board's copy of the swarm file. Any change to that copy
 * would restart the member. named-files.ts adds the measured values.
 */

import { isDeepStrictEqual } from 'node:util';
import { isMap, isNode, isSeq, type Node, parseDocument, stringify, type YAMLMap } from 'yaml';
import { batteryPaths, parseSource, valueAt } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';

type Zone = Record<string, unknown>;

export function withoutBatteries(zone: Zone): Zone {
  const copy = structuredClone(zone);
  for (const path of batteryPaths(zone)) delete (valueAt(copy, path.slice(0, -1)) as Zone).battery;
  return copy;
}

/** Keeps every other byte, so that adding the setting to a deployed file changes no board. */
export function textWithoutBatteries(text: string, zone: Zone): string {
  if (batteryPaths(zone).length === 0) return text;
  const document = parseDocument(text);
  const robots = document.get('robots');
  const spans = [document.contents, ...(isSeq(robots) ? robots.items : [])]
    .flatMap((node) => (isMap(node) ? spansIn(node, text) : []))
    .sort(([a], [b]) => b - a);
  const cut = spans.reduce((rest, [from, to]) => rest.slice(0, from) + rest.slice(to), text);
  const wanted = withoutBatteries(zone);
  try {
    if (isDeepStrictEqual(parseSource(cut, '').value, wanted)) return cut;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
  }
  // An anchor or a merge key ties the setting to another one.
  return stringify(wanted, { aliasDuplicateObjects: false });
}

/** The text of the mapping's `battery`, if it has one, with its separator. */
function spansIn({ items, flow }: YAMLMap, text: string): [from: number, to: number][] {
  const at = items.findIndex(({ key }) => String(key) === 'battery');
  if (at < 0) return [];
  const startOf = (index: number): number => (items[index]!.key as Node).range![0];
  const endOf = (index: number): number =>
    [items[index]!.value, items[index]!.key].find(isNode)!.range![1];
  if (flow && at > 0) return [[endOf(at - 1), endOf(at)]];
  const lineStart = text.lastIndexOf('\n', startOf(at)) + 1;
  if (flow || text.slice(lineStart, startOf(at)).trim() !== '')
    return [[startOf(at), startOf(at + 1)]];
  return [[lineStart, text.indexOf('\n', endOf(at) - 1) + 1 || text.length]];
}
