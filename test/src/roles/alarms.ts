/**
 * The texts of alarms that tests wait for. They come from the product, so that the wording is
 * pinned in alarms.test.ts only.
 */

import { RobotAlarms } from '../../../src/roles/robot-alarms.ts';
import { rosterOf } from '../protocol/stage.ts';
import { padActor, RobotActor } from './stage.ts';

/** How `take` shows an alarm. */
export const ALARM = '* alarm reason=';

function firstAlarm(actor: { take(pattern: RegExp): string[] }): string {
  const [line] = actor.take(/^\* alarm/);
  if (line === undefined) throw new Error('no alarm was raised');
  return line.slice(ALARM.length);
}

function robotAlarm(raise: (alarms: RobotAlarms) => void): string {
  const alarms = new RobotAlarms(rosterOf({}), 0, () => {});
  raise(alarms);
  return alarms.shown!.reason;
}

export const OCCUPIED_WITHOUT_LEASE: string = firstAlarm(padActor(true));
/** In a swarm whose pads have controllers. */
export const NO_MAJORITY: string = firstAlarm(new RobotActor().wait(60_000));
export const NO_CHARGE: string = robotAlarm((alarms) => alarms.chargeStalled(0, 'no-charge'));
export const NO_GAIN: string = robotAlarm((alarms) => alarms.chargeStalled(0, 'no-gain'));
export const CANNOT_DOCK: string = robotAlarm((alarms) => alarms.cannotDock(0));
export const BLOCKING: string = robotAlarm((alarms) => alarms.doesNotLeave(0));
