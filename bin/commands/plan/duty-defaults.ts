/** The defaults of --work, --charge and --drive, which `roost plan` and `roost sim` share. */

const HOUR_MS = 3_600_000;

export const DUTY_DEFAULTS = { batteryMs: 8 * HOUR_MS, chargeMs: 1.5 * HOUR_MS, wayMs: 60_000 };
