import { expect, test } from 'vitest';
import { fixText } from '../../../src/protocol/fix.ts';
import { ALARM_CODES, alarmFix, alarmText } from '../../../src/protocol/index.ts';
import type { Role, RoleOutput } from '../../../src/roles/role.ts';
import { fence } from '../protocol/stage.ts';
import { BLOCKING, NO_MAJORITY, OCCUPIED_WITHOUT_LEASE } from './alarms.ts';
import { padActor, RobotActor } from './stage.ts';

function codesOf({ outputs }: { readonly outputs: readonly RoleOutput[]; readonly role: Role }) {
  return outputs.flatMap((output) =>
    output.do === 'event' && output.event.event === 'alarm' ? [output.event.code] : [],
  );
}

test('messages have the names of the member and the pad, and no Markdown', () => {
  const texts = ALARM_CODES.flatMap((code) => [
    alarmText(code, 'r1'),
    fixText(alarmFix(code, 'r1', 'p1')),
  ]);
  expect(texts.filter((text) => /[`*{}]/.test(text))).toEqual([]);
  expect(alarmText('no-charge', '$&', 'p1')).toContain('$&');
  expect(alarmFix('pad-blocked', 'p1')).toContainEqual({ command: 'charge', member: 'p1' });
});

test("a robot's state lists every alarm, and `alarm` is the most severe", () => {
  const robot = RobotActor.charging({ alarm: 'the bin is full', alarmCode: 'program-alarm' });
  robot.body({ batteryPercent: 5 }).command('release').stay(1000);
  const { alarmCode, alarmPad, alarms } = robot.role.describe();
  expect([alarmCode, alarmPad]).toEqual(['blocking-pad', 'p1']);
  expect(alarms).toEqual([
    { code: 'blocking-pad', reason: BLOCKING, pad: 'p1' },
    { code: 'program-alarm', reason: 'the bin is full' },
  ]);
  const later = robot.body({ place: 'away' }).role.describe();
  expect(later.alarms!.map(({ code }) => code)).toEqual(['program-alarm', 'battery-critical']);
  expect(new RobotActor().role.describe()).not.toHaveProperty('alarms');
});

test.each([
  ['program-alarm', ['program-alarm', 'gauge-silent']],
  ['battery-sensor-failed', ['battery-sensor-failed']],
] as const)('a silent gauge and the alarm %s give %j', (alarmCode, codes) => {
  const robot = new RobotActor({ alarm: 'a', alarmCode }).body({ batteryPercent: null });
  expect(robot.role.describe().alarms!.map(({ code }) => code)).toEqual(codes);
});

test("a pad's state lists its alarms beside a fault, and reports each once", () => {
  const pad = padActor();
  const report = { contact: true, fault: 'a', alarm: 'b', alarmCode: 'program-alarm' } as const;
  pad.step({ type: 'pad-body', report }).step({ type: 'pad-body', report });
  expect(codesOf(pad)).toEqual(['other-fault', 'program-alarm', 'pad-blocked']);
  expect(pad.role.describe()).toMatchObject({
    fault: 'a',
    alarmCode: 'pad-blocked',
    alarms: [{ code: 'pad-blocked' }, { code: 'program-alarm' }],
  });
});

test('the other alarms that tests wait for keep their wording', () => {
  expect([NO_MAJORITY, OCCUPIED_WITHOUT_LEASE]).toMatchInlineSnapshot(`
    [
      "cannot reach a majority of the robots; there is no leader, but each pad still serves the robots that can reach it",
      "Pad p1 is blocked: something is on its contacts without a lease",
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

test('a blocked pad and a missing majority are reported with their codes', () => {
  const pad = padActor(true);
  expect([codesOf(pad), pad.role.describe().alarmCode]).toEqual([['pad-blocked'], 'pad-blocked']);
  expect(codesOf(new RobotActor().wait(60_000))).toEqual(['no-majority']);
});

test('a robot without a first reading parks only if its body reports an alarm', () => {
  const phaseOf = (alarm: string | null) =>
    new RobotActor({ batteryPercent: null, alarm }).role.describe().phase;
  expect([phaseOf(null), phaseOf('no sensor')]).toEqual(['working', 'parked']);
});

const BIN = { alarm: 'the bin is full', alarmCode: 'program-alarm' } as const;

test.each([
  ['an alarm', BIN, ['charge-paused']],
  ['`paused`', { paused: true }, []],
] as const)('a robot that reports %s and gets no charge stays on the pad', (_, why, codes) => {
  const robot = RobotActor.charging({ ...why, charging: false }).stay(120_000);
  expect(codesOf(robot).filter((code) => code !== 'no-majority')).toEqual(codes);
  expect(robot.role.describe().phase).toBe('charging');
  expect(robot.body({ batteryPercent: 33 }).role.describe().alarms ?? []).not.toContainEqual(
    expect.objectContaining({ code: 'charge-paused' }),
  );
});

test.each([
  ['has lasted through a charge is no reason for a pause', 1, BIN.alarm, 'no-charge'],
  ['has returned since the last charge may explain a pause', 1, null, 'charge-paused'],
  ['has lasted through a jump of the gauge may explain a pause', 60, BIN.alarm, 'charge-paused'],
])('an alarm that %s', (_, step, between, code) => {
  const robot = RobotActor.charging(BIN);
  for (let level = 30; level <= 90; level += step) robot.stay(500).body({ batteryPercent: level });
  robot.body({ place: 'away', alarm: between }).body({ ...BIN, batteryPercent: 30 });
  robot.offerToken(fence(5, 50)).renew().body({ place: 'docked', charging: false }).take();
  expect(codesOf(robot.stay(70_000)).filter((each) => each.includes('charge'))).toEqual([code]);
});

test('an alarm that begins on the pad explains a pause', () => {
  const robot = RobotActor.charging().body({ alarm: 'too hot', charging: false }).stay(120_000);
  expect(codesOf(robot).filter((code) => code.includes('charge'))).toEqual([]);
});

test.each([
  [1, {}, undefined],
  [2, {}, 'dock-crashed'],
  [2, { isStarting: true }, undefined],
])(
  'after %i saved crashes, a fault with %j in an approach leaves the alarm %s',
  (dockCrashes, more, code) => {
    const robot = new RobotActor({ batteryPercent: 30 }, { notes: { dockCrashes } }).admit();
    robot
      .body({ place: 'approaching' })
      .body({ fault: 'a', ...more })
      .body({ fault: null, place: 'away' });
    expect(robot.role.describe().alarmCode).toBe(code);
    expect(JSON.stringify(robot.outputs).includes(`"dockCrashes":${dockCrashes + 1}`)).toBe(
      !('isStarting' in more),
    );
  },
);

test('a program that is starting is no fault, until it has run out of time', () => {
  const unavailable = { fault: 'no report yet', faultCode: 'program-unavailable' } as const;
  const robot = new RobotActor({ ...unavailable, isStarting: true }).stay(25_000);
  expect(robot.role.describe()).toMatchObject({ isStarting: true, fault: null, alarm: null });
  expect(codesOf(robot)).not.toContain('program-unavailable');
  robot.body({ isStarting: undefined });
  expect(robot.role.describe()).toMatchObject(unavailable);
  expect(codesOf(robot)).toContain('program-unavailable');
});

test('the level of a replaced program says nothing about the charge', () => {
  const robot = RobotActor.charging({ charging: false, isStarting: true }).stay(120_000);
  expect(codesOf(robot.body({ isStarting: undefined }).stay(50_000))).not.toContain('no-charge');
  expect(codesOf(robot.stay(20_000))).toContain('no-charge');
});

test('dock-crashed outlasts a restart, and ends with a docking', () => {
  const robot = new RobotActor({ batteryPercent: 30 }, { notes: { dockCrashes: 3 } }).admit();
  expect(robot.body({ place: 'approaching' }).role.describe().alarmCode).toBe('dock-crashed');
  expect(robot.body({ place: 'docked' }).role.describe().alarm).toBeNull();
});

test('a new program ends the pause after a crashed docking, but not its alarm', () => {
  const robot = new RobotActor({ batteryPercent: 30 }, { notes: { dockCrashes: 2 } }).admit();
  robot
    .body({ place: 'approaching' })
    .stay(5000)
    .body({ fault: 'a' })
    .body({ fault: null, place: 'away' });
  expect(robot.wait(1000).role.describe().phase).toMatch(/working|parked/);
  expect(robot.step({ type: 'new-program' }).role.describe()).toMatchObject({
    phase: 'requesting',
    alarmCode: 'dock-crashed',
  });
});
