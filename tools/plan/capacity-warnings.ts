/** The warnings of `roost init` and `roost check` about a fleet that does not fit its pads. */

import {
  asListed,
  hasBatteryWarning,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { ConfigError, onFile } from '../../firmware/index.ts';
import type { Battery } from '../../sim/index.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { DUTY_DEFAULTS, HOUR_MS, HOW_TO_DESCRIBE, missingPresetWarnings } from './duty-defaults.ts';

/** Larger logs would make `check` slow. */
const MAX_LOG_BYTES = 2 ** 20;

/** An invalid `battery` is only a warning, because members still start. The planner loads on demand. */
export async function capacityWarnings(
  zone: SwarmConfig,
  onLog?: (assumptions: string) => void,
): Promise<string[]> {
  const config = asListed(zone);
  const robots = allRobots(config.roster);
  // A board's copy of the file has at most one robot's measured values.
  if (process.env.ROOST_RELEASE && (!config.batteries || config.statedBatteries)) return [];
  if (!config.batteries) {
    const isSimulated = robots.every(({ id }) => config.boards.get(id)!.kind === 'virtual');
    if (isSimulated) return [];
    const unknown = robots.map(() => undefined);
    return [...missingPresetWarnings(config), ...(await shortages(config, unknown))];
  }
  const { batteryWarnings, checkedLogs, fleetBatteries, logBytes } = await import('./battery.ts');
  try {
    if (logBytes(config) > MAX_LOG_BYTES)
      return [
        `the number of pads was not checked, because the battery logs exceed 1 MB or are not regular files; run ${planCommand(config)}`,
      ];
    const batteries = fleetBatteries(config, undefined, robots.length);
    for (const text of checkedLogs(batteries)) onLog?.(text);
    return [...batteryWarnings(config, undefined), ...(await shortages(config, batteries))];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    if (hasBatteryWarning(config, error.problems[0]!.where)) return [];
    return [`${error.message} (members still start, but roost sim and roost plan fail)`];
  }
}

function planCommand({ file }: SwarmConfig): string {
  return `roost plan${onFile(shownPath(file))}`;
}

async function shortages(
  config: SwarmConfig,
  batteries: readonly (Battery | undefined)[],
): Promise<string[]> {
  // Importing an index.ts dynamically would put all of its exports into the boards' bundle.
  const { capacityProblems } = await import('./zone-plan.ts');
  const hint = batteries.includes(undefined)
    ? `this assumes a battery that lasts ${DUTY_DEFAULTS.batteryMs / HOUR_MS} h, so to describe yours, ${HOW_TO_DESCRIBE}`
    : `for details, run ${planCommand(config)}`;
  return capacityProblems(config, batteries).map((text) => `${text}; ${hint}`);
}
