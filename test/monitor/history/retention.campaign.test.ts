import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { fillHistory } from './fill.ts';
import { START_MS } from './stage.ts';

const folder = scratchFolder();
const MB = 2 ** 20;
const DAY_MS = 86_400_000;

it('charges and alarms outlast detail, with the space per charge that 2,000 robots have', () => {
  // 512 MB for 2,000 robots and 30 days is 8.7 kB per robot and day, besides 4 MB for the log.
  const [robots, days] = [120, 3];
  const maxBytes = 4 * MB + (508 * MB * robots * days) / (2000 * 30);
  const path = join(folder, 'month');
  const filled = fillHistory({ path, robots, days, maxBytes, endMs: START_MS });
  expect(filled.written).toEqual({ charges: 24 * robots * days, alarms: 2 * robots * days });
  expect(filled.kept).toEqual(filled.written);
  expect(filled.detailMs).toBeLessThan(DAY_MS);
  expect(filled.peakBytes).toBeLessThanOrEqual(maxBytes);
});
