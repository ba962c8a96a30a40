/** What a robot or pad reports to its role when a field of its program is bad or stale. */

import { describe, expect, test } from 'vitest';
import type { PadOrder, Report } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { STALE_AFTER_POLLS, StaleField } from '../../../hardware/program/program.ts';
import { OwnPad } from '../../../hardware/program/program-pad.ts';
import { parsePadReport, parseRobotReport } from '../../../hardware/program/read-report.ts';
import { BAD_FIELD_GRACE_MS } from '../../../hardware/program/reported.ts';
import type { BodyReport, PadReport } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';

function robot() {
  const time = new FakeClock();
  const reports: BodyReport[] = [];
  const body = new OwnRobot(
    {
      ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1'], leaveMs: null, maxLeaveMs: 5000 },
      memory: { remembered: null, store: { async save() {} } },
      onReport: (report) => reports.push(report),
    },
    () => {},
    'no program yet',
  );
  /** What the role knows `ms` after this report. */
  return async (given: object, ms = 1) => {
    const { values, bad } = parseRobotReport(given) as Report<object>;
    body.hear(values, bad);
    await time.pass(ms);
    return reports.at(-1)!;
  };
}

function pad() {
  const time = new FakeClock();
  const reports: PadReport[] = [];
  const orders: PadOrder[] = [];
  const body = new OwnPad(
    { clock: time, makeTimer: time.makeTimer, onReport: (report) => reports.push(report) },
    (order) => orders.push(order),
    'no program yet',
  );
  const hear = async (given: object, ms = 1) => {
    const { values, bad } = parsePadReport(given) as Report<object>;
    body.hear(values, bad);
    await time.pass(ms);
    return reports.at(-1)!;
  };
  return { body, orders, hear };
}

test('a bad field is unknown at once, and an alarm for as long as it stays bad', async () => {
  const hear = robot();
  await hear({ place: 'away', battery: 80, charging: false });
  const unknown = { batteryPercent: null, charging: false, alarm: null };
  expect(await hear({ battery: 255 }, BAD_FIELD_GRACE_MS - 1)).toMatchObject(unknown);
  expect((await hear({ battery: 65535, alarm: 'warm' })).alarm).toMatchInlineSnapshot(
    `"invalid report from the program: battery is 255; check the gauge, and report a percentage (0 to 100), or null if there is no gauge. warm"`,
  );
  expect(await hear({ battery: 79 })).toMatchObject({ batteryPercent: 79, alarm: 'warm' });
});

test('a bad place does not free the pad', async () => {
  const hear = robot();
  await hear({ place: 'docked' });
  expect(await hear({ place: 'gone', battery: 50 }, BAD_FIELD_GRACE_MS)).toMatchObject({
    ...{ place: 'docked', batteryPercent: 50 },
    alarm: expect.stringContaining('place'),
  });
});

test('a battery that has never exceeded 1 gets a hint, and an empty one does not', async () => {
  const hear = robot();
  expect((await hear({ battery: 0.95 })).alarm).toMatchInlineSnapshot(
    `"the program reports a battery level of at most 1 %; if that is a fraction, report a percentage (95, not 0.95)"`,
  );
  await hear({ battery: 2 });
  expect(await hear({ battery: 0.95 })).toMatchObject({ batteryPercent: 1, alarm: null });
});

test.each([
  [true, true],
  [false, null],
])('a contact that was %s and stays bad is %s, and a fault', async (before, contact) => {
  const { hear } = pad();
  await hear({ contact: before });
  expect(await hear({ contact: 'ajar', alarm: 'warm' })).toEqual({
    contact,
    fault: null,
    alarm: 'warm',
    alarmCode: 'program-alarm',
  });
  const fault = expect.stringContaining('contact');
  expect(await hear({}, BAD_FIELD_GRACE_MS)).toMatchObject({ contact, fault });
  expect(await hear({ contact: false })).toMatchObject({ contact: false, fault: null });
});

test('a bad contact does not switch an empty pad on', async () => {
  const { body, orders, hear } = pad();
  await hear({ contact: false });
  body.command({ do: 'power', on: true, untilMs: 10_000 });
  await hear({ contact: Number.NaN });
  expect(orders).toEqual([]);
});

describe('a battery that is missing from the answers', () => {
  const place = 'away';
  type Answer = (poll: number) => object;

  /** The polls at which the battery is stale, when the program changes its answers at poll 10. */
  function stalePolls(before: Answer, after: Answer): number[] {
    const field = new StaleField('battery');
    return Array.from({ length: 100 }, (_, poll) => poll).filter((poll) => {
      field.nextPoll();
      return field.hear((poll < 10 ? before : after)(poll), []).length > 0;
    });
  }

  test.each<[string, Answer, Answer]>([
    ['a steady value', () => ({ place, battery: 60 }), () => ({ place })],
    ['a noisy value', (poll) => ({ place, battery: 60 - poll / 7 }), () => ({ place })],
    ['the only field', () => ({ battery: 60 }), () => ({})],
  ])('is stale if it was %s in every answer', (_, before, after) => {
    expect(stalePolls(before, after)[0]).toBe(10 + STALE_AFTER_POLLS);
  });

  test.each<[string, Answer, Answer]>([
    ['only changes', (poll) => ({ battery: 60 - poll }), (poll) => ({ at: [poll, 0] })],
    ['whole states on a change', (poll) => ({ place, battery: 60, at: [poll, 0] }), () => ({})],
    [
      'it now and then',
      (poll) => (poll % 2 ? { place, battery: 60 } : { place }),
      () => ({ place }),
    ],
    ['null', () => ({ place, battery: null }), () => ({ place })],
    ['it less often', () => ({ battery: 60 }), (poll) => (poll % 5 ? { place } : { battery: 60 })],
  ])('is current if the program reports %s', (_, before, after) => {
    expect(stalePolls(before, after)).toEqual([]);
  });
});

test("a program's own problems have generic codes, and those that Roost finds have their own", async () => {
  const hear = robot();
  expect(await hear({ place: 'away', fault: 'jammed', alarm: 'warm' })).toMatchObject({
    faultCode: 'program-fault',
    alarmCode: 'program-alarm',
  });
  expect(await hear({ leaveMs: 6000, battery: 255 }, BAD_FIELD_GRACE_MS)).toMatchObject({
    faultCode: 'leave-time-too-long',
    alarmCode: 'program-report-invalid',
  });
  const own = pad();
  expect((await own.hear({ contact: 'ajar' }, BAD_FIELD_GRACE_MS)).faultCode).toBe(
    'program-report-invalid',
  );
  expect((await own.hear({ fault: 'wet' })).faultCode).toBe('program-fault');
});
