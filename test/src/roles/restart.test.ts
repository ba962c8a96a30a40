/** A robot starts with what its previous incarnation has stored. */

import { expect, test } from 'vitest';
import { DockStateTracker } from '../../../hardware/program/dock-state-tracker.ts';
import type { notesOf } from '../../../src/protocol/index.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import { Robot } from '../../../src/roles/robot/robot.ts';
import * as msg from '../protocol/messages.ts';
import { fence, LAN, rosterOf, settled } from '../protocol/stage.ts';
import { AWAY, RoleActor } from './stage.ts';

const DOCKED: BodyReport = { ...AWAY, place: 'docked' };
const STARTING: BodyReport = { ...DOCKED, batteryPercent: null, fault: 'no program yet' };
const ENTRY = { pad: 0, fence: fence(5, 11) };
const charge = {
  ...ENTRY,
  // Every release stores the seventh attempt of a docked robot like this.
  attempt: 2 ** 30 + 7,
  stoppedAtMs: 0,
  leaveAtMs: 181_000,
  isTopUp: false,
  isCommanded: false,
  batteryPercent: 80,
};
const admit = (attempt: number) => ({
  ...msg.admit(ENTRY.fence, attempt),
  isDocked: true as const,
  leaseMs: 180_000,
});
const LEAVING = /^body .*leave/;

function start(
  notes: ReturnType<typeof notesOf>,
  report: BodyReport,
  savedInBoot = 4,
  pads?: number[],
): RoleActor<Robot> {
  const roster = rosterOf({ pads: pads ? 2 : 1 });
  const timing = { ...LAN, dockedLeaseMs: 180_000 };
  const config = { roster, timing, self: 0, maxOvertakes: 4, undockMs: 200 };
  const durable = { ...settled(roster), boot: 4, notes: { ...notes, savedInBoot } };
  const levels = { requestBelow: 35, chargeTo: 90, criticalBelow: 10, pads };
  return new RoleActor(new Robot(config, durable, 42, levels, report), false);
}

test('a charge continues once a slow program reports, and only with a new attempt', () => {
  const robot = start({ charge }, STARTING)
    .wait(8000)
    .step({ type: 'body', report: DOCKED })
    .wait(4000);
  robot.hear(3, admit(7)).hear(3, admit(1));
  expect(robot.role.describe().phase).toBe('parked');
  robot.hear(3, admit(8));
  expect(robot.role.describe().phase).toBe('charging');
  expect(robot.take(LEAVING)).toEqual([]);
});

test.each([
  [{ admittedAtMs: 0 }, 13_000],
  [{}, undefined],
])('a charge that was kept with %j resumes with a stay of %s ms', (kept, stayMs) => {
  const robot = start({ charge: { ...charge, ...kept } }, STARTING)
    .wait(8000)
    .step({ type: 'body', report: DOCKED })
    .wait(4000)
    .hear(3, admit(8));
  const stays = robot.outputs.flatMap((output) =>
    output.do === 'event' && output.event.event === 'enter' ? [output.event.stayMs] : [],
  );
  expect(stays).toEqual([stayMs]);
});

test('a robot leaves if its pad does not answer within the docked lease', () => {
  const robot = start({ charge }, DOCKED);
  expect(robot.wait(179_000).take(LEAVING)).toEqual([]);
  expect(robot.wait(1100).take(LEAVING)).toHaveLength(1);
});

test('a robot leaves if its program reports only after the lease', () => {
  const robot = start({ charge }, STARTING).wait(181_000).step({ type: 'body', report: DOCKED });
  expect(robot.take(LEAVING)).toHaveLength(1);
});

test('a held robot stays when its program starts late', () => {
  const robot = start({ held: true }, STARTING).step({ type: 'body', report: DOCKED });
  expect(robot.wait(60_000).take(LEAVING)).toEqual([]);
  expect(robot.role.describe().alarmCode).toBe('held-on-pad');
});

test('a hold and a charge are void after an earlier release has run', () => {
  const robot = start({ held: true, charge }, DOCKED, 3);
  expect(robot.role.describe().held).toBe(false);
  expect(robot.take(LEAVING)).toHaveLength(1);
});

test('a program that restarts with a kept charge is away only after a command to leave', () => {
  const tracker = new DockStateTracker(true, 0, true);
  tracker.hear('away');
  expect(tracker.place).toBe('docked');
  tracker.leave(0);
  tracker.hear('away');
  expect(tracker.place).toBe('away');
});

test.each([
  ['its lease ended while it was stopped', { leaveAtMs: 900 }],
  ['the machine has rebooted', { stoppedAtMs: 5000 }],
])('a robot leaves immediately if %s', (_, times) => {
  expect(start({ charge: { ...charge, ...times } }, DOCKED).take(LEAVING)).toHaveLength(1);
});

test('a robot that gives up a continued charge releases the pad once it is clear', () => {
  const robot = start({ charge }, DOCKED).step({ type: 'command', verb: 'release', ticket: 1 });
  expect(robot.wait(100).take(/^> exit/)).toEqual([]);
  robot.step({ type: 'body', report: AWAY }).wait(1000);
  expect(robot.take(/^> exit/)).toEqual([expect.stringContaining('(5,11)')]);
});

test('a robot requests again after an interrupted charge on a pad that it no longer fits', () => {
  const robot = start({ charge }, DOCKED, 4, [1]).wait(4000);
  robot.hear(3, msg.admit(ENTRY.fence, 8, { leaseMs: 180_000 }));
  while (robot.role.describe().phase === 'charging' && robot.now < 200_000) robot.wait(50);
  robot.step({ type: 'body', report: { ...AWAY, place: 'leaving' } });
  robot.step({ type: 'body', report: AWAY }).wait(1000);
  expect(robot.role.describe().phase).toBe('requesting');
});
