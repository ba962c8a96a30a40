/** Each kind of alarm: when it comes, when it goes, what it says, and that it does not come for nothing. */
import { expect, test } from 'vitest';
import { ALARM_KINDS } from '../../../monitor/view/view.ts';
import type { SentState } from '../../support/states.ts';
import { calm, Stage, THREE_AND_A_PAD } from './stage.ts';

const seen = new Set<string>();

/** All that are up, in lines. */
function alarms(stage: Stage): string {
  const { alarms: up } = stage.view;
  for (const { kind } of up) seen.add(kind);
  return up.map(({ severity, id, text }) => `${severity} ${id}: ${text}`).join('\n');
}

test('a healthy swarm has no alarms', () => {
  expect(alarms(calm().at(30))).toBe('');
});

test('a robot that dies on the pad has an alarm, even after its lease has expired', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3]);
  stage.event('p1', 'admit', { pad: 'p1', fence: [2, 3], robot: 'r1' });
  expect(alarms(stage.at(2))).toBe('');
  stage.offline('r1').at(3.5);
  const lost = alarms(stage);
  expect(lost).toMatchInlineSnapshot(
    `"critical member-silent:r1: r1 is offline and may be blocking pad p1"`,
  );
  expect(stage.view.alarms[0]).toMatchObject({ member: 'r1', pad: 'p1', zone: 'east' });
  // Its own time is over, and the pad has not let go yet.
  stage.state('p1', { leader: 'r3', epoch: 2, pads: [{ pad: 'p1', lease: 'r1' }] }).at(6);
  expect(stage.view.pads.p1?.occupant?.robot).toBe('r1');
  stage.event('p1', 'release', { pad: 'p1', fence: [2, 3], robot: 'r1', reason: 'lease-over' });
  expect(alarms(stage.at(8))).toBe(lost);
  expect(stage.view.pads.p1?.occupant).toBeNull();
  expect(stage.view.robots.r1?.pad).toBeNull();
  expect(alarms(stage.online('r1').at(8.5))).toBe('');
});

test('a brief disconnect raises no alarm, and a graceful stop is shown with its reason', () => {
  const stage = calm().at(1).offline('r2').at(1.9);
  expect(alarms(stage)).toBe('');
  expect(alarms(stage.online('r2').at(4))).toBe('');
  stage.event('r2', 'stop', { reason: 'SIGTERM' }).offline('r2');
  expect(alarms(stage.at(6))).toMatchInlineSnapshot(
    `"warning member-silent:r2: r2 was stopped (SIGTERM)"`,
  );
});

test('a member that sends no data, or has never connected, raises a warning', () => {
  const stage = new Stage().online('r1', 'r2', 'p1').at(50);
  for (const id of ['r1', 'p1']) stage.state(id, { leader: 'r1', epoch: 1 });
  expect(stage.at(75).alarmIds).toEqual(['robot-unheard:p1']);
  expect(alarms(stage.at(76))).toMatchInlineSnapshot(`
    "warning member-silent:r2: r2 has stopped sending data
    warning member-silent:r3: r3 is in the swarm file, but has not connected"
  `);
  expect(alarms(stage.state('r2', { leader: 'r1', epoch: 1 }).online('r3').at(77))).toBe('');
});

test('a passive pad is never reported as offline, because it has no process', () => {
  const pads = [{ kind: 'pads', id: 'p1', zone: 'east', guard: 'robots' }] as const;
  expect(alarms(new Stage({ expected: pads }).at(200))).toBe('');
});

