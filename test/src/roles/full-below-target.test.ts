/** A battery that is full at 82 %, below `chargeTo` and the need of its job. */
import { describe, expect, test } from 'vitest';
import type { Learned } from '../../../src/roles/battery/learned.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import { SETTLE_MS } from '../../../src/roles/charging/levels.ts';
import { AnsweredRobot } from './stage.ts';

const [FROM, FULL] = [30, 82];
const TICK_MS = 1000;
/** For undocking, settling and docking again. */
const RETURN_MS = 60_000;
const JOB = { needPercent: 85 };

/** Obeys the robot until it is `ready`, or without a job until it leaves. Gives up after an hour. */
function charge(pointMs: number, hasFlag: boolean, job: Partial<BodyReport>) {
  const robot = new AnsweredRobot({ batteryPercent: FROM, ...job }, { settleMs: SETTLE_MS });
  robot.wait(TICK_MS).admit();
  const waits = new Set<string>();
  let [percent, waitedMs, isDone] = [FROM, 0, false];
  let saved: Learned | undefined;
  let savedWhenWorn: Learned | undefined;
  while (!isDone && !savedWhenWorn && robot.now < 3_600_000) {
    let { place } = robot.report;
    if (percent === FULL) waitedMs += TICK_MS;
    if (place === 'docked') percent = Math.min(FULL, percent + TICK_MS / pointMs);
    const outputs = robot.outputs.splice(0);
    for (const output of outputs) {
      if (output.do === 'remember') saved = output.learned;
      if (output.do !== 'body') continue;
      const { command } = output;
      if (command.do === 'approach') place = 'docked';
      if (command.do === 'leave') place = 'away';
      isDone ||= job.needPercent ? 'ready' in command : command.do === 'leave' && percent > FROM;
    }
    const isWorn = outputs.some(
      (one) =>
        one.do === 'event' && one.event.event === 'alarm' && one.event.code === 'battery-worn',
    );
    if (isWorn) savedWhenWorn = saved;
    const charging = hasFlag ? place === 'docked' && percent < FULL : null;
    robot.body({ place, charging, batteryPercent: Math.floor(percent) }).wait(TICK_MS);
    const { waitsFor } = robot.role.describe();
    if (waitsFor) waits.add(`${waitsFor} at ${percent}`);
  }
  return { percent, waitedMs, waits: [...waits], savedWhenWorn };
}

describe.each([
  ['minute', true, 20_000],
  ['minute', false, 20_000],
  ['second', true, 1000 / 3],
  ['second', false, 1000 / 3],
])('at 3 points a %s (flag: %s)', (_, hasFlag, pointMs) => {
  const quarterMs = ((FULL - FROM) * pointMs) / 4;

  test('a robot without a need leaves after a quarter of the charging time', () => {
    const { percent, waitedMs } = charge(pointMs, hasFlag, {});
    expect(percent).toBe(FULL);
    expect(waitedMs).toBeLessThan(quarterMs + SETTLE_MS);
  });

  test('a robot that needs 85 % is ready after two such waits', () => {
    const { percent, waitedMs } = charge(pointMs, hasFlag, JOB);
    expect(percent).toBe(FULL);
    expect(waitedMs).toBeLessThan(2 * quarterMs + RETURN_MS);
  });
});

test.each([true, false])(
  'the state names the charger once it has stopped (flag: %s)',
  (hasFlag) => {
    expect(charge(8000, hasFlag, {}).waits).toEqual([`charger at ${FULL}`]);
  },
);

test('the state names the gauge while a reading that has risen suddenly may fall back', () => {
  expect(charge(1000 / 3, true, JOB).waits).toContain(`gauge at ${FULL}`);
});

test('the limit is saved when battery-worn is raised', () => {
  const { savedWhenWorn } = charge(4000, true, { activity: 'idle', needPercent: 95 });
  expect(savedWhenWorn?.limit).toBe(FULL);
});
