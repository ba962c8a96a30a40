/** The codes of the monitor's alarms: its own, those that members send, and those it derives. */

import { describe, expect, test } from 'vitest';
import { withBystanders } from '../../../src/protocol/index.ts';
import { calm as calmSwarm, LED, Stage, THREE_AND_A_BARE_PAD } from './stage.ts';

const IDS = ['r1', 'r2', 'r3', 'p1'];

const calm = () => calmSwarm({ silentAfterMs: 1e9 }).at(20);

const codes = ({ view }: Stage) => view.alarms.map(({ code }) => code);

/** A calm swarm, a second after r1 has published this state. */
const afterState = (state: object) =>
  calm()
    .state('r1', { ...LED, ...state })
    .at(21);

describe('a code from a member', () => {
  test('selects the wording, whatever the text is', () => {
    const alarm = { alarm: 'any text', alarmCode: 'no-charge', alarmPad: 'p1' };
    const stage = calm().state('r1', { ...LED, ...alarm });
    const { view } = stage.at(21);
    expect(view.alarms).toMatchObject([
      { code: 'no-charge', pad: 'p1', text: 'r1 got no charge on pad p1' },
    ]);
    expect(view.robots.r1).toMatchObject(alarm);
    expect(stage.state('r1', LED).view.robots.r1).not.toHaveProperty('alarmCode');
  });

  test('is taken from an event', () => {
    const event = { reason: 'any text', code: 'dock-missed', pad: 'p1' };
    expect(calm().event('r1', 'alarm', event).at(21).view.alarms).toMatchObject([
      { code: 'dock-missed', pad: 'p1' },
    ]);
  });

  test('of a fault and of an alarm gives two alarms', () => {
    const fault = { fault: 'a', faultCode: 'relay-welded', alarm: 'b', alarmCode: 'low-current' };
    const stage = calm().state('p1', { ...LED, ...fault });
    expect(codes(stage.at(21))).toEqual(['relay-welded', 'low-current']);
    expect(stage.view.pads.p1).toMatchObject(fault);
  });

  test('changes the alarm even if the text stays the same', () => {
    const stage = calm().state('r1', { ...LED, fault: 'a', faultCode: 'program-fault' });
    stage.at(21).state('r1', { ...LED, fault: 'a', faultCode: 'program-unavailable' });
    expect(codes(stage.at(22))).toEqual(['program-unavailable']);
  });

  test("keeps a program's text from being mistaken for another alarm", () => {
    const alarm = { alarm: 'no charge flows on p1', alarmCode: 'program-alarm' };
    expect(afterState(alarm).view.alarms).toMatchObject([
      { code: 'program-alarm', pad: null, text: 'r1: no charge flows on p1' },
    ]);
  });

  test.each(['of-a-later-release', 'constructor', 'broker-down'])(
    '%s is only passed on',
    (code) => {
      const { view } = afterState({ alarm: 'hot', alarmCode: code });
      expect(view.alarms).toMatchObject([
        { code, kind: 'member-alarm', severity: 'warning', text: 'r1: hot' },
      ]);
    },
  );

  test('means nothing without a text', () => {
    const stage = calm().state('r1', {
      ...LED,
      alarmCode: 'blocking-pad',
      faultCode: 'overcurrent',
    });
    expect(codes(stage.at(21))).toEqual([]);
    expect(stage.view.robots.r1).not.toHaveProperty('faultCode');
  });
});