test('no-leader is raised only after time for an election, and if a robot is online', () => {
  const way = { kind: 'pads', id: 'way', zone: 'east', guard: 'robots', corridor: true } as const;
  const stage = new Stage({ expected: [...THREE_AND_A_PAD, way] })
    .state('p1', { contact: false })
    .at(20);
  expect(alarms(stage)).toBe('');
  stage.online('r1').state('r1', { leader: null, epoch: 0 });
  expect(alarms(stage.at(29.5))).toBe('');
  expect(alarms(stage.at(30.5))).toMatchInlineSnapshot(
    `"critical no-leader:east: No majority: only 1 of 3 robots is online"`,
  );
  expect(alarms(stage.event('r1', 'leader', { leader: 'r3', epoch: 4 }).at(31))).toBe('');
  expect(stage.view.zones.east).toMatchObject({ leader: 'r3', epoch: 4 });
  stage.offline('r3');
  expect(stage.view.zones.east).toMatchObject({ leader: null, epoch: 4 });
  expect(alarms(stage.at(41.5))).toContain('critical no-leader:east');
});

test('no-leader is critical if robots guard a pad or a corridor', () => {
  const way = { kind: 'pads', id: 'way', zone: 'east', guard: 'robots', corridor: true } as const;
  const stage = new Stage({ expected: [...THREE_AND_A_PAD, way] });
  expect(
    alarms(stage.online('r1').state('r1', { leader: null, epoch: 0 }).at(11)),
  ).toMatchInlineSnapshot(`
    "critical no-leader:east: No majority: only 1 of 3 robots is online
    warning robot-unheard:p1: No data yet from r2 and r3, so pad p1 may be occupied"
  `);
  expect(stage.view.alarms[0]?.mend).toMatchInlineSnapshot(
    `"Start at least 1 more robot. A majority of the robots must grant each turn at corridor way."`,
  );
});

test.each(['state-restored', 'pad-blocked'])('advice for the alarm %s', (code) => {
  const stage = calm()
    .state('p1', { leader: null })
    .event('p1', 'alarm', { reason: 'text', code })
    .at(1);
  expect(stage.view.alarms[0]?.mend).toMatchSnapshot();
});

test('two-leaders is raised immediately in one epoch, or if an old leader claims again', () => {
  const stage = calm().at(1);
  stage.state('r2', { leader: 'r2', epoch: 3 });
  // r3 may be frozen, or not have heard it yet.
  expect(alarms(stage.at(20))).toBe('');
  stage.state('r3', { leader: 'r3', epoch: 2 });
  expect(alarms(stage.at(20.5))).toMatchInlineSnapshot(
    `"warning two-leaders:east: r3 and r2 both claim to be the leader"`,
  );
  stage.state('r3', { leader: 'r2', epoch: 3 });
  expect(alarms(stage.at(25))).toContain('two-leaders');
  expect(alarms(stage.at(31))).toBe('');
  stage.event('r3', 'leader', { leader: 'r3', epoch: 3 });
  expect(alarms(stage.at(31.5))).toMatchInlineSnapshot(
    `"critical two-leaders:east: r2 and r3 both claim to be the leader"`,
  );
});

test('a leader claim in a retained state raises no alarm', () => {
  const stage = calm().at(1).state('r2', { leader: 'r2', epoch: 2 }, true);
  expect(alarms(stage.at(10))).toBe('');
  expect(stage.view.robots.r2?.leader).toBe('r2');
});

test('two robots that report using the same pad raise a critical alarm', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3], 20);
  // Messages cross: the one that leaves is heard a little later than the one that comes.
  stage.at(5).enter('r2', 'p1', [2, 4], 20).at(5.9);
  stage.event('r1', 'exit', { pad: 'p1', fence: [2, 3], reason: 'done' });
  expect(alarms(stage.at(8))).toBe('');
  expect(stage.view.pads.p1?.occupant?.robot).toBe('r2');
  stage.enter('r1', 'p1', [2, 5], 20).at(9.5);
  expect(alarms(stage)).toMatchInlineSnapshot(
    `"critical two-on-a-pad:p1: r1 and r2 reported using pad p1 at the same time"`,
  );
  // It is kept, so that nobody misses it.
  stage.event('r2', 'exit', { pad: 'p1', fence: [2, 4], reason: 'done' }).at(20);
  expect(alarms(stage)).toContain('two-on-a-pad:p1');
  for (let seconds = 25; seconds < 70; seconds += 10)
    stage
      .at(seconds)
      .event('r1', 'renew', { pad: 'p1', fence: [2, 5], until: (seconds + 20) * 1000 });
  expect(alarms(stage.at(70))).toBe('');
});

