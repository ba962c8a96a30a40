/**
 * A test file with long simulations runs a sample of its cases in the unit tier. Its sibling
 * `NAME.campaign.test.ts` imports it, and so runs all cases with the campaigns.
 */
import { expect } from 'vitest';
import { WHOLE } from './whole.ts';

/** Whether to run all cases. A function, because a worker loads this module once for many files. */
export function isCampaign(): boolean {
  return WHOLE || expect.getState().testPath!.endsWith('.campaign.test.ts');
}

/** All cases in a campaign, and the first `count` in the unit tier. */
export function sample<const Case>(cases: readonly Case[], count = 1): readonly Case[] {
  return isCampaign() ? cases : cases.slice(0, count);
}

/** The seeds from 1 to `count`. */
export function seedsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}
