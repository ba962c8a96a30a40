/** Causes that a virtual robot or pad cannot produce, and what happens when a cause ends. */
import { expect, test } from 'vitest';
import type { SentState } from '../../support/states.ts';
import { LED, Stage, THREE_AND_A_PAD } from './stage.ts';
import { describeAlarms } from './watcher.ts';

const OBSTRUCTED = {
  ...LED,
  contact: true,
  alarm: 'something stands on the pad without a lease',
  alarmCode: 'pad-blocked',
};
const waits = (battery: number): SentState => ({
  ...{ ...LED, phase: 'waiting', battery },
  waiting: { pad: 'p1', reason: 'queue', position: 1 },
});

/** r1 is charging. r2 waits with a critical battery, and r3 keeps working in the queue. */
function busy(stage = new Stage({ silentAfterMs: 1e9 })): Stage {
  stage.online('r1', 'r2', 'r3', 'p1').state('p1', { ...LED, contact: true });
  stage.at(20).enter('r1', 'p1', [2, 3], 30);
  stage.state('r1', { ...LED, phase: 'charging', place: 'docked', battery: 60 });
  return stage.state('r2', waits(5)).state('r3', { ...waits(50), working: true });
}

const shown = (stage: Stage) => describeAlarms(stage.view.alarms);
const roots = ({ view }: Stage) => view.alarms.filter((one) => !one.causedBy).map(({ id }) => id);

test('a robot that is stuck on the pad is shown as the cause of the waits', () => {
  const stuck = { ...LED, phase: 'leaving', place: 'docked' };
  const stage = busy().state('r1', stuck).at(50);
  stage.event('r1', 'exit', { pad: 'p1', fence: [2, 3], reason: 'lease-over' });
  stage.state('p1', OBSTRUCTED).at(60);
  stage
    .state('r1', {
      ...stuck,
      alarm: 'r1 is still blocking p1',
      alarmCode: 'blocking-pad',
      alarmPad: 'p1',
    })
    .at(200);
  expect(shown(stage)).toMatchInlineSnapshot(`
    "critical: r1 is stuck and is blocking pad p1
      - p1 is the only pad, so no other robot can start a charge while r1 is in the way
      - r2 is waiting for p1
      - r3 is queued for p1 and still working
      > r2 is waiting for pad p1 with only 5 % battery left
      > Pad p1 admits no robot while something is on its contacts
      fix: r1 was told to leave, but has not. Free it, or move it out of the way and run "roost release p1 --moved r1"."
  `);
  // Switching it off does not free the pad.
  expect(roots(stage.offline('r1').at(210))).toEqual(['member-silent:r1']);
  expect(stage.view.pads.p1?.lost).toEqual(['r1']);
});

test('a robot that breaks down on the pad is shown as the cause of the waits', () => {
  const fault = { ...LED, phase: 'fault', place: 'docked', fault: 'the motors are blocked' };
  expect(shown(busy().state('r1', fault).at(21))).toMatchInlineSnapshot(`
    "critical: r1 has a fault and is blocking pad p1: the motors are blocked
      - p1 is the only pad, so no other robot can start a charge while r1 is in the way
      - r2 is waiting for p1
      - r3 is queued for p1 and still working
      > r2 is waiting for pad p1 with only 5 % battery left
      fix: Check r1 and its log. If the fault remains after you fix the cause, run "roost resume r1". To free the pad, you can also move r1 out of the way and run "roost release p1 --moved r1"."
  `);
});

test('a pad fault blocks its zone even if another zone has a pad', () => {
  const west = { kind: 'pads', id: 'p9', zone: 'west', guard: 'robots' } as const;
  const stage = busy(new Stage({ expected: [...THREE_AND_A_PAD, west] }));
  stage.state('p1', { ...LED, fault: 'the relay does not open', faultCode: 'relay-welded' });
  expect(shown(stage.at(21))).toMatchInlineSnapshot(`
    "critical: Pad p1 has a fault: the relay does not open
      - p1 is the only pad in zone east, so no robot there can start a charge until the fault clears
      - r2 is waiting for p1
      - r3 is queued for p1 and still working
      > r2 is waiting for pad p1 with only 5 % battery left
      fix: Unplug the charger immediately, because the contacts may be live. Replace the relay and find the cause, such as a short circuit or a missing fuse."
  `);
});

