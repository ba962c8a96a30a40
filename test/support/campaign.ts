/**
 * A unit test file that uses this module runs twice: with a sample of its cases in the unit tier, and
 * with all of them in the campaigns tier (scripts/tiers.ts).
 */

/** Whether to run all cases. */
export function isCampaign(): boolean {
  return process.env.ROOST_CAMPAIGN === '1';
}

/** All cases in a campaign, and the first `count` in the unit tier. */
export function sample<const Case>(cases: readonly Case[], count = 1): readonly Case[] {
  return isCampaign() ? cases : cases.slice(0, count);
}

/** The seeds from 1 to `count`. */
export function seedsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}
