/**
 * Translates sensor_msgs/msg/BatteryState. Fields are read independently, so a bad one hides no
 * other.
 */

import type { JsonObject } from '../../src/common/json.ts';
import type { BodyReport } from '../../src/roles/index.ts';

export type BatteryReading = Pick<BodyReport, 'batteryPercent' | 'charging' | 'paused'>;

export const UNREAD: BatteryReading = { batteryPercent: null, charging: null };

/** A full battery is 1, but many drivers send 100, and some send a little more than either. */
const MAX_SHARE = 1.5;
/** Values of `power_supply_status`. */
const [CHARGING, DISCHARGING, NOT_CHARGING, FULL] = [1, 2, 3, 4];
/** Values of `power_supply_health`: overheated, cold. */
const BAD_TEMPERATURE: readonly unknown[] = [2, 6];
/** At or above this level, "not charging" is usually a charge limit, which is not a pause. */
const LOWEST_CHARGE_LIMIT_PERCENT = 80;

export class BatteryReader {
  /** The `percentage` of a full battery. */
  private whole = 1;
  /** Drivers that never report DISCHARGING use NOT_CHARGING for it, also on a pad without power. */
  private reportsDischarging = false;

  /** With `trustsCurrent`, the sign of the current replaces a status, which a Create 3 omits. */
  read(message: unknown, trustsCurrent = false): BatteryReading {
    const state: JsonObject = Object(message);
    const { power_supply_status: status, power_supply_health: health, current } = state;
    if (status === DISCHARGING) this.reportsDischarging = true;
    const batteryPercent = this.percentOf(state);
    const isIdle = status === DISCHARGING || status === NOT_CHARGING || status === FULL;
    const byCurrent = trustsCurrent && typeof current === 'number' ? current > 0 : null;
    const charging = status === CHARGING ? true : isIdle ? false : byCurrent;
    const declinesPower =
      status === NOT_CHARGING &&
      this.reportsDischarging &&
      (batteryPercent ?? 100) < LOWEST_CHARGE_LIMIT_PERCENT;
    const isTooHotOrCold = BAD_TEMPERATURE.includes(health) && !charging && status !== FULL;
    return { batteryPercent, charging, ...((declinesPower || isTooHotOrCold) && { paused: true }) };
  }

  private percentOf({ percentage, charge, capacity }: JsonObject): number | null {
    // A placeholder such as 255 must not switch the scale.
    if (isMeasured(percentage) && percentage <= MAX_SHARE * 100) {
      // The scale stays in percent: a later 0.8 is an empty battery.
      if (percentage > MAX_SHARE) this.whole = 100;
      return wholePercent(percentage / this.whole);
    }
    if (!isMeasured(charge) || !isMeasured(capacity) || capacity === 0) return null;
    return charge / capacity <= MAX_SHARE ? wholePercent(charge / capacity) : null;
  }
}

/** An unmeasured value is NaN, which rosbridge sends as null. */
function isMeasured(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value) && value >= 0;
}

function wholePercent(share: number): number {
  return Math.min(100, Math.round(share * 100));
}
