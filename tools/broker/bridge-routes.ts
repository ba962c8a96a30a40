/** The topics that cross the bridge. They also define the rights of its account on the hub. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  availabilityTopic,
  buttonCommands,
  commandTopic,
  DISCOVERY_FILTER,
  HOME_ASSISTANT_STATUS,
  problemSensorTopics,
  stateTopic,
} from '../../firmware/telemetry/index.ts';
import { DIALECTS } from '../../hardware/plug/plug-pad.ts';

export const BRIDGE_USER = 'bridge';

export type Right = readonly [access: 'read' | 'write' | 'readwrite', topic: string];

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
    .filter((board) => board.kind === 'plug')
    .filter(({ broker }) => broker === null)
    .map(({ plug, topic, outlet }) => DIALECTS[plug](topic, outlet));
  const routes: Route[] = [];
  if (zones.some(({ telemetry }) => telemetry?.homeAssistant))
    routes.push(homeAssistantRoute(zones[0]!.swarm));
  if (plugs.length > 0)
    routes.push({
      outgoing: [...new Set(plugs.map(({ commandTopic }) => commandTopic))],
      incoming: [...new Set(plugs.flatMap(({ topics }) => topics))],
    });
  return routes;
}

function homeAssistantRoute(swarm: string): Route {
  const topicsTo = (wanted: Right[0]): string[] =>
    homeAssistantRights(swarm).flatMap(([access, topic]) => (access === wanted ? topic : []));
  return {
    outgoing: [DISCOVERY_FILTER, ...topicsTo('read')],
    incoming: [HOME_ASSISTANT_STATUS, ...topicsTo('write')],
    availability: problemSensorTopics(swarm).availability,
  };
}

/** What Home Assistant does with the swarm's topics, directly or through the bridge. */
export function homeAssistantRights(swarm: string): Right[] {
  const { state, availability } = problemSensorTopics(swarm);
  const rights: Right[] = [
    ['read', state],
    ['read', availability],
  ];
  for (const kind of ['robots', 'pads'] as const) {
    const member = { swarm, kind, id: '+' };
    rights.push(['read', availabilityTopic(member)], ['read', stateTopic(member)]);
    for (const name of buttonCommands(kind)) rights.push(['write', commandTopic(member, name)]);
  }
  return rights;
}
