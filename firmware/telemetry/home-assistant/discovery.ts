/**
 * A member's discovery message for Home Assistant: one device with all its entities
 * (home-assistant.io, MQTT integration: "Device discovery payload").
 */

import { STATE_EXPIRY_MS } from '../state-publisher.ts';
import type { TopicOwner } from '../topics.ts';
import { entitiesOf } from './entities.ts';
import { type Component, componentOf, uniqueId } from './entity.ts';

interface DiscoveryOptions {
  readonly member: TopicOwner;
  /** The display name. No identifier depends on it. */
  readonly name?: string | undefined;
  /** Id of the member's gateway, or null. */
  readonly via: string | null;
  /** The version of Roost. */
  readonly version: string | null;
  /** How long a state stays valid, if the member reports less often than over MQTT. */
  readonly expiryMs?: number | undefined;
}

export interface Discovery {
  readonly topic: string;
  readonly payload: DiscoveryPayload;
}

interface DiscoveryPayload {
  readonly device: Readonly<Record<string, unknown>>;
  readonly origin: Readonly<Record<string, unknown>>;
  readonly components: Readonly<Record<string, Component>>;
}

/** Home Assistant allows only letters, digits, - and _ here, and ids contain nothing else. */
export function discoveryTopic({ swarm, id }: Pick<TopicOwner, 'swarm' | 'id'>): string {
  return `homeassistant/device/${swarm}_${id}/config`;
}

export function discoveryOf(options: DiscoveryOptions): Discovery {
  const { member, name, via, version, expiryMs = STATE_EXPIRY_MS } = options;
  const { swarm, kind, id } = member;
  const entities = entitiesOf(member);
  const softwareVersion = version === null ? {} : { sw_version: version };
  return {
    topic: discoveryTopic(member),
    payload: {
      device: {
        identifiers: [uniqueId(member)],
        name: name ?? `${swarm} ${id}`,
        manufacturer: 'Roost',
        model: kind === 'robots' ? 'Robot' : 'Charging pad',
        ...softwareVersion,
        ...(via === null ? {} : { via_device: uniqueId({ ...member, id: via }) }),
      },
      origin: { name: 'Roost', ...softwareVersion },
      components: Object.fromEntries(
        entities.map((entity) => [entity.key, componentOf(member, entity, expiryMs)]),
      ),
    },
  };
}
