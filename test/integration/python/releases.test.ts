/** Each style of Python program gets as much as the latest release gave it, after its upgrade step. */

import { expect, test, vi } from 'vitest';
import { measure } from '../../released/python/measure.ts';
import { losses, type Outcome } from '../../released/python/outcome.ts';
import { recordedFor } from '../../released/python/recorded.ts';
import { STYLES } from '../../released/python/styles.ts';
import { upgraded } from '../../released/python/upgrades.ts';
import { RELEASES } from '../../released/releases.ts';
import { ROOT } from './program.ts';

vi.setConfig({ maxConcurrency: 2 });

function regressions(name: string, outcome: Outcome | null): string[] {
  return outcome === null ? ['refused'] : losses(outcome, recordedFor(name));
}

test.concurrent.for(Object.keys(STYLES))('a style is served no worse: %s', async (name) => {
  const outcome = await measure(ROOT, name, upgraded(name));
  expect(regressions(name, outcome), JSON.stringify(outcome)).toEqual([]);
});

test('the comparison finds the known faults in 0.6.0', () => {
  const [faulty, fixed] = ['0.6.0', '0.7.0'].map((version) =>
    RELEASES.find(({ name }) => name === version),
  );
  for (const style of ['pump-event', 'save-json', 'script-shell', 'thread', 'cliff-lock', 'gauge'])
    expect(losses(recordedFor(style, faulty)!, recordedFor(style, fixed)), style).not.toEqual([]);
});
