/** Entry point for scenario files. */

export { type OptionSetting, parseScenario, readScenario } from './read.ts';
export { scenarioSchemaJson } from './schema.ts';
