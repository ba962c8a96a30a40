/**
 * Converts Roost's description of an entity into a component of a Home Assistant discovery message
 * (home-assistant.io, MQTT integration: "Device discovery payload", sensor, binary_sensor, button).
 */

import type { OrderName } from '../../../src/roles/index.ts';
import { availabilityTopic, commandTopic, stateTopic } from '../topics.ts';

export interface AnnouncedMember {
  readonly swarm: string;
  readonly kind: 'robots' | 'pads';
  readonly id: string;
}

interface EntityBase {
  /** Part of the entity's ids, so it must never change. */
  readonly key: string;
  /** The display name. Home Assistant prefixes it with the device name. */
  readonly name: string;
  readonly icon?: string;
  /** Describes the swarm's internals rather than the device's activity. */
  readonly isDiagnostic?: boolean;
}

interface SensorEntity extends EntityBase {
  readonly platform: 'sensor';
  readonly template: string;
  readonly deviceClass?: 'battery' | 'duration' | 'enum';
  /** The possible values of an enum. */
  readonly options?: readonly string[];
  readonly unit?: string;
  /** A template that makes the entity's attributes from the state. */
  readonly attributes?: string;
  /** A numeric measurement, for which Home Assistant keeps statistics. */
  readonly isMeasured?: boolean;
}

interface BinarySensorEntity extends EntityBase {
  readonly platform: 'binary_sensor';
  readonly template: string;
  readonly deviceClass?: 'battery_charging' | 'occupancy' | 'power' | 'problem';
}

interface ButtonEntity extends EntityBase {
  readonly platform: 'button';
  /** The command that it sends. */
  readonly key: OrderName;
  /** Listed under the device's configuration instead of its controls. */
  readonly isSetting?: boolean;
}

export type Entity = SensorEntity | BinarySensorEntity | ButtonEntity;

type Details<Of extends Entity> = Omit<Of, 'platform' | 'key' | 'name' | 'template'>;

export function sensor(
  key: string,
  name: string,
  template: string,
  more: Details<SensorEntity>,
): Entity {
  return { platform: 'sensor', key, name, template, ...more };
}

export function binarySensor(
  key: string,
  name: string,
  template: string,
  more: Details<BinarySensorEntity>,
): Entity {
  return { platform: 'binary_sensor', key, name, template, ...more };
}

export function button(
  key: OrderName,
  name: string,
  icon: string,
  more: Details<ButtonEntity> = {},
): Entity {
  return { platform: 'button', key, name, icon, ...more };
}

/** One entry of `components`. */
export type Component = Readonly<Record<string, unknown>>;

/** Must be unique and stable: Home Assistant attaches custom names and history to this id. */
export function uniqueId({ swarm, id }: AnnouncedMember, key?: string): string {
  return ['roost', swarm, id, ...(key === undefined ? [] : [key])].join('_');
}

/** A sensor becomes unavailable after `expiryMs` without a state. Buttons cannot expire. */
export function componentOf(member: AnnouncedMember, entity: Entity, expiryMs: number): Component {
  const { platform, key, name, icon } = entity;
  const common = {
    platform,
    unique_id: uniqueId(member, key),
    // A readable suggestion. Home Assistant appends a number if it is taken.
    default_entity_id: `${platform}.${slug([member.swarm, member.id, key].join('_'))}`,
    name,
    ...(icon === undefined ? {} : { icon }),
    ...categoryOf(entity),
    availability: [
      {
        topic: availabilityTopic(member),
        payload_available: 'online',
        payload_not_available: 'offline',
      },
    ],
    availability_mode: 'latest',
  };
  const source = { state_topic: stateTopic(member), expire_after: Math.ceil(expiryMs / 1000) };
  switch (entity.platform) {
    case 'sensor':
      return {
        ...common,
        ...sensorPart(entity),
        ...source,
        ...(entity.attributes && {
          json_attributes_topic: source.state_topic,
          json_attributes_template: entity.attributes,
        }),
      };
    case 'binary_sensor':
      return {
        ...common,
        ...(entity.deviceClass === undefined ? {} : { device_class: entity.deviceClass }),
        ...source,
        value_template: entity.template,
        payload_on: 'ON',
        payload_off: 'OFF',
      };
    case 'button':
      return {
        ...common,
        command_topic: commandTopic(member, entity.key),
        payload_press: PRESSED,
        qos: 1,
        // Members refuse retained commands, which would run again after every reconnect.
        retain: false,
      };
  }
}

/** The command payload. Home Assistant does not expose who pressed the button. */
const PRESSED = JSON.stringify({ by: 'Home Assistant' });

function sensorPart({ deviceClass, options, unit, isMeasured, template }: SensorEntity): object {
  return {
    ...(deviceClass === undefined ? {} : { device_class: deviceClass }),
    ...(options === undefined ? {} : { options }),
    ...(unit === undefined ? {} : { unit_of_measurement: unit }),
    ...(isMeasured ? { state_class: 'measurement', suggested_display_precision: 0 } : {}),
    value_template: template,
  };
}

function categoryOf(entity: Entity): object {
  if (entity.isDiagnostic) return { entity_category: 'diagnostic' };
  if (entity.platform === 'button' && entity.isSetting) return { entity_category: 'config' };
  return {};
}

/** Entity ids allow only lower-case letters, digits and single underscores between them. */
function slug(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_/, '');
}