describe('several alarms of one member', () => {
  const BIN = { code: 'program-alarm', reason: 'the bin is full' };
  const DRY = { code: 'no-charge', reason: 'dry', pad: 'p1' };
  const LOW = { code: 'battery-critical', reason: 'low' };
  const only = ({ code, reason, pad }: typeof BIN & { pad?: string }) => ({
    ...LED,
    alarm: reason,
    alarmCode: code,
    ...(pad && { alarmPad: pad }),
  });
  const listing = (...alarms: (typeof BIN)[]) => ({ ...only(alarms[0]!), alarms });

  test('each keeps its ID until it clears', () => {
    const stage = calm().state('r1', listing(BIN)).at(21).state('r1', listing(BIN, DRY)).at(22);
    expect(stage.alarmIds).toEqual(['member-alarm:r1', 'member-alarm:r1:no-charge']);
    expect(stage.view.robots.r1).toMatchObject({ alarmCode: BIN.code, alarms: [BIN, DRY] });
    expect(stage.state('r1', listing(DRY)).at(30).alarmIds).toEqual(['member-alarm:r1:no-charge']);
    stage.state('r1', LED).at(40).state('r1', listing(DRY));
    expect(stage.at(41).alarmIds).toEqual(['member-alarm:r1']);
  });

  test('a robot with its own alarm counts toward a pad that does not charge', () => {
    const stage = calm().state('r1', listing(BIN, DRY)).state('r2', listing(DRY)).at(21);
    expect(codes(stage)).toContain('pad-not-charging');
  });

  test('a harmless alarm is not the cause of a critical battery', () => {
    const parked = { phase: 'parked', battery: 5 };
    const { view } = calm()
      .state('r1', { ...listing(BIN, LOW, DRY), ...parked })
      .at(30);
    expect(view.alarms.map(({ code, severity, causedBy }) => [code, severity, causedBy])).toEqual([
      ['no-charge', 'critical', undefined],
      ['battery-critical', 'critical', 'member-alarm:r1:no-charge'],
      ['program-alarm', 'warning', undefined],
    ]);
  });

  test('an alarm that is only an event is shown beside them for a minute', () => {
    const stage = calm().state('r1', listing(BIN));
    stage.event('r1', 'alarm', { code: 'state-lost', reason: 'lost' });
    expect(codes(stage.at(79))).toEqual(['program-alarm', 'state-lost']);
    expect(codes(stage.at(83))).toEqual(['program-alarm']);
  });

  test('the codes that an earlier gateway forwards without texts are enough', () => {
    const alarms = [{ code: BIN.code }, { code: DRY.code, pad: 'p1' }];
    const { view } = calm()
      .state('r1', { ...only(BIN), alarms })
      .at(21);
    expect(view.robots.r1!.alarms).toMatchObject([BIN, { ...DRY, reason: view.alarms[1]!.text }]);
  });

  test('a critical battery clears a failed turn that the robot no longer lists', () => {
    const after = (state: ReturnType<typeof only>) =>
      codes(calm().state('r1', only(DRY)).at(21).state('r1', state).at(100));
    expect(after(listing(LOW))).not.toContain('no-charge');
  });

  test('invented codes cannot fill the memory', () => {
    const stage = calm();
    for (let n = 0; n < 100; n += 1) stage.event('r1', 'alarm', { code: `x-${n}`, reason: `${n}` });
    expect(codes(stage.at(21))).toHaveLength(32);
  });
});

test.each([
  ['alarm', 'other-alarm'],
  ['fault', 'other-fault'],
])('the text of an uncoded %s is not interpreted', (key, code) => {
  const stage = calm().state('p1', { ...LED, [key]: 'the relay does not open' });
  expect(codes(stage.at(21))).toEqual([code]);
});

describe('one kind with several problems', () => {
  test('a member is offline, stopped, without data, or has never connected', () => {
    expect(codes(calm().offline('r1').at(25))).toEqual(['member-offline']);
    const stopped = calm().event('r1', 'stop', { reason: 'SIGTERM' }).offline('r1');
    expect(codes(stopped.at(25))).toEqual(['member-stopped']);
    const stage = new Stage().online('r1', 'r2', 'p1').at(50);
    for (const id of ['r1', 'p1']) stage.state(id, { leader: 'r1', epoch: 1 });
    expect(codes(stage.at(76))).toEqual(['member-no-data', 'member-never-connected']);
  });

  test('an alarm keeps its code while the member recovers', () => {
    const waiting = { pad: 'p1', reason: 'pad-unreachable', position: 1 };
    const stage = calm().state('r2', { ...LED, phase: 'waiting', battery: 5, waiting });
    stage.offline('p1').at(25).online('p1').state('p1', LED).at(26);
    expect(stage.view.alarms[0]).toMatchObject({
      code: 'member-offline',
      text: 'p1 is back online',
    });
  });

  test('a zone is offline, or has no majority', () => {
    const stage = calm();
    for (const id of IDS) stage.offline(id);
    expect(codes(stage.at(25))[0]).toBe('zone-offline');
    const alone = new Stage({ expected: THREE_AND_A_BARE_PAD })
      .online('r1')
      .state('r1', { leader: null, epoch: 0 });
    expect(codes(alone.at(11))).toEqual(['no-majority', 'robot-unheard']);
  });

  test('two leaders in one epoch, or a former one', () => {
    const lead = (epoch: number) =>
      calm().state('r2', { leader: 'r2', epoch }).at(25).state('r3', LED);
    expect(codes(lead(2).at(26))).toEqual(['two-leaders']);
    expect(codes(lead(3).at(26))).toEqual(['stale-leader']);
  });
});

test.each([
  ['blocking-pad', {}],
  ['dock-missed', {}],
  ['docking-failed', {}],
  ['blocking-pad', { fault: 'it pauses', faultCode: 'program-fault' }],
])('%s with %j names the resting robots once', (code, fault) => {
  const resting = ['r2', 'r3'];
  const reason = withBystanders('it fails', resting);
  const alarms = [{ code, reason, pad: 'p1', resting }];
  const stage = calm().state('r1', { ...LED, ...fault, alarm: reason, alarmCode: code, alarms });
  const counts = stage.at(25).view.alarms.map(({ text }) => text.split('r2, r3').length - 1);
  expect(new Set(counts)).toEqual(new Set([1]));
});
