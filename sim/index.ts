/**
 * The names and limits that the command line needs to parse the options of the simulator. Every
 * command loads this file; the simulator itself has an index.ts in each folder.
 */

export { MAX_BUDGET, MAX_MODEL_ROBOTS } from './explore/bounds.ts';
export { FAULT_NAMES, type FaultName, faultsOf } from './faults/faults.ts';
export { FLOOR_LIMITS } from './floor/layout.ts';
export { LIMITS, type RadioName, type Scenario } from './scenario/scenario.ts';
export { type Faults, MISHAP_KINDS, type Mishap, planMishaps } from './testing/mishap-kinds.ts';
export { BATTERY_PRESETS, type Battery } from './world/battery-kinds.ts';
