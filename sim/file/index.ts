/** Entry point for scenario files and battery logs. */

export type { BatteryLog } from '../battery-log/log.ts';
export { settingLine, settingOf, settingText } from '../battery-log/setting.ts';
export { forecastsText, logText } from '../battery-log/texts.ts';
export { type OptionSetting, parseScenario, readScenario } from './read.ts';
export { logsOf } from './read-log.ts';
export { scenarioSchemaJson } from './schema.ts';
