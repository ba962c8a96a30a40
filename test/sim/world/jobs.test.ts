/** A simulated body with jobs, commanded directly. */
import { expect, test } from 'vitest';
import { RobotBody } from '../../../sim/world/body.ts';
import { JobProgram, type Jobs } from '../../../sim/world/jobs.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import { WallClock } from '../../../sim/world/wall-clock.ts';
import type { BodyReport } from '../../../src/roles/body.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** At work the battery loses one point an hour. */
const PACE = { workMs: 50 * HOUR_MS, chargeMs: HOUR_MS, driveMs: MINUTE_MS, restShare: 0.1 };
const JOBS = { jobMs: 20 * MINUTE_MS, idleMs: 10 * MINUTE_MS, reports: true };

function robotWith(given: Partial<Jobs>, speed = 1) {
  const schedule = new Schedule();
  const reports: BodyReport[] = [];
  const jobs = new JobProgram(
    { ...JOBS, ...given },
    new WallClock(0, speed),
    new RandomStream(1, ''),
    0,
  );
  const owner = {
    index: 0,
    name: 'r1',
    schedule,
    onContacts() {},
    onPlace() {},
    givesCharge: () => true,
    isTaken: () => false,
    get nowMs() {
      return schedule.nowMs;
    },
    onBody: (report: BodyReport) => reports.push(report),
  };
  const levels = { batteryPercent: 80, requestBelow: 40, chargeTo: 90 };
  const body = new RobotBody(owner, { speed, ...levels, pace: PACE, jobs });
  const pass = (ms: number) => schedule.run(schedule.nowMs + ms / speed);
  const until = (activity: 'idle' | 'busy') =>
    schedule.run(100 * HOUR_MS, () => jobs.activity === activity);
  return { body, jobs, reports, pass, until };
}

test.each([1, 60])(
  'jobs alternate with idle time, and each change is reported, at speed %i',
  (speed) => {
    const { body, jobs, reports, pass } = robotWith({}, speed);
    pass(50 * HOUR_MS);
    expect(Math.abs(jobs.done - 100)).toBeLessThan(8);
    expect((body.workedMs * speed) / (50 * HOUR_MS)).toBeCloseTo(2 / 3, 1);
    const ends = reports.filter(
      ({ activity }, at) => activity === 'idle' && reports[at - 1]?.activity === 'busy',
    );
    expect([ends.length, jobs.interrupted]).toEqual([jobs.done, 0]);
  },
);

test('an idle robot draws its resting power, and a busy one its full power', () => {
  const [idle, busy] = [robotWith({ jobMs: 0 }), robotWith({ idleMs: 0 })];
  for (const robot of [idle, busy]) robot.pass(20 * HOUR_MS);
  expect(idle.body.report()).toMatchObject({ batteryPercent: 78, activity: 'idle' });
  expect(idle.body.workedMs).toBe(0);
  expect(busy.body.report().batteryPercent).toBe(60);
  expect(busy.reports.every(({ activity }) => activity === 'busy')).toBe(true);
});

test('a program that does not report shows neither its activity nor its need', () => {
  const { jobs, reports, pass } = robotWith({ reports: false, needPercent: 50 });
  pass(5 * HOUR_MS);
  expect(jobs.done).toBeGreaterThan(0);
  expect(reports.flatMap(Object.keys)).not.toContain('activity');
  expect(reports.flatMap(Object.keys)).not.toContain('needPercent');
});

test('a trip to the pad interrupts a job once, and the job continues afterwards', () => {
  const { body, jobs, pass, until } = robotWith({});
  until('busy');
  pass(MINUTE_MS);
  body.command({ do: 'wait', pad: 0, ahead: 1 });
  body.command({ do: 'approach', pad: 0 });
  pass(2 * HOUR_MS);
  expect([jobs.interrupted, jobs.done, jobs.activity]).toEqual([1, 0, 'busy']);
  body.command({ do: 'leave' });
  pass(MINUTE_MS);
  until('idle');
  expect([jobs.interrupted, jobs.done]).toEqual([1, 1]);
});

test('a waiting robot accepts no job, and a docked one does', () => {
  const { body, jobs, pass } = robotWith({});
  body.command({ do: 'wait', pad: 0, ahead: 1 });
  pass(HOUR_MS);
  expect(jobs.activity).toBe('idle');
  body.command({ do: 'approach', pad: 0 });
  pass(2 * MINUTE_MS);
  expect([jobs.activity, jobs.interrupted]).toEqual(['busy', 0]);
});

test('a job waits for the charge that it needs', () => {
  const { body, jobs, pass, until } = robotWith({ needPercent: 95 });
  pass(HOUR_MS);
  expect(body.report()).toMatchObject({ activity: 'idle', needPercent: 95 });
  body.command({ do: 'approach', pad: 0 });
  until('busy');
  expect([jobs.activity, body.report().batteryPercent]).toEqual(['busy', 95]);
});

test.each([1, 60])('jobs start only within the shift, at speed %i', (speed) => {
  const shift = { from: '22:00', to: '02:00', days: ['tue'] } as const;
  const { jobs, pass } = robotWith({ shift }, speed);
  pass(46 * HOUR_MS - 1000);
  expect([jobs.done, jobs.activity, jobs.shiftStartLevels]).toEqual([0, 'idle', []]);
  pass(2000);
  expect([jobs.activity, jobs.shiftStartLevels]).toEqual(['busy', [75]]);
  pass(5 * HOUR_MS);
  const { done } = jobs;
  pass(48 * HOUR_MS);
  expect([done > 5, jobs.done, jobs.activity]).toEqual([true, done, 'idle']);
});