test('an overlap on a pad beyond the message delay is detected even between ticks', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3], 20).enter('r2', 'p1', [2, 4], 20);
  const event = { v: 1, t: 0, mono: 2500, from: 'r1', boot: 1, seq: 99, event: 'exit', pad: 'p1' };
  const late = stage.view.atMs + 1500;
  stage.fold.take({ what: 'event', kind: 'robots', id: 'r1', event: event as never }, late);
  stage.fold.tick(late + 300);
  expect(stage.alarmIds).toEqual(['two-on-a-pad:p1']);
});

test('a robot whose reported lease has expired is not a second occupant', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3], 2).at(3.1).enter('r2', 'p1', [2, 4], 60);
  expect(alarms(stage.at(8))).toBe('');
  expect(stage.view.pads.p1?.occupant?.robot).toBe('r2');
});

test('an idle token raises a warning while a robot waits and the pad is free', () => {
  const stage = calm().at(1);
  const ask = () =>
    stage.event('r1', 'request', { pad: 'p1', epoch: 2, number: [1, 1], urgency: 1 });
  stage.event('r3', 'mint', { pad: 'p1', fence: [2, 1], reason: 'first-token' });
  expect(alarms(stage.at(40))).toBe('');
  ask();
  expect(alarms(stage.at(59))).toBe('');
  expect(alarms(stage.at(61))).toMatchInlineSnapshot(
    `"warning token-old:p1: The queue for pad p1 is not moving: r3 has the turn"`,
  );
  stage.event('r3', 'token', { pad: 'p1', fence: [2, 2], to: 'r1', queue: [] });
  expect(alarms(stage.at(64))).toBe('');
  stage.enter('r1', 'p1', [2, 3], 100).event('r2', 'request', { pad: 'p1', urgency: 0 });
  // Somebody waits, but the pad is in use.
  for (const id of ['r1', 'r2', 'r3', 'p1']) stage.at(70).state(id, { leader: 'r3', epoch: 2 });
  expect(alarms(stage.at(100))).toBe('');
});

test('a waiting robot below its critical level raises a critical alarm', () => {
  const stage = calm().at(1);
  stage.event('r1', 'body', { phase: 'waiting', battery: 11 });
  stage.event('r1', 'request', { pad: 'p1', urgency: 3 });
  expect(alarms(stage.at(2))).toBe('');
  stage.event('r1', 'body', { phase: 'waiting', battery: 9.5 });
  expect(alarms(stage.at(3))).toMatchInlineSnapshot(
    `"critical robot-critical-waiting:r1: r1 is waiting for pad p1 with only 9 % battery left"`,
  );
  stage.enter('r1', 'p1', [2, 3], 100).event('r1', 'body', { phase: 'approaching', battery: 9 });
  expect(alarms(stage.at(7))).toBe('');
});

test('faults and alarms that members report are shown as member alarms', () => {
  const stage = calm().at(1);
  stage.state('p1', { leader: 'r3', epoch: 2, fault: 'the relay is stuck' });
  stage.state('r1', {
    leader: 'r3',
    epoch: 2,
    alarm: 'no charge flows on p1',
    alarmCode: 'no-charge',
    alarmPad: 'p1',
  });
  stage.event('r2', 'alarm', { code: 'two-leaders', reason: 'two leaders in epoch 2' });
  expect(alarms(stage.at(2))).toMatchInlineSnapshot(`
    "critical member-alarm:p1: Pad p1 has a fault: the relay is stuck
    warning member-alarm:r1: r1 got no charge on pad p1
    warning member-alarm:r2: r2: two leaders in epoch 2"
  `);
  expect(stage.view.alarms[1]?.mend).toMatchInlineSnapshot(
    `"Check the contacts, fuse and charger of pad p1, and the contacts of r1. See docs/run/batteries.md#when-charging-stops."`,
  );
  stage.state('p1', { leader: 'r3', epoch: 2 }).state('r1', { leader: 'r3', epoch: 2 });
  expect(alarms(stage.at(5))).toContain('member-alarm:r2');
  expect(alarms(stage.at(64))).toBe('');
});

