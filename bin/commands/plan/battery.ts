/** The option --battery, which `roost plan` and `roost sim` share. */

import { ConfigError } from '../../../firmware/index.ts';
import { parseScenario } from '../../../sim/file/index.ts';
import { BATTERY_PRESETS, type Battery } from '../../../sim/index.ts';
import { EXIT, ExitError } from '../../errors.ts';

/** Reads a list such as `turtlebot4,fullAt=80` like the `battery` of a scenario file. */
export function batteryOf(text: string): Battery {
  const entries = text.split(',').map((part) => {
    const [key = '', value] = part.split(/=(.*)/s).map((word) => word.trim());
    return value === undefined ? ['preset', key] : [key, typed(value)];
  });
  try {
    const file = JSON.stringify({ battery: Object.fromEntries(entries) });
    return parseScenario(file, '--battery').battery!;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const problems = error.problems.map(({ what, mend }) => `${what}; ${mend}`);
    const presets = Object.keys(BATTERY_PRESETS).join(' or ');
    throw new ExitError(
      `--battery ${text}: ${problems.join('. ')}. Specify ${presets}, or properties such as chemistry=li-ion,rest=0.6`,
      EXIT.usage,
    );
  }
}

function typed(value: string): string | number | boolean {
  if (value === 'true' || value === 'false') return value === 'true';
  return value !== '' && Number.isFinite(Number(value)) ? Number(value) : value;
}
