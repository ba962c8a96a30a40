/** Each test of a divided file runs in exactly one project. This file is its own example. */
import { afterAll, describe, expect, type TestContext, TestRunner, test } from 'vitest';
import { inCampaign, sampled } from './campaign.ts';

const expected =
  TestRunner.getCurrentSuite().file.projectName === 'unit'
    ? ['plain', 'a > plain', 'a > 1', 'a > 2']
    : ['a > 3', 'b > plain', 'b > 1', 'b > 2', 'b > 3', 'long'];
const ran: string[] = [];

function expectInTier({ task }: TestContext): void {
  ran.push(task.fullTestName);
  expect(expected).toContain(task.fullTestName);
}

test('plain', expectInTier);

sampled(describe).each(['a', 'b'])('%s', () => {
  test('plain', expectInTier);
  sampled(test, 2).for([1, 2, 3])('%i', (_, context) => expectInTier(context));
});

inCampaign(() => test('long', expectInTier));

afterAll(() => {
  expect(ran).toEqual(expected);
});
