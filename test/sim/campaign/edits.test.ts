/** After any sequence of edits and interruptions, every listed robot charges. */
import { expect, test } from 'vitest';
import { inCampaign } from '../../support/campaign.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { seedBlock } from '../../support/seed.ts';
import { EDIT_NAMES } from './edit-sequences.ts';
import { EditRun, SITUATIONS } from './edits.ts';

const scratch = scratchFolder();

const SEEDS = seedBlock(1000);

/** Returns the edits and situations that the sequences reached. */
async function expectConvergence(seeds: readonly number[]): Promise<string[]> {
  const failures: string[] = [];
  const reached: string[] = [];
  let firstLog = '';
  for (const seed of seeds) {
    const run = new EditRun(seed, scratch);
    const failure = await run.run();
    reached.push(...run.reached);
    if (failure === null) continue;
    failures.push(`seed ${seed}: ${failure}`);
    firstLog ||= run.log.join('\n');
  }
  expect(failures, firstLog).toEqual([]);
  return reached;
}

test('two random edit sequences converge', async () => {
  await expectConvergence(SEEDS.slice(0, 2));
});

inCampaign(() => {
  test('random edit sequences converge, and reach every edit and situation', async () => {
    const reached = await expectConvergence(SEEDS.slice(2));
    for (const situation of [...EDIT_NAMES, ...SITUATIONS])
      expect(reached.filter((one) => one === situation).length, situation).toBeGreaterThan(5);
  });
});
