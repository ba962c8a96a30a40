/** The members of a report, by name and by roster index (src/protocol/roster.ts). */

import { textOf, WORLD } from '../../monitor/viewer/fields.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

export interface Participants {
  readonly robots: readonly string[];
  readonly pads: readonly string[];
  /** The rows of the diagram: robots, pad controllers and any other senders. */
  readonly members: readonly string[];
  /** The name behind the roster index of a message. */
  nameOf(index: number): string;
  /** The index in `members`; -1 for the world and for unknown names. */
  indexOf(name: string | null): number;
}

export function participantsOf(
  robots: readonly string[],
  pads: readonly string[],
  records: readonly TraceRecord[],
  ids: readonly string[] = [...robots, ...pads],
): Participants {
  const seen = new Set<string>();
  for (const record of records) {
    // One member's trace knows the others only as senders.
    if (record.event === 'rx') seen.add(textOf(record, 'sender') ?? WORLD);
    if (record.from !== WORLD) seen.add(record.from);
    else if (record.event === 'start') seen.add(textOf(record, 'member') ?? WORLD);
  }
  seen.delete(WORLD);
  // Pads without records are passive.
  const members = [...robots, ...pads.filter((pad) => seen.has(pad))];
  members.push(...[...seen].filter((name) => !members.includes(name)));
  const indices = new Map(members.map((name, index) => [name, index]));
  return {
    robots,
    pads,
    members,
    nameOf: (index) => ids[index] ?? `#${index}`,
    indexOf: (name) => (name === null ? -1 : (indices.get(name) ?? -1)),
  };
}
