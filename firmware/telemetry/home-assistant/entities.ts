/**
 * The Home Assistant entities of a robot and a pad. Home Assistant stores the keys in its database,
 * so add keys but never rename them.
 */

import {
  type OrderName,
  type PadPhase,
  type Phase,
  UNAVAILABLE_REASONS,
} from '../../../src/roles/index.ts';
import type { TopicOwner } from '../topics.ts';
import { binarySensor, button, type Entity, MEASURED, sensor } from './entity.ts';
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
const SECONDS = { device_class: 'duration', unit_of_measurement: 's' } as const;

export function entitiesOf({ kind, id }: Pick<TopicOwner, 'kind' | 'id'>): readonly Entity[] {
  return kind === 'robots' ? robotEntities() : padEntities(id);
}

/** The commands that Home Assistant sends to this kind of member. */
export function buttonCommands(kind: TopicOwner['kind']): OrderName[] {
  return entitiesOf({ kind, id: '' }).flatMap((entity) =>
    entity.platform === 'button' ? (entity.key as OrderName) : [],
  );
}

function robotEntities(): readonly Entity[] {
  return [
    sensor('battery', 'Battery', field('battery'), {
      device_class: 'battery',
      unit_of_measurement: '%',
      ...MEASURED,
    }),
    binarySensor('charging', 'Charging', CHARGING, { device_class: 'battery_charging' }),
    phase(Object.keys(ROBOT_PHASES), 'mdi:robot'),
    sensor('queue_place', 'Queue position', QUEUE_POSITION, {
      icon: 'mdi:human-queue',
      ...MEASURED,
    }),
    binarySensor('available', 'Available', onOff('available'), { icon: 'mdi:robot-happy' }),
    sensor('unavailable_reason', 'Unavailable because', field('unavailableReason'), {
      device_class: 'enum',
      options: UNAVAILABLE_REASONS,
    }),
    sensor('available_in', 'Available in', field('availableInSeconds'), SECONDS),
    sensor('charge_time_left', 'Charging time left', field('chargeSecondsLeft'), SECONDS),
    binarySensor('held', 'On hold', onOff('held'), { icon: 'mdi:hand-back-right' }),
    binarySensor('parked', 'Parked', isPresent('parkedBy'), { icon: 'mdi:parking' }),
    binarySensor('disabled', 'Disabled', isPresent('disabled'), { icon: 'mdi:robot-off' }),
    button('charge', 'Charge now', 'mdi:battery-charging'),
    button('release', 'Leave pad', 'mdi:exit-run'),
    button('hold', 'Hold', 'mdi:pause', 'config'),
    button('park', 'Park', 'mdi:parking', 'config'),
    button('resume', 'Resume', 'mdi:play', 'config'),
    button('disable', 'Take out of service', 'mdi:robot-off', 'config'),
    button('enable', 'Return to service', 'mdi:robot', 'config'),
    ...commonEntities(),
  ];
}

/** There is no release button: releasing a pad needs a reason, which a button cannot give. */
function padEntities(id: string): readonly Entity[] {
  return [
    binarySensor('occupied', 'Occupied', padOccupied(id), { device_class: 'occupancy' }),
    sensor('robot', 'Robot', padRobot(id), { icon: 'mdi:robot' }),
    sensor('queue_length', 'Queue', padQueueLength(id), {
      icon: 'mdi:human-queue',
      unit_of_measurement: 'robots',
      ...MEASURED,
    }),
    phase(PAD_PHASES, 'mdi:ev-station'),
    binarySensor('power', 'Power', onOff('power'), { device_class: 'power' }),
    ...commonEntities(),
  ];
}

function phase(options: readonly string[], icon: string): Entity {
  return sensor('phase', 'Phase', field('phase'), { icon, device_class: 'enum', options });
}

function commonEntities(): readonly Entity[] {
  const category = 'diagnostic';
  return [
    binarySensor('problem', 'Problem', PROBLEM, { device_class: 'problem', category }),
    sensor('alarm', 'Alarm', ALARM, {
      icon: 'mdi:alert',
      category,
      attributes: ALARM_LIST,
    }),
    sensor('alarm_code', 'Alarm code', ALARM_CODE, { icon: 'mdi:alert-box', category }),
    sensor('leader', 'Leader', field('leader'), { icon: 'mdi:crown', category }),
    sensor('epoch', 'Epoch', field('epoch'), { icon: 'mdi:counter', category }),
  ];
}