test('an alarm that is in both an event and the state clears with the state', () => {
  const stage = calm().at(1).event('r1', 'alarm', { reason: 'no charge flows on p1' });
  stage.state('r1', { leader: 'r3', epoch: 2, alarm: 'no charge flows on p1' }).at(3);
  expect(stage.alarmIds).toEqual(['member-alarm:r1']);
  expect(alarms(stage.state('r1', { leader: 'r3', epoch: 2 }).at(6))).toBe('');
});

test('a clock that drifts beyond its bound, or that has stalled, raises an alarm', () => {
  const stage = calm();
  // r1 gains 2000 ppm; r2 stands still for five seconds after 100 s; what they say takes up to 30 ms.
  for (let seconds = 5; seconds <= 260; seconds += 5) {
    const delayMs = (seconds * 7) % 30;
    const ms = seconds * 1000 - delayMs;
    stage.at(seconds).state('r1', { leader: 'r3', epoch: 2, mono: ms * 1.002 });
    stage.state('r2', { leader: 'r3', epoch: 2, mono: seconds > 100 ? ms - 5000 : ms });
    stage.state('r3', { leader: 'r3', epoch: 2, mono: ms * 1.0005 });
    stage.state('p1', { leader: 'r3', epoch: 2, mono: ms });
    if (seconds === 100) expect(alarms(stage)).toBe('');
  }
  expect(alarms(stage)).toMatchInlineSnapshot(`
    "warning clock-drift:r2: The clock of r2 paused for 5.0 s
    warning clock-drift:r1: The clock of r1 runs fast by more than 86 s a day"
  `);
  expect(Math.abs(stage.view.robots.r1!.clock!.driftPpm! - 2000)).toBeLessThan(100);
  // A step is no drift.
  expect(Math.abs(stage.view.robots.r2!.clock!.driftPpm!)).toBeLessThan(100);
  expect(Math.abs(stage.view.robots.r3!.clock!.driftPpm! - 500)).toBeLessThan(100);
});

test("frames with another key raise an alarm by the counters' increase, not their total", () => {
  const stage = calm().at(1);
  const drop = (id: string, foreign: number, forged = 0, beat = 100) => {
    const dropped = { foreign, forged, echo: 1000 };
    const frames = { sent: { hello: 1 }, heard: { beat }, dropped };
    return stage.state(id, { leader: 'r3', epoch: 2, frames });
  };
  drop('r1', 1000);
  drop('r1', 1002);
  expect(alarms(stage.at(2))).toBe('');
  // Damaged on their way, among many that are not.
  drop('r1', 1002, 90, 1000);
  expect(alarms(stage.at(70))).toBe('');
  stage.online('r1', 'r2', 'r3', 'p1').at(75);
  drop('r1', 1004, 94, 1011);
  expect(alarms(stage.at(76))).toMatchInlineSnapshot(
    `"warning key-mismatch:east: r1 receives frames that were signed with a different key"`,
  );
  drop('r2', 0);
  drop('r2', 90);
  expect(alarms(stage.at(77))).toMatchInlineSnapshot(
    `"warning key-mismatch:east: r2 and one other receive frames that were signed with a different key"`,
  );
  stage.at(130).online('r1', 'r2', 'r3', 'p1');
  expect(alarms(stage.at(147))).toBe('');
});

