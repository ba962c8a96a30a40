/** The defaults and the help of the options that `roost plan` and `roost sim` share. */

const HOUR_MS = 3_600_000;

export const DUTY_DEFAULTS = { batteryMs: 8 * HOUR_MS, chargeMs: 1.5 * HOUR_MS, wayMs: 60_000 };

export const BATTERY_HELP =
  'a CSV log of your battery, turtlebot4, rover, or properties such as chemistry=li-ion,rest=0.6';
