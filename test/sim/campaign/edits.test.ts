/** After any sequence of edits and interruptions, every listed robot charges. */
import { expect, test } from 'vitest';
import { isCampaign, sample } from '../../support/campaign.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { EDIT_NAMES } from './edit-sequences.ts';
import { EditRun, SITUATIONS } from './edits.ts';
import { seedBlock } from './storms.ts';

const scratch = scratchFolder();

test('random edit sequences converge', async () => {
  const failures: string[] = [];
  const reached: string[] = [];
  let firstLog = '';
  for (const seed of sample(seedBlock(1000), 2)) {
    const run = new EditRun(seed, scratch);
    const failure = await run.run();
    reached.push(...run.reached);
    if (failure === null) continue;
    failures.push(`seed ${seed}: ${failure}`);
    firstLog ||= run.log.join('\n');
  }
  expect(failures, firstLog).toEqual([]);
  for (const situation of isCampaign() ? [...EDIT_NAMES, ...SITUATIONS] : [])
    expect(reached.filter((one) => one === situation).length, situation).toBeGreaterThan(5);
});
