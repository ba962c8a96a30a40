/** Entry point for capacity planning and for comparing charging policies. */

export { comparePolicies, policyTable } from './compare.ts';
export { assumptionsText, outOfReachText, planText } from './format.ts';
export { bodiesOf, type DutyProfile, type Plan, planOf } from './plan.ts';
