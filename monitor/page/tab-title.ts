/** The browser tab's title. A tab shows only its first few words, so a problem comes first. */
import { groupAlarms } from '../view/alarm-groups.ts';
import { outageOf } from '../view/outage.ts';
import type { SwarmView } from '../view/view.ts';
import { CONNECTING, type LiveStatus, NO_BROKER } from './live.ts';

export function tabTitle(view: SwarmView | null, live: LiveStatus, viewName: string): string {
  const parts = [problemOf(view, live) ?? (view && viewName), view?.swarm, 'Roost'];
  return parts.filter(Boolean).join(' · ');
}

/** The number of causes and the most severe one. While the page is not live, they are unknown. */
function problemOf(view: SwarmView | null, { up, why }: LiveStatus): string | null {
  if (why === NO_BROKER) return '(!) Broker unreachable';
  if (!up) return why === CONNECTING ? null : '(!) Monitor unreachable';
  const groups = groupAlarms(view?.alarms ?? []);
  const outage = groups.length === 0 && view && outageOf(view);
  if (groups.length === 0) return outage ? `(!) ${outage}` : null;
  return `(${groups.length}${hasUnlistedCauses(view!) ? '+' : ''}) ${groups[0]!.cause.text}`;
}

/** The view omits consequences first, so causes can be missing only if it lists no consequence. */
export function hasUnlistedCauses({ alarms, omittedAlarms = 0 }: SwarmView): boolean {
  return omittedAlarms > 0 && alarms.every(({ causedBy }) => causedBy === undefined);
}
