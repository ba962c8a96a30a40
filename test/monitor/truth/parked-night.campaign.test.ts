/** A parked fleet with real roles, as the monitor sees it. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/read.ts';
import { SEED } from '../../support/seed.ts';
import { MonitoredRun } from './monitored-run.ts';

const NIGHT = `
seed: ${SEED}
robots: 5
pads: 1
speed: 1
for: 14h
timing: { profile: wifi, beatMs: 1200 }
bodies: { work: 4h, charge: 70m }
charging: { schedule: [{ from: "00:00", to: "14:00", park: true }] }
script: [{ at: 1s, set-batteries: all, to: 33 }]
`;

test('five parked robots share one pad for a night without an alarm or a counted wait', async () => {
  const run = new MonitoredRun(parseScenario(NIGHT, 'night'));
  const problems = new Set<string>();
  await run.advance(13.9 * 3_600_000, () => {
    const { alarms, figures } = run.fold.view();
    for (const { text } of alarms) problems.add(text);
    if (figures.waitP99Ms) problems.add('a wait was counted');
    return false;
  });
  expect([...problems, ...run.notifications]).toEqual([]);
  for (const { parkedBy, battery } of Object.values(run.fold.view().robots)) {
    expect(parkedBy).toBe('schedule');
    expect(battery).toBeGreaterThan(75);
  }
});
