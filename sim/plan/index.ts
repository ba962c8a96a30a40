/** Entry point for capacity planning. `roost check` loads it, so it must not import the simulator. */

export {
  type FleetPlan,
  fleetPlanOf,
  type PlannedPad,
  type PlannedRobot,
  weakestFirst,
  withMeanBattery,
} from './fleet-plan.ts';
export {
  assumptionsText,
  batteryText,
  fleetPlanText,
  longWaitText,
  outOfReachText,
  shortageTexts,
  verdictTexts,
} from './format.ts';
export { bodiesOf, type DutyProfile, MAX_WAIT_SHARE } from './plan.ts';
