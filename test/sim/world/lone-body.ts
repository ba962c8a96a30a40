/** A body with a realistic battery and no role. */
import type { Battery } from '../../../sim/world/battery-kinds.ts';
import { type BodyOwner, RobotBody } from '../../../sim/world/body.ts';
import { profileOf } from '../../../sim/world/fleet.ts';
import { bodyOptionsOf } from '../../../sim/world/pace.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import { WallClock } from '../../../sim/world/wall-clock.ts';
import { type BodyReport, USUAL_PACE } from '../../../src/roles/index.ts';

export function loneBody(battery: Battery, batteryPercent: number, speed = 1) {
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
    onContacts() {},
    onPlace() {},
    givesCharge: () => true,
    isTaken: () => false,
  };
  const charging = { requestBelow: 30, chargeTo: 90, criticalBelow: 10 };
  const site = { seed: 1, speed, charging, battery, bodies: { ...USUAL_PACE, differ: 0 } };
  const options = bodyOptionsOf(site, profileOf(site, 0), owner, new WallClock(0, speed));
  const body = new RobotBody(owner, { ...options, batteryPercent });
  reports.push(body.report());
  /** The true level and the last report, after more seconds of body time. */
  const after = (seconds: number) => {
    schedule.run(schedule.nowMs + (1000 * seconds) / speed);
    const last = reports.at(-1)!;
    return { level: body.batteryPercent!, reading: last.batteryPercent!, charging: last.charging };
  };
  return { body, after, reports };
}
