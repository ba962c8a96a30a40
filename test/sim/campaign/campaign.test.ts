/** S1 to S5 at every event of random fault storms, and L1 to L4 after each. */
import { expect, test } from 'vitest';
import { summaryText } from '../../../bin/commands/sim/summary-text.ts';
import { missedStates } from '../../../sim/campaign/summary.ts';
import { SOMETIMES, type SometimesName } from '../../../sim/checks/sometimes.ts';
import { expectGuarantees, seedBlock } from './storms.ts';

// The gate runs the first seeds of each block.
test('300 seeds break no guarantee, and visit every rare state', async () => {
  const summary = await expectGuarantees(['all'], seedBlock(306).slice(6));
  const visited = (Object.keys(SOMETIMES) as SometimesName[]).map(
    (name) => `  ${name} ${summary.sometimes[name]}`,
  );
  console.log(
    [summaryText(summary, { allFaults: true }), 'rare states, how often:', ...visited].join('\n'),
  );
  expect(missedStates(summary)).toEqual([]);
});

test('16 seeds with mixed charging rules break no guarantee', async () => {
  // In the last seed, a robot keeps its place in the queue through three restarts.
  await expectGuarantees(['all', 'charging-rules'], [...seedBlock(17).slice(2), 62010]);
});
