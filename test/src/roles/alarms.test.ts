import { expect, test } from 'vitest';
import { RobotAlarms } from '../../../src/roles/robot-alarms.ts';
import type { Role, RoleOutput } from '../../../src/roles/role.ts';
import { rosterOf } from '../protocol/stage.ts';
import { NO_MAJORITY, OCCUPIED_WITHOUT_LEASE } from './alarms.ts';
import { padActor, RobotActor } from './stage.ts';

function codesOf({ outputs }: { readonly outputs: readonly RoleOutput[]; readonly role: Role }) {
  return outputs.flatMap((output) =>
    output.do === 'event' && output.event.event === 'alarm' ? [output.event.code] : [],
  );
}

test("the code, pad and text of each of a robot's own alarms", () => {
  const raised: string[] = [];
  const alarms = new RobotAlarms(rosterOf({ pads: 2 }), 0, ({ code, pad, reason }) =>
    raised.push(`${code} ${pad ?? '-'} ${reason}`),
  );
  alarms.parked(8.5, 'needs help');
  alarms.chargeStalled(0, 'no-charge');
  alarms.chargeStalled(1, 'no-gain');
  alarms.cannotDock(0);
  alarms.timedOut(1, 310_000);
  alarms.hasNoTurn(null);
  alarms.doesNotLeave(0);
  for (const problem of ['biased', 'erratic', 'frozen'] as const) alarms.noteGauge(problem);
  alarms.noteDockSignal(true);
  expect(raised).toMatchInlineSnapshot(`
    [
      "battery-critical - battery at 8 %: r1 has parked and needs help",
      "no-charge 0 no charge flows on p1; check the contacts, fuse and charger",
      "gauge-not-rising 1 current is flowing on p2, but the battery gauge does not rise",
      "dock-missed 0 r1 cannot dock at p1: it misses the contacts",
      "approach-timeout 1 r1 did not reach p2 within 310 s, so its turn was canceled",
      "docked-out-of-turn - r1 docked at a pad out of turn and was told to leave",
      "blocking-pad 0 r1 was told to leave, but is still blocking p1",
      "gauge-biased - the battery gauge of r1 reads too high on the charger, so charging time is estimated",
      "gauge-erratic - the battery gauge of r1 is giving erratic readings",
      "gauge-frozen - the battery gauge of r1 has not changed during a long period of work",
      "dock-signal-erratic - the dock sensor of r1 keeps triggering while the robot is not docked",
    ]
  `);
});

test('the wording of the other alarms that tests wait for', () => {
  expect([NO_MAJORITY, OCCUPIED_WITHOUT_LEASE]).toMatchInlineSnapshot(`
    [
      "cannot reach a majority of the robots; there is no leader, but each pad still serves the robots that can reach it",
      "the pad is blocked: something is on its contacts without a lease",
    ]
  `);
});

test("a robot passes its body's codes on, in events and in its state", () => {
  const robot = new RobotActor({
    fault: 'a',
    faultCode: 'stuck-on-pad',
    alarm: 'b',
    alarmCode: 'program-alarm',
  });
  expect(codesOf(robot)).toEqual(['stuck-on-pad', 'program-alarm']);
  expect(robot.role.describe()).toMatchObject({
    faultCode: 'stuck-on-pad',
    alarmCode: 'program-alarm',
  });
});

test('a problem without a code gets a generic one, and no problem has none', () => {
  expect(new RobotActor({ fault: 'a', alarm: 'b' }).role.describe()).toMatchObject({
    faultCode: 'other-fault',
    alarmCode: 'other-alarm',
  });
  expect(padActor(null, 'a').role.describe()).toMatchObject({
    faultCode: 'other-fault',
    alarm: null,
  });
  for (const { role } of [new RobotActor(), padActor()])
    expect(Object.keys(role.describe()).join()).not.toMatch(/Code|alarmPad/);
});

test('the codes of a blocked pad and of a missing majority', () => {
  const pad = padActor(true);
  expect([codesOf(pad), pad.role.describe().alarmCode]).toEqual([['pad-blocked'], 'pad-blocked']);
  expect(codesOf(new RobotActor().wait(60_000))).toEqual(['no-majority']);
});
