/** The holds that keep parked robots from charging. Parking ends no hold, which may protect a repair. */

import { commandFor, onFile } from '../../../firmware/index.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import type { Target } from './targets.ts';

export function parkWarnings(
  parked: readonly Target[],
  { robots, pads }: SwarmView,
  config: string,
): string[] {
  const line = (verb: string, id: string) => commandFor(verb, id, onFile(config));
  const zones = new Set(parked.map(({ id }) => robots[id]?.zone));
  const held = parked.filter(({ id }) => robots[id]?.held);
  const closed = Object.values(pads).filter(
    ({ zone, service, retired }) => zones.has(zone) && service !== 'open' && !retired,
  );
  return [
    ...held.map(
      ({ id, label }) =>
        `warning: ${label} is on hold, so it will not request a pad; to keep it charged, run: ${line('resume', id)} && ${line('park', id)}`,
    ),
    ...closed.map(
      ({ id }) =>
        `warning: ${id} is out of service; to let parked robots use it, run: ${line('resume', id)}`,
    ),
  ];
}
