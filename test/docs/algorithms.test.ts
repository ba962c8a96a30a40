/**
 * The figures of the guided tour are what its commands print now: those of the lessons always, and those of the large
 * tables with ROOST_WHOLE=1. `node scripts/algorithms.ts` measures all of them anew.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { excerpt, shownCommands } from '../../scripts/shown-commands.ts';
import { EXPERIMENTS } from '../../sim/tour/experiments/experiments.ts';
import { roostHere } from '../bin/roost-here.ts';
import { sampled } from '../support/campaign.ts';
import { WHOLE } from '../support/whole.ts';

const page = readFileSync(join(import.meta.dirname, '../../docs/algorithms/tour.md'), 'utf8');
const shown = shownCommands(page);

test('the tour shows the command of every experiment', () => {
  expect(shown.length).toBeGreaterThan(3);
  expect(experiments.filter((line) => !page.includes(`roost ${line}`))).toEqual([]);
});

test('an excerpt omits only the marked paragraphs', () => {
  const output = 'a\n\nb\n\nc\n\nd\n';
  expect(excerpt(output, 'old\n')).toBe(output);
  expect(excerpt(output, '...\n\nold\n\n...\n')).toBe('...\n\nb\n\n...\n');
});

const experiments = EXPERIMENTS.map(({ name }) => `compare ${name}`);

sampled(test).each(WHOLE ? shown : shown.filter(({ line }) => experiments.includes(line)))(
  'roost $line',
  async ({ line, output }) => {
    const { code, stdout, stderr } = await roostHere(line.split(' '));
    expect([code, stderr]).toEqual([0, '']);
    expect(excerpt(stdout, output)).toBe(output);
  },
);
