/**
 * Converts Roost's description of an entity into a component of a Home Assistant discovery message
 * (home-assistant.io, MQTT integration: "Device discovery payload", sensor, binary_sensor, button).
 */

import type { OrderName } from '../../../src/roles/index.ts';
import { availabilityTopic, commandTopic, stateTopic, type TopicOwner } from '../topics.ts';

/** One entry of `components`. */
export type Component = Readonly<Record<string, unknown>>;

/** Where an entity is listed, and how. */
interface Look {
  readonly icon?: string | undefined;
  /** `diagnostic` describes the swarm's internals, and `config` is apart from the controls. */
  readonly category?: 'diagnostic' | 'config' | undefined;
}

export interface Entity extends Look {
  readonly platform: 'sensor' | 'binary_sensor' | 'button';
  /** Part of the entity's ids, so it must never change. For a button, the command that it sends. */
  readonly key: string;
  /** The display name. Home Assistant prefixes it with the device name. */
  readonly name: string;
  /** The keys of its platform. `source` says where the state is, and when it expires. */
  keys(member: TopicOwner, source: Component): Component;
}

interface SensorDetails extends Look {
  readonly device_class?: 'battery' | 'duration' | 'enum';
  /** The possible values of an enum. */
  readonly options?: readonly string[];
  readonly unit_of_measurement?: string;
  /** A template that makes the entity's attributes from the state. */
  readonly attributes?: string;
}

/** For a numeric measurement, of which Home Assistant keeps statistics. */
export const MEASURED = { state_class: 'measurement', suggested_display_precision: 0 } as const;

export function sensor(key: string, name: string, template: string, more: SensorDetails): Entity {
  const { icon, category, attributes, ...kind } = more;
  const keys: Entity['keys'] = (_, source) => ({
    ...kind,
    value_template: template,
    ...source,
    ...(attributes && {
      json_attributes_topic: source.state_topic,
      json_attributes_template: attributes,
    }),
  });
  return { platform: 'sensor', key, name, icon, category, keys };
}

interface BinaryDetails extends Look {
  readonly device_class?: 'battery_charging' | 'occupancy' | 'power' | 'problem';
}

export const ON_OFF = { payload_on: 'ON', payload_off: 'OFF' } as const;

export function binarySensor(
  key: string,
  name: string,
  template: string,
  more: BinaryDetails,
): Entity {
  const { icon, category, ...kind } = more;
  const keys: Entity['keys'] = (_, source) => ({
    ...kind,
    ...source,
    value_template: template,
    ...ON_OFF,
  });
  return { platform: 'binary_sensor', key, name, icon, category, keys };
}

export function button(key: OrderName, name: string, icon: string, category?: 'config'): Entity {
  const keys: Entity['keys'] = (member) => ({
    command_topic: commandTopic(member, key),
    // Home Assistant does not expose who pressed the button.
    payload_press: JSON.stringify({ by: 'Home Assistant' }),
    qos: 1,
    // Members refuse retained commands, which would run again after every reconnect.
    retain: false,
  });
  return { platform: 'button', key, name, icon, category, keys };
}

/** Must be unique and stable: Home Assistant attaches custom names and history to this id. */
export function uniqueId({ swarm, id }: TopicOwner, key?: string): string {
  return ['roost', swarm, id, ...(key === undefined ? [] : [key])].join('_');
}

/** A sensor becomes unavailable after `expiryMs` without a state. Buttons cannot expire. */
export function componentOf(member: TopicOwner, entity: Entity, expiryMs: number): Component {
  const { platform, key, name, icon, category } = entity;
  const source = { state_topic: stateTopic(member), expire_after: Math.ceil(expiryMs / 1000) };
  return {
    platform,
    unique_id: uniqueId(member, key),
    // A readable suggestion. Home Assistant appends a number if it is taken.
    default_entity_id: `${platform}.${slug([member.swarm, member.id, key].join('_'))}`,
    name,
    ...(icon && { icon }),
    ...(category && { entity_category: category }),
    availability: availabilityAt(availabilityTopic(member)),
    availability_mode: 'latest',
    ...entity.keys(member, source),
  };
}

export function availabilityAt(topic: string): object[] {
  return [{ topic, payload_available: 'online', payload_not_available: 'offline' }];
}

/** Entity ids allow only lower-case letters, digits and single underscores between them. */
export function slug(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_/, '');
}
