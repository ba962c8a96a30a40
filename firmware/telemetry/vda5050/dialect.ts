/**
 * The differences between VDA 5050 2.1 and 3.0 as data: names of topics, fields, states and errors.
 * All other code in this folder serves both versions.
 */

import type { VdaVersion } from '../../settings/swarm-config.ts';

export interface Dialect {
  /** The version in each message header. */
  readonly version: string;
  /** The first two levels of every topic. */
  readonly topicRoot: string;
  /** The connection state in the last will. */
  readonly connectionBroken: string;
  readonly actionDescription: 'actionDescription' | 'actionDescriptor';
  /** The blocking types that the schema allows for an instant action. */
  readonly blockingTypes: readonly string[];
  /** The array of the state message that lists instant actions. */
  readonly instantActionStates: 'actionStates' | 'instantActionStates';
  readonly actionResult: 'resultDescription' | 'actionResult';
  readonly infoDescription: 'infoDescription' | 'infoDescriptor';
  /** The object with the battery's state, and its field for the level. */
  readonly battery: readonly [string, string];
  readonly emergencyStop: 'eStop' | 'activeEmergencyStop';
  /** The operating mode of a robot that has not joined its swarm yet. */
  readonly startupMode: string;
  /** The error level that needs immediate attention although the robot can continue. */
  readonly urgent: string;
  /** The error for dropped action states. Null in 2.1, which has no action that would clear it. */
  readonly actionStatesFull: string | null;
  readonly errors: Readonly<Record<ErrorName, string>>;
}

/**
 * The first four are responses to messages. Version 3.0 defines their names, but 2.1 only
 * `validationError`, `orderError` and `noOrderToCancel`. The last five are the robot's own errors.
 */
export type ErrorName =
  | 'malformed'
  | 'unsupportedAction'
  | 'noOrderToCancel'
  | 'orderRefused'
  | 'chargingFailed'
  | 'fault'
  | 'alarm'
  | 'batteryUnknown'
  | 'outsider';

const DIALECTS: Readonly<Record<VdaVersion, Dialect>> = {
  '2.1': {
    version: '2.1.0',
    topicRoot: 'uagv/v2',
    connectionBroken: 'CONNECTIONBROKEN',
    actionDescription: 'actionDescription',
    blockingTypes: ['NONE', 'SOFT', 'HARD'],
    instantActionStates: 'actionStates',
    actionResult: 'resultDescription',
    infoDescription: 'infoDescription',
    battery: ['batteryState', 'batteryCharge'],
    emergencyStop: 'eStop',
    startupMode: 'AUTOMATIC',
    urgent: 'WARNING',
    actionStatesFull: null,
    errors: {
      malformed: 'validationError',
      unsupportedAction: 'instantActionError',
      noOrderToCancel: 'noOrderToCancel',
      orderRefused: 'orderError',
      chargingFailed: 'chargingFailed',
      fault: 'robotFault',
      alarm: 'robotAlarm',
      batteryUnknown: 'batteryUnknown',
      outsider: 'robotOutsider',
    },
  },
  '3.0': {
    version: '3.0.0',
    topicRoot: 'vda5050/v3',
    connectionBroken: 'CONNECTION_BROKEN',
    actionDescription: 'actionDescriptor',
    blockingTypes: ['NONE'],
    instantActionStates: 'instantActionStates',
    actionResult: 'actionResult',
    infoDescription: 'infoDescriptor',
    battery: ['powerSupply', 'stateOfCharge'],
    emergencyStop: 'activeEmergencyStop',
    startupMode: 'STARTUP',
    urgent: 'URGENT',
    actionStatesFull: 'INSTANT_ACTION_STATES_FULL',
    errors: {
      malformed: 'VALIDATION_FAILURE',
      unsupportedAction: 'INVALID_INSTANT_ACTION',
      noOrderToCancel: 'NO_ORDER_TO_CANCEL',
      orderRefused: 'INVALID_ORDER',
      chargingFailed: 'CHARGING_FAILED',
      fault: 'ROBOT_FAULT',
      alarm: 'ROBOT_ALARM',
      batteryUnknown: 'BATTERY_UNKNOWN',
      outsider: 'ROBOT_OUTSIDER',
    },
  },
};

export function dialectOf(version: VdaVersion): Dialect {
  return DIALECTS[version];
}
