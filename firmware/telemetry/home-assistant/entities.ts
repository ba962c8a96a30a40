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
import { type AnnouncedMember, binarySensor, button, type Entity, sensor } from './entity.ts';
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
const SECONDS = { deviceClass: 'duration', unit: 's' } as const;

export function entitiesOf({ kind, id }: Pick<AnnouncedMember, 'kind' | 'id'>): readonly Entity[] {
  return kind === 'robots' ? robotEntities() : padEntities(id);
}

/** The commands that Home Assistant sends to this kind of member. */
export function buttonCommands(kind: AnnouncedMember['kind']): OrderName[] {
  return entitiesOf({ kind, id: '' }).flatMap((entity) =>
    entity.platform === 'button' ? entity.key : [],
  );
}

export function robotEntities(): readonly Entity[] {
  return [
    sensor('battery', 'Battery', field('battery'), {
      deviceClass: 'battery',
      unit: '%',
      isMeasured: true,
    }),
    binarySensor('charging', 'Charging', CHARGING, { deviceClass: 'battery_charging' }),
    phase(Object.keys(ROBOT_PHASES), 'mdi:robot'),
    sensor('queue_place', 'Queue position', QUEUE_POSITION, {
      icon: 'mdi:human-queue',
      isMeasured: true,
    }),
    binarySensor('available', 'Available', onOff('available'), { icon: 'mdi:robot-happy' }),
    sensor('unavailable_reason', 'Unavailable because', field('unavailableReason'), {
      deviceClass: 'enum',
      options: UNAVAILABLE_REASONS,
    }),
    sensor('available_in', 'Available in', field('availableInSeconds'), SECONDS),
    sensor('charge_time_left', 'Charging time left', field('chargeSecondsLeft'), SECONDS),
    binarySensor('held', 'On hold', onOff('held'), { icon: 'mdi:hand-back-right' }),
    binarySensor('parked', 'Parked', isPresent('parkedBy'), { icon: 'mdi:parking' }),
    binarySensor('disabled', 'Disabled', isPresent('disabled'), { icon: 'mdi:robot-off' }),
    button('charge', 'Charge now', 'mdi:battery-charging'),
    button('release', 'Leave pad', 'mdi:exit-run'),
    button('hold', 'Hold', 'mdi:pause', { isSetting: true }),
    button('park', 'Park', 'mdi:parking', { isSetting: true }),
    button('resume', 'Resume', 'mdi:play', { isSetting: true }),
    button('disable', 'Take out of service', 'mdi:robot-off', { isSetting: true }),
    button('enable', 'Return to service', 'mdi:robot', { isSetting: true }),
    ...commonEntities(),
  ];
}

/** There is no release button: releasing a pad needs a reason, which a button cannot give. */
export function padEntities(id: string): readonly Entity[] {
  return [
    binarySensor('occupied', 'Occupied', padOccupied(id), { deviceClass: 'occupancy' }),
    sensor('robot', 'Robot', padRobot(id), { icon: 'mdi:robot' }),
    sensor('queue_length', 'Queue', padQueueLength(id), {
      icon: 'mdi:human-queue',
      unit: 'robots',
      isMeasured: true,
    }),
    phase(PAD_PHASES, 'mdi:ev-station'),
    binarySensor('power', 'Power', onOff('power'), { deviceClass: 'power' }),
    ...commonEntities(),
  ];
}

function phase(options: readonly string[], icon: string): Entity {
  return sensor('phase', 'Phase', field('phase'), { icon, deviceClass: 'enum', options });
}

function commonEntities(): readonly Entity[] {
  return [
    binarySensor('problem', 'Problem', PROBLEM, { deviceClass: 'problem', isDiagnostic: true }),
    sensor('alarm', 'Alarm', ALARM, {
      icon: 'mdi:alert',
      isDiagnostic: true,
      attributes: ALARM_LIST,
    }),
    sensor('alarm_code', 'Alarm code', ALARM_CODE, { icon: 'mdi:alert-box', isDiagnostic: true }),
    sensor('leader', 'Leader', field('leader'), { icon: 'mdi:crown', isDiagnostic: true }),
    sensor('epoch', 'Epoch', field('epoch'), { icon: 'mdi:counter', isDiagnostic: true }),
  ];
}
