/** The topics from which the view of a swarm is built. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { allRobots, hasController } from '../../src/protocol/index.ts';
import { acknowledgementTopic } from '../ingest/topic.ts';

/** RabbitMQ stores each subscription, which is slow, so commands ask only for what they need. */
interface Selection {
  readonly members?: readonly string[] | undefined;
  readonly ignoresAlarms?: boolean;
}

/**
 * The retained topics of the swarm file's members, for a link's `retainedTopics`. Availability comes
 * first, because it matters most.
 */
export function retainedTopicsOf(
  zones: readonly SwarmConfig[],
  { members: only, ignoresAlarms }: Selection = {},
): string[] {
  const { swarm } = zones[0]!;
  const isWanted = (id: string) => only?.includes(id) ?? true;
  const robots = new Set(
    zones.flatMap(({ roster }) => allRobots(roster).map(({ id }) => id)).filter(isWanted),
  );
  const pads = zones
    .flatMap(({ roster }) => roster.pads)
    .filter((pad) => hasController(pad) && isWanted(pad.id))
    .map(({ id }) => id);
  const members = [...[...robots].map((id) => `robots/${id}`), ...pads.map((id) => `pads/${id}`)];
  return [
    ...members.map((member) => `roost/${swarm}/${member}/availability`),
    ...members.map((member) => `roost/${swarm}/${member}/state`),
    ...(ignoresAlarms ? [] : [...robots, ...pads]).map((id) => acknowledgementTopic(swarm, id)),
  ];
}
