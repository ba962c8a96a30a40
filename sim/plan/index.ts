/** Entry point for capacity planning and for comparing charging policies. */

export { comparePolicies, policyTable } from './compare.ts';
export { avoidablyEmpty } from './dispatcher.ts';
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
