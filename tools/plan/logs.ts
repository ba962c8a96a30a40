/** What `roost plan` and `roost check` print about the logs that batteries were read from. */
import {
  forecastsText,
  logsOf,
  logText,
  settingLine,
  settingOf,
  settingText,
} from '../../sim/file/index.ts';
import type { Battery } from '../../sim/index.ts';

type Batteries = readonly (Battery | undefined)[];

/** `before` and `after` are the paragraphs around the verdict. Null without a log. */
export function plannedLogs(batteries: Batteries) {
  const logs = logsOf(batteries);
  if (logs.length === 0) return null;
  return {
    before: logs.map((log) => logText(log)),
    after: [forecastsText(logs), ...logs.map(settingText)],
    json: logs.map((log) => ({
      ...log.summary,
      setting: settingOf(log),
      settingLine: settingLine(log),
    })),
  };
}

export function checkedLogs(batteries: Batteries): string[] {
  return logsOf(batteries).map((log) => logText(log, 'battery: { log: FILE, SETTING: VALUE }'));
}
