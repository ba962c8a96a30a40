/** Applies a delta (wire.ts) to a view. Used by the page and the terminal for each message. */

import type { Changes } from './records.ts';
import type { SwarmView } from './view.ts';

type Records<Record_> = Readonly<Record<string, Record_>>;

/** Does not modify `view`. Unchanged records keep their identity. */
export function applyDelta(view: SwarmView, delta: Changes): SwarmView {
  const { omittedAlarms: _, ...rest } = view;
  const { omittedAlarms } = delta.alarms ? delta : view;
  return {
    ...rest,
    ...(omittedAlarms !== undefined && { omittedAlarms }),
    atMs: delta.atMs,
    broker: delta.broker ?? view.broker,
    zones: replaced(view.zones, delta.zones),
    robots: replaced(view.robots, delta.robots),
    pads: replaced(view.pads, delta.pads),
    alarms: delta.alarms ?? view.alarms,
    figures: delta.figures ?? view.figures,
    hub: delta.hub ?? view.hub,
  };
}

function replaced<One>(records: Records<One>, changes: Records<One | null> | undefined) {
  if (!changes) return records;
  const changed = Object.entries(changes);
  const result: Record<string, One> = { ...records };
  for (const [id, record] of changed)
    if (record === null) delete result[id];
    else result[id] = record;
  return result;
}
