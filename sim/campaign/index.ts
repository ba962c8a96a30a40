/** Entry point for running many seeds, summarizing them and shrinking a failure. */

export {
  type FleetFigures,
  fleetFigures,
  fleetWorkShare,
  type PadFigures,
  type RobotFigures,
} from './fleet.ts';
export { FleetLedger } from './ledger.ts';
export type { MixedPart } from './mix.ts';
export { campaignScenario, type Mix } from './mix-owners.ts';
export {
  chargingWarning,
  describeCauses,
  describeExceptions,
  formatShare,
  NO_OUTCOMES,
  outcomeWarning,
  verdictText,
} from './outcomes.ts';
export { shrink } from './shrink.ts';
export {
  emptySummary,
  mergeSummaries,
  missedStates,
  missedTransitions,
  type SeedFailure,
  type Shard,
  type Summary,
  seedsOf,
  summaryOf,
} from './summary.ts';
export { RecoveryCounter, type UncheckedGuarantee, uncheckedIn } from './unchecked.ts';
