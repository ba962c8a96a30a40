/** Says when no robot can charge, for the headlines of the page and the terminal. */
import { formatList } from './format.ts';
import { isOffline } from './members.ts';
import type { PadView, SwarmView } from './view.ts';

/**
 * A sentence without a full stop, or null while each zone has a pad that may admit a robot. Alarms
 * do not cover this: a pad that was closed on purpose raises one only when a battery is low.
 */
export function outageOf(view: SwarmView, onlyZone: string | null = null): string | null {
  const pads = Object.values(view.pads).filter(({ corridor }) => !corridor);
  const zones = Map.groupBy(pads, ({ zone }) => zone);
  const closed = [...zones].filter(
    ([zone, some]) => (onlyZone ?? zone) === zone && some.every((pad) => whyClosed(pad) !== null),
  );
  if (closed.length === 0) return null;
  const names = formatList(closed.map(([zone]) => zone ?? 'unknown'));
  const where = closed.length === zones.size ? '' : ` in zone${closed[1] ? 's' : ''} ${names}`;
  const causes = Map.groupBy(
    closed.flatMap(([, some]) => some).filter(({ retired }) => !retired),
    whyClosed,
  );
  const clauses = [...causes].map(
    ([cause, some]) =>
      `${formatList(some.map(({ id, name = id }) => name))} ${some[1] ? 'are' : 'is'} ${cause}`,
  );
  return `No robot can charge${where}: ${clauses.join(', ') || 'all pads are retired'}`;
}

function whyClosed(pad: PadView): string | null {
  if (pad.service === 'held') return 'out of service';
  if (pad.occupant || pad.waking) return null;
  if (pad.retired) return 'retired';
  if (isOffline(pad)) return 'offline';
  if (pad.fault !== null) return 'faulty';
  if (pad.leftBehind !== undefined || pad.alarms?.some(({ code }) => code === 'pad-blocked'))
    return 'blocked';
  return pad.service === 'draining' && pad.queue.length === 0 ? 'out of service' : null;
}