test('invalid messages raise a hostile-input warning for a minute', () => {
  const stage = calm().at(1);
  stage.fold.setMonitor({ messages: 9, dropped: { 'too-deep': 1, overload: 7 } });
  expect(alarms(stage.at(2))).toMatchInlineSnapshot(
    `"warning hostile-input: Invalid messages are being published on this swarm's topics (too-deep)"`,
  );
  stage.at(40).fold.setMonitor({ messages: 99, dropped: { 'too-deep': 1, overload: 70 } });
  expect(alarms(stage.at(60))).toContain('hostile-input');
  expect(alarms(stage.at(62))).toBe('');
});

test('while the broker is down, no other alarm is raised or cleared', () => {
  const stage = calm().at(1).offline('r2').at(3);
  expect(stage.alarmIds).toEqual(['member-silent:r2']);
  stage.fold.setBroker(false, 'connection refused', stage.view.atMs);
  expect(alarms(stage.at(400))).toMatchInlineSnapshot(`
    "critical broker-down: No connection to the broker: connection refused
    warning member-silent:r2: r2 is offline"
  `);
  expect(stage.view.broker).toMatchObject({ up: false, reason: 'connection refused' });
  stage.fold.setBroker(true, null, stage.view.atMs);
  // They are given the time to tell again.
  expect(stage.at(401).alarmIds).toEqual(['member-silent:r2']);
  expect(stage.view.robots.r1?.online).toBe(true);
  stage.at(476.5);
  expect(stage.alarmIds).toEqual(['all-silent:east', 'member-silent:r2']);
});

/** Advances the time while all members publish their state. */
function keepRunning(stage: Stage, from: number, to: number, states: Record<string, SentState>) {
  for (let seconds = from; seconds <= to; seconds += 60) {
    stage.at(seconds);
    for (const id of ['r1', 'r2', 'r3', 'p1'])
      stage.state(id, { leader: 'r3', epoch: 2, boot: 1, ...states[id] });
  }
  return stage.at(to + 1);
}

test('a pad out of service is an alarm only if a robot needs it', () => {
  const p1 = { pads: [{ pad: 'p1', lease: null, service: 'held' }] };
  const stage = keepRunning(calm(), 1, 601, { p1, r1: { phase: 'working', battery: 80 } });
  expect(alarms(stage)).toBe('');
  keepRunning(stage, 603, 663, { p1, r1: { phase: 'parked', battery: 9 } });
  expect(alarms(stage)).toMatchInlineSnapshot(`
    "critical pad-out-of-service:p1: Pad p1 is out of service, and r1 needs a charge
    critical robot-critical-waiting:r1: r1 is parked with only 9 % battery left"
  `);
});

test('a robot that occupies its pad for hours while another waits raises a warning', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3], 1e6);
  const states = { r1: { phase: 'charging' }, r2: { phase: 'waiting' } };
  stage.event('r2', 'request', { pad: 'p1', urgency: 0 });
  expect(alarms(keepRunning(stage, 2, 6 * 3600 + 2, states))).toBe('');
  expect(alarms(keepRunning(stage, 6 * 3600 + 5, 6 * 3600 + 365, states))).toMatchInlineSnapshot(
    `"warning long-wait:p1: r1 has occupied pad p1 for over 6 h"`,
  );
});

test('a robot that cannot reach a pad that serves others raises a warning', () => {
  const stage = calm().at(1).enter('r1', 'p1', [2, 3], 1e6);
  const waiting = { pad: 'p1', reason: 'pad-unreachable', position: 1 };
  const states = { r1: { phase: 'charging' }, r2: { phase: 'requesting', waiting } };
  expect(alarms(keepRunning(stage, 2, 242, states))).toBe('');
  expect(alarms(keepRunning(stage, 245, 305, states))).toMatchInlineSnapshot(
    `"warning long-wait:r2: r2 cannot get its turn at pad p1: p1 unreachable"`,
  );
});

test('the tests in this file cover every kind of alarm', () => {
  expect([...seen].sort()).toEqual([...ALARM_KINDS].sort());
});
