/** What a robot concludes from a visit: backoffs, alarms, its priority and its rates. */

import { expect, test } from 'vitest';
import type { BodyReport } from '../../../../src/roles/body.ts';
import * as msg from '../../protocol/messages.ts';
import { fence } from '../../protocol/stage.ts';
import { MINUTE_MS } from '../decisions/situation.ts';
import { RobotActor } from '../stage.ts';

const phaseOf = (robot: RobotActor) => robot.role.describe().phase;
const alarmsOf = (robot: RobotActor) => robot.role.describe().alarms?.map(({ code }) => code);
const undock = (robot: RobotActor) =>
  robot.body({ place: 'leaving' }).body({ place: 'away', charging: null });
const dock = (robot: RobotActor, report: Partial<BodyReport>) =>
  robot
    .renew()
    .body({ place: 'approaching' })
    .body({ place: 'docked', ...report });

/** Runs until the phase changes. Returns the minutes that this took. */
function finishPhase(robot: RobotActor): number {
  const [phase, sinceMs] = [phaseOf(robot), robot.now];
  while (phaseOf(robot) === phase && robot.now < sinceMs + 60 * MINUTE_MS) robot.stay(1000);
  return Math.round((robot.now - sinceMs) / MINUTE_MS);
}

function backOffMinutes(robot: RobotActor): number {
  finishPhase(robot);
  return finishPhase(undock(robot));
}

test('the backoff from a pad without current doubles until the pad charges again', () => {
  const robot = RobotActor.charging({ batteryPercent: 31 }).body({ charging: false });
  expect(backOffMinutes(robot)).toBe(1);
  expect(backOffMinutes(dock(robot, { charging: false }))).toBe(2);
  undock(dock(robot, { charging: true }).body({ batteryPercent: 90 })).body({ batteryPercent: 31 });
  expect(backOffMinutes(dock(robot, { charging: false }))).toBe(1);
});

test('the backoff after a gauge that did not rise is the time for 5 points', () => {
  const robot = RobotActor.charging({ batteryPercent: 31 }).body({ charging: true });
  expect(backOffMinutes(robot.stay(11 * MINUTE_MS).body({ charging: false }))).toBe(10);
  expect(alarmsOf(robot)).toEqual(['gauge-not-rising']);
});

test('a critical robot whose visit has gained nothing requests with urgency 0 until its gauge moves', () => {
  const robot = RobotActor.charging({ batteryPercent: 7 });
  // r2 takes the token, so the robot has to send a request.
  finishPhase(robot.hear(1, msg.request(5)));
  finishPhase(undock(robot));
  expect(robot.take(/> request/).at(-1)).toContain('urgency=0');
  expect(
    robot
      .body({ batteryPercent: 6 })
      .take(/> request/)
      .at(-1),
  ).toContain('urgency=3');
});

test.each([
  [null, 'no-charge'],
  ['the battery is too hot', 'charge-paused'],
])('a visit without a reading or a gain (alarm: %s) ends with %s', (alarm, code) => {
  const robot = RobotActor.charging({ batteryPercent: 22 }).body({ batteryPercent: null, alarm });
  undock(robot.stay(5 * MINUTE_MS).command('release')).body({ batteryPercent: 20, alarm: null });
  expect(alarmsOf(robot)).toEqual([code]);
});

/** The activities for which the robot saves a rate after its visit. */
function ratesOf(robot: RobotActor): string[] {
  const { learned } = undock(robot.body({ batteryPercent: 90 }))
    .all('remember')
    .at(-1)!;
  return ['working', 'resting', 'charging'].filter((activity) => activity in learned.pointMs);
}

test.each<[string, Partial<BodyReport>, string[]]>([
  ['at work', { batteryPercent: 50 }, ['working']],
  ['in a queue', { batteryPercent: 34 }, ['resting']],
  ['on the way to the pad', { batteryPercent: 34, place: 'approaching' }, []],
  ['during a fault', { batteryPercent: 50, fault: 'a wheel is blocked' }, []],
])('a level that falls %s teaches only the matching rate', (_, report, rates) => {
  const robot = new RobotActor({ ...report, place: 'away' }).body(report);
  for (let used = 1; used <= 10; used += 1)
    robot.wait(5000).body({ batteryPercent: report.batteryPercent! - used });
  robot.body({ fault: null }).command('charge').admit();
  expect(ratesOf(dock(robot, {}))).toEqual(rates);
});

test.each([
  [true, ['charging']],
  [null, ['charging']],
  [false, []],
])('a level that rises on the pad with charging: %s teaches %j', (charging, rates) => {
  const robot = RobotActor.charging().body({ charging });
  for (let batteryPercent = 31; batteryPercent <= 40; batteryPercent += 1)
    robot.stay(5000).body({ batteryPercent });
  expect(ratesOf(robot)).toEqual(rates);
});

test.each([0, 3] as const)(
  'a dead pad raises no-charge by the third visit, while a robot of urgency %i waits',
  (urgency) => {
    const robot = RobotActor.charging({ batteryPercent: 31 });
    for (let n = 1; n <= 3; n += 1) {
      expect(phaseOf(robot)).toBe('charging');
      for (let seconds = 0; seconds < 3600 && phaseOf(robot) === 'charging'; seconds += 5)
        robot.hear(1, msg.request(5, n, { urgency })).stay(5000);
      finishPhase(undock(robot));
      dock(robot.offerToken(fence(1000 * n, 1)), {});
    }
    expect(alarmsOf(robot)).toEqual(['no-charge']);
  },
);
