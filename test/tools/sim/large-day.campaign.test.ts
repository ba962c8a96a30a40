/** A count guards the cost of a large simulated day (docs/reference/figures.md). */
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test('a day of 60 robots on 12 pads takes fewer than 1.7 million deliveries', async () => {
  const roost = (line: string) => roostHere(line.split(' '), { cwd });
  expect((await roost('init site --robots 60 --pads 12 --board program')).code).toBe(0);
  const { code, stdout } = await roost('sim -c site/swarm.yaml --for 24h --json');
  expect(code).toBe(0);
  const { deliveries, outcomes, workShare } = JSON.parse(stdout);
  expect(deliveries).toBeLessThan(1_700_000);
  expect(outcomes).toMatchObject({ ranEmpty: 0, chargesInterrupted: 0 });
  // Eight hours of work take 90 minutes to charge, and each visit adds the drives.
  expect(workShare).toBeGreaterThan(0.82);
});
