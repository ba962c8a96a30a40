/**
 * The Home Assistant entities of a robot and a pad. Home Assistant stores the keys in its database,
 * so add keys but never rename them.
 */

import type { OrderName, PadPhase, Phase } from '../../../src/roles/index.ts';
import type { AnnouncedMember, Entity } from './entity.ts';
import {
  ALARM,
  ALARM_CODE,
  ALARM_LIST,
  CHARGING,
  field,
  isPresent,
  onOff,
  PROBLEM,
  padOccupied,
  padQueueLength,
  padRobot,
  QUEUE_POSITION,
} from './templates.ts';

/** A record, so that the compiler checks for completeness. Home Assistant drops unlisted states. */
const ROBOT_PHASES: Readonly<Record<Phase, true>> = {
  working: true,
  parked: true,
  requesting: true,
  waiting: true,
  approaching: true,
  charging: true,
  leaving: true,
  fault: true,
};
const PAD_PHASES = ['free', 'leased', 'held', 'draining'] as const satisfies PadPhase[];

export function entitiesOf({ kind, id }: Pick<AnnouncedMember, 'kind' | 'id'>): readonly Entity[] {
  return kind === 'robots' ? robotEntities() : padEntities(id);
}

/** The commands that Home Assistant sends to this kind of member. */
export function buttonCommands(kind: AnnouncedMember['kind']): OrderName[] {
  return entitiesOf({ kind, id: '' }).flatMap((entity) =>
    entity.platform === 'button' ? entity.verb : [],
  );
}

export function robotEntities(): readonly Entity[] {
  return [
    {
      platform: 'sensor',
      key: 'battery',
      name: 'Battery',
      deviceClass: 'battery',
      unit: '%',
      isMeasured: true,
      template: field('battery'),
    },
    {
      platform: 'binary_sensor',
      key: 'charging',
      name: 'Charging',
      deviceClass: 'battery_charging',
      template: CHARGING,
    },
    phase(Object.keys(ROBOT_PHASES), 'mdi:robot'),
    {
      platform: 'sensor',
      key: 'queue_place',
      name: 'Queue position',
      icon: 'mdi:human-queue',
      isMeasured: true,
      template: QUEUE_POSITION,
    },
    {
      platform: 'binary_sensor',
      key: 'held',
      name: 'On hold',
      icon: 'mdi:hand-back-right',
      template: onOff('held'),
    },
    {
      platform: 'binary_sensor',
      key: 'parked',
      name: 'Parked',
      icon: 'mdi:parking',
      template: isPresent('parkedBy'),
    },
    {
      platform: 'binary_sensor',
      key: 'disabled',
      name: 'Disabled',
      icon: 'mdi:robot-off',
      template: isPresent('disabled'),
    },
    {
      platform: 'button',
      key: 'charge',
      name: 'Charge now',
      icon: 'mdi:battery-charging',
      verb: 'charge',
    },
    {
      platform: 'button',
      key: 'release',
      name: 'Leave pad',
      icon: 'mdi:exit-run',
      verb: 'release',
    },
    {
      platform: 'button',
      key: 'hold',
      name: 'Hold',
      icon: 'mdi:pause',
      verb: 'hold',
      isSetting: true,
    },
    {
      platform: 'button',
      key: 'park',
      name: 'Park',
      icon: 'mdi:parking',
      verb: 'park',
      isSetting: true,
    },
    {
      platform: 'button',
      key: 'resume',
      name: 'Resume',
      icon: 'mdi:play',
      verb: 'resume',
      isSetting: true,
    },
    {
      platform: 'button',
      key: 'disable',
      name: 'Take out of service',
      icon: 'mdi:robot-off',
      verb: 'disable',
      isSetting: true,
    },
    {
      platform: 'button',
      key: 'enable',
      name: 'Return to service',
      icon: 'mdi:robot',
      verb: 'enable',
      isSetting: true,
    },
    ...commonEntities(),
  ];
}

/** There is no release button: releasing a pad needs a reason, which a button cannot give. */
export function padEntities(id: string): readonly Entity[] {
  return [
    {
      platform: 'binary_sensor',
      key: 'occupied',
      name: 'Occupied',
      deviceClass: 'occupancy',
      template: padOccupied(id),
    },
    {
      platform: 'sensor',
      key: 'robot',
      name: 'Robot',
      icon: 'mdi:robot',
      template: padRobot(id),
    },
    {
      platform: 'sensor',
      key: 'queue_length',
      name: 'Queue',
      icon: 'mdi:human-queue',
      unit: 'robots',
      isMeasured: true,
      template: padQueueLength(id),
    },
    phase(PAD_PHASES, 'mdi:ev-station'),
    {
      platform: 'binary_sensor',
      key: 'power',
      name: 'Power',
      deviceClass: 'power',
      template: onOff('power'),
    },
    ...commonEntities(),
  ];
}

function phase(options: readonly string[], icon: string): Entity {
  const template = field('phase');
  return {
    platform: 'sensor',
    key: 'phase',
    name: 'Phase',
    icon,
    deviceClass: 'enum',
    options,
    template,
  };
}

function commonEntities(): readonly Entity[] {
  return [
    {
      platform: 'binary_sensor',
      key: 'problem',
      name: 'Problem',
      deviceClass: 'problem',
      isDiagnostic: true,
      template: PROBLEM,
    },
    {
      platform: 'sensor',
      key: 'alarm',
      name: 'Alarm',
      icon: 'mdi:alert',
      isDiagnostic: true,
      template: ALARM,
      attributes: ALARM_LIST,
    },
    {
      platform: 'sensor',
      key: 'alarm_code',
      name: 'Alarm code',
      icon: 'mdi:alert-box',
      isDiagnostic: true,
      template: ALARM_CODE,
    },
    {
      platform: 'sensor',
      key: 'leader',
      name: 'Leader',
      icon: 'mdi:crown',
      isDiagnostic: true,
      template: field('leader'),
    },
    {
      platform: 'sensor',
      key: 'epoch',
      name: 'Epoch',
      icon: 'mdi:counter',
      isDiagnostic: true,
      template: field('epoch'),
    },
  ];
}
