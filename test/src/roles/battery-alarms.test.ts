import { expect, test } from 'vitest';
import { ActiveAlarms } from '../../../src/roles/active-alarms.ts';
import { BatteryAlarms } from '../../../src/roles/battery/battery-alarms.ts';
import { Estimator } from '../../../src/roles/battery/estimator.ts';
import { config, RobotActor } from './stage.ts';

test('battery-worn outlasts a dropped limit, and clears when the level meets the need', () => {
  const { report } = new RobotActor();
  const alarms = new ActiveAlarms(config(0), () => {});
  const estimator = new Estimator(75, 0);
  const watch = new BatteryAlarms(estimator, alarms, 0);
  const isWornFor = (needPercent: number) => {
    watch.update({ ...report, needPercent }, false, 0);
    return alarms.has('wear');
  };
  estimator.full.confirmLimit(75);
  expect(isWornFor(90)).toBe(true);
  estimator.full.limit = null;
  expect([isWornFor(90), isWornFor(75)]).toEqual([true, false]);
});

test.each([
  [3000, true],
  [0, false],
])('with settleMs %i, a gauge that jumps on the pad counts as biased: %s', (settleMs, isBiased) => {
  const { report } = new RobotActor();
  const alarms = new ActiveAlarms(config(0), () => {});
  const estimator = new Estimator(20, settleMs);
  estimator.kind.offset = 80;
  new BatteryAlarms(estimator, alarms, settleMs).update(report, false, 0);
  expect(alarms.describe(report).alarmCode === 'gauge-biased').toBe(isBiased);
});
