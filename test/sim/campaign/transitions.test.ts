import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { emptySummary, mergeSummaries, missedTransitions } from '../../../sim/campaign/summary.ts';
import { run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { TRANSITIONS } from '../../../src/roles/index.ts';
import { summaryText } from '../../../tools/sim/summary-text.ts';

const play = () => run(scenarioWith({ robots: 2, forMs: 200_000 }), { crypto: nodeCrypto });

test('a campaign adds up the transitions of its runs, and lists those never taken', () => {
  const { transitions } = play();
  const half = { ...emptySummary(null), seeds: 50, transitions };
  const summary = mergeSummaries(half, half);
  expect(summary.transitions['charging>leaving']).toBe(2 * transitions['charging>leaving']!);
  expect(missedTransitions(summary)).not.toContain('charging>leaving');
  expect(missedTransitions(summary)).toContain('charging>fault');
  expect(summaryText(summary, { allFaults: true })).toContain('charging>fault');
});

test('a failed assertion fails the run', () => {
  const next = TRANSITIONS.approaching as string[];
  next.shift();
  try {
    expect(play().failure).toMatchObject({ promise: 'crash' });
  } finally {
    next.unshift('charging');
  }
});
