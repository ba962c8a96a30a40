/** Slipping contacts and stuck gauges, judged by the true level. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { type BodyOwner, RobotBody, robotBodyOf } from '../../../sim/world/body.ts';
import type { Defects } from '../../../sim/world/defects.ts';
import { profileOf } from '../../../sim/world/fleet.ts';
import type { Host } from '../../../sim/world/host.ts';
import { bodyOptionsOf } from '../../../sim/world/pace.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import { WallClock } from '../../../sim/world/wall-clock.ts';
import type { BodyReport } from '../../../src/roles/body.ts';

const MINUTE_MS = 60_000;

describe.each([undefined, { sensor: true }])('with the battery %j', (battery) => {
  /** A minute gives one point on the pad, and costs one anywhere else. */
  const site = scenarioWith({
    robots: 1,
    speed: 1,
    battery,
    charging: { requestBelow: 30, chargeTo: 90, criticalBelow: 10 },
    bodies: {
      workMs: 60 * MINUTE_MS,
      chargeMs: 60 * MINUTE_MS,
      driveMs: 1000,
      restShare: 1,
      differ: 0,
    },
  });

  function bodyWith(defects: Partial<Defects>) {
    const schedule = new Schedule();
    const reports: BodyReport[] = [];
    const owner: BodyOwner = {
      index: 0,
      name: 'r1',
      schedule,
      get nowMs() {
        return schedule.nowMs;
      },
      onBody: (report) => reports.push(report),
      onContacts: () => {},
      onPlace: () => {},
      givesCharge: () => true,
      isTaken: () => false,
    };
    const options = bodyOptionsOf(site, profileOf(site, 0), owner, new WallClock(0, 1));
    const body = new RobotBody(owner, { ...options, batteryPercent: 50.5, measures: true });
    body.setDefects(defects);
    /** Returns the true gain of a ten-minute visit. */
    const visit = (): number => {
      const before = body.batteryPercent!;
      body.command({ do: 'approach', pad: 0 });
      schedule.run(schedule.nowMs + 10 * MINUTE_MS);
      expect(reports.at(-1)!.place).toBe('docked');
      body.command({ do: 'leave' });
      schedule.run(schedule.nowMs + 1000);
      return body.batteryPercent! - before;
    };
    return { body, reports, visit };
  }

  test.each([
    [{ slipsOnceAfterMs: 2 * MINUTE_MS }, [-6, 10]],
    [{ slipsOnceAfterMs: 0 }, [-10, 10]],
    [{ slipsAfterMs: 2 * MINUTE_MS }, [-6, -6]],
    [{ slipsAfterMs: 11 * MINUTE_MS }, [10, 10]],
  ])('a body with %j gains %j in two visits', (defects, gains) => {
    const { visit } = bodyWith(defects);
    expect([visit(), visit()]).toEqual(gains);
  });

  test('contacts that never conduct show no current until they are fixed', () => {
    const { body, reports, visit } = bodyWith({ slipsAfterMs: 0 });
    body.carryAway(50.5);
    expect([visit(), visit()]).toEqual([-10, -10]);
    expect(reports.filter(({ charging }) => charging)).toEqual([]);
    body.setDefects({ slipsAfterMs: null });
    expect(visit()).toBe(10);
  });

  test.each([0, 100])(
    'a robot whose gauge is stuck at %i runs until it is truly empty',
    (percent) => {
      const script = [
        { do: 'set-batteries', atMs: 1000, percent: 3 },
        { do: 'loosen-contacts', atMs: 1000, member: 'r1', afterMs: 0, forMs: null },
        { do: 'freeze-gauge', atMs: 1000, member: 'r1', percent, forMs: null },
      ] as const;
      const levels: unknown[] = [];
      const onDown = (host: Host) => {
        const body = robotBodyOf(host)!;
        levels.push({ actual: body.batteryPercent, shown: body.report().batteryPercent });
      };
      run(
        { ...site, script, forMs: 4 * MINUTE_MS },
        { crypto: nodeCrypto, observe: () => [{ onDown }] },
      );
      expect(levels).toEqual([{ actual: 0, shown: percent }]);
    },
  );
});
