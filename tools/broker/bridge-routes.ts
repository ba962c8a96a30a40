/** The topics that cross the bridge. They also define the rights of its account on the hub. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { buttonCommands, problemSensorTopics } from '../../firmware/telemetry/index.ts';

export const BRIDGE_USER = 'bridge';

/** No topic is in both directions, so no message can circle. */
export interface Route {
  readonly outgoing: readonly string[];
  readonly incoming: readonly string[];
  /** Set for states, which are retained. The bridge publishes `offline` there when it fails. */
  readonly availability?: string;
}

/** The plugs have a separate route, so that their commands never wait behind states. */
export function bridgeRoutes(zones: readonly SwarmConfig[]): Route[] {
  const plugs = zones
    .flatMap(({ boards }) => [...boards.values()])
    .flatMap((board): Route[] => {
      if (board.kind !== 'plug' || board.broker !== null) return [];
      const { topic } = board;
      return board.plug === 'shelly'
        ? [{ outgoing: [`${topic}/rpc`], incoming: [`${topic}/roost/rpc`, `${topic}/events/rpc`] }]
        : [{ outgoing: [`cmnd/${topic}/+`], incoming: [`stat/${topic}/+`] }];
    });
  const ofPlugs = (side: 'outgoing' | 'incoming'): string[] => [
    ...new Set(plugs.flatMap((plug) => plug[side])),
  ];
  const routes: Route[] = [];
  if (zones.some(({ telemetry }) => telemetry?.homeAssistant))
    routes.push(homeAssistantRoute(zones[0]!.swarm));
  if (plugs.length > 0)
    routes.push({ outgoing: ofPlugs('outgoing'), incoming: ofPlugs('incoming') });
  return routes;
}

function homeAssistantRoute(swarm: string): Route {
  const { state, availability } = problemSensorTopics(swarm);
  const outgoing = ['homeassistant/device/+/config', state, availability];
  const incoming = ['homeassistant/status'];
  for (const kind of ['robots', 'pads'] as const) {
    const member = `roost/${swarm}/${kind}/+`;
    outgoing.push(`${member}/availability`, `${member}/state`);
    incoming.push(...buttonCommands(kind).map((name) => `${member}/cmd/${name}`));
  }
  return { outgoing, incoming, availability };
}
