/**
 * The texts of alarms that tests wait for. They come from the product, so that the wording is
 * pinned in alarms.test.ts only.
 */

import { alarmText } from '../../../src/protocol/index.ts';
import { padActor, RobotActor } from './stage.ts';

/** How `take` shows an alarm. */
export const ALARM = '* alarm reason=';

function firstAlarm(actor: { take(pattern: RegExp): string[] }): string {
  const [line] = actor.take(/^\* alarm/);
  if (line === undefined) throw new Error('no alarm was raised');
  return line.slice(ALARM.length);
}

export const OCCUPIED_WITHOUT_LEASE: string = firstAlarm(padActor(true));
/** In a swarm whose pads have controllers. */
export const NO_MAJORITY: string = firstAlarm(new RobotActor().wait(60_000));
export const NO_CHARGE: string = alarmText('no-charge', 'r1', 'p1');
export const NO_GAIN: string = alarmText('gauge-not-rising', 'r1', 'p1');
export const CANNOT_DOCK: string = alarmText('dock-missed', 'r1', 'p1');
export const BLOCKING: string = alarmText('blocking-pad', 'r1', 'p1');
