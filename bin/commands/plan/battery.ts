/** The option --battery, which `roost plan` and `roost sim` share. */

import { existsSync } from 'node:fs';
import { ConfigError } from '../../../firmware/index.ts';
import { parseScenario } from '../../../sim/file/index.ts';
import { BATTERY_PRESETS, type Battery } from '../../../sim/index.ts';
import { EXIT, ExitError } from '../../errors.ts';

/** Reads a list such as `turtlebot4,fullAt=80` or `log.csv,cells=3` like a scenario's `battery`. */
export function batteryOf(text: string): Battery {
  const entries = partsOf(text).map((part) => {
    if (isLog(part)) return ['log', part];
    const [key = '', value] = part.split(/=(.*)/s).map((word) => word.trim());
    return value === undefined ? ['preset', key] : [key, typed(value)];
  });
  if (entries.filter(([key]) => key === 'log').length > 1)
    throw new ExitError(
      `--battery ${text}: specify only one log; a scenario file can have one for each robot`,
      EXIT.usage,
    );
  try {
    const file = JSON.stringify({ battery: Object.fromEntries(entries) });
    return parseScenario(file, '--battery').battery!;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    // A problem in the log has its own location.
    if (!error.problems[0]!.where.startsWith('--battery')) throw error;
    const problems = error.problems.map(
      ({ what, mend }) => `${what}; ${mend}${mend.endsWith('?') ? '' : '.'}`,
    );
    const presets = Object.keys(BATTERY_PRESETS).join(', ');
    throw new ExitError(
      `--battery ${text}: ${problems.join(' ')} Specify ${presets}, a CSV log, or properties such as chemistry=li-ion,rest=0.6`,
      EXIT.usage,
    );
  }
}

/** A path at the start of the list may contain commas. */
function partsOf(text: string): string[] {
  const parts = text.split(',');
  const count =
    1 + parts.findLastIndex((_, at) => at === 0 || existsSync(parts.slice(0, at + 1).join(',')));
  return [parts.slice(0, count).join(','), ...parts.slice(count)].map((part) => part.trim());
}

/** A preset takes precedence over a file of the same name. */
function isLog(part: string): boolean {
  if (Object.hasOwn(BATTERY_PRESETS, part) || /^\w+ *=/.test(part)) return false;
  return /[./]/.test(part) || existsSync(part);
}

function typed(value: string): string | number | boolean {
  if (value === 'true' || value === 'false') return value === 'true';
  return value !== '' && Number.isFinite(Number(value)) ? Number(value) : value;
}