test('a pad that charges no robot is the cause, even when their batteries are critical', () => {
  const stage = busy().event('r1', 'exit', { pad: 'p1', fence: [2, 3], reason: 'no-charge' });
  const failed = {
    ...LED,
    phase: 'working',
    battery: 30,
    alarm: 'no charge flows on p1',
    alarmCode: 'no-charge',
    alarmPad: 'p1',
  };
  for (const id of ['r1', 'r2']) stage.at(22).state(id, failed);
  const alarm = 'battery at 9 %: r2 has parked and waits to try a pad again';
  stage
    .state('r2', {
      ...LED,
      phase: 'parked',
      battery: 8,
      alarm,
      alarms: [{ code: 'battery-critical' }, { code: 'no-charge', pad: 'p1' }],
    })
    .at(30);
  expect(shown(stage)).toMatchInlineSnapshot(`
    "critical: Pad p1 has failed to charge r1 and r2
      - p1 is the only pad, so no robot can start a charge while p1 delivers no power
      - r3 is queued for p1 and still working
      > r2 is parked with only 8 % battery left
      > r1 got no charge on pad p1
      > r2 got no charge on pad p1
      fix: Check the charger, the fuse and the contacts of p1."
  `);
});

test('a robot that runs empty in the queue stays a critical alarm', () => {
  const stage = busy().at(21).offline('r2').at(26);
  expect(shown(stage)).toMatchInlineSnapshot(`
    "critical: r2 is offline, and its battery was at 5 %
      fix: The battery may be empty. Charge r2 by hand, or put it on p1 and run "roost charge p1"."
  `);
});

test('a consequence that outlives its cause becomes a root', () => {
  const stage = busy().offline('r1').at(60).state('p1', OBSTRUCTED).at(90);
  expect([roots(stage), stage.alarmIds.length]).toEqual([['member-silent:r1'], 3]);
  stage.feed({ what: 'looked', id: 'r1', atMs: stage.view.atMs });
  expect(roots(stage.at(91))).toEqual(['member-alarm:p1']);
  stage.state('p1', { ...LED, contact: false }).at(94);
  expect(roots(stage)).toEqual(['robot-critical-waiting:r2']);
});

test('a cause that has ended stays for up to a minute while its consequences follow', () => {
  const back = () => busy().offline('r1').at(60).online('r1').at(61);
  expect(back().view.alarms[0]).toMatchObject({ text: 'r1 is back online', severity: 'critical' });
  expect(roots(back().at(122))).toEqual(['token-old:p1']);
  const served = back().state('r2', { ...LED, phase: 'approaching', battery: 5 });
  expect(served.at(61.5).alarmIds).toEqual([]);
});

test('a long list omits consequences before causes, and counts them', () => {
  const robots = Array.from({ length: 400 }, (_, at) => `r${at + 1}`);
  const expected = robots.map((id) => ({ kind: 'robots', id, zone: 'east' }) as const);
  const stage = new Stage({ expected: [...expected, THREE_AND_A_PAD[3]!] }).online('p1');
  for (const id of robots) stage.state(id, waits(5));
  stage.at(20).offline('p1').event('r1', 'alarm', { reason: 'a bumper is stuck' }).at(22);
  expect(roots(stage)).toEqual(['member-silent:p1', 'member-alarm:r1']);
  expect([stage.view.omittedAlarms, stage.fold.allAlarms().length]).toEqual([102, 402]);
});

test('waits in progress count in the statistics, also after a more urgent request', () => {
  const stage = busy().event('r2', 'request', { pad: 'p1', urgency: 1 });
  stage.at(500).event('r2', 'request', { pad: 'p1', urgency: 3 }).at(560);
  const { figures, robots, atMs } = stage.view;
  expect(figures.waiting).toEqual({ robots: 2, sinceMs: atMs - 540_000 });
  expect(robots.r2?.wait?.sinceMs).toBe(atMs - 540_000);
  expect(figures.waitP50Ms).toBeGreaterThan(538_000);
});
