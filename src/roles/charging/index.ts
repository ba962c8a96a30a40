/** The charging settings, for code that reads or checks them. */

export * from './levels.ts';
export { POLICY_NAMES, type PolicyName } from './policy.ts';
export * from './requests.ts';
export * from './schedule.ts';
