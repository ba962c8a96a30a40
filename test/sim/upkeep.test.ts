/** What people have stopped or taken out of service goes on after a heal, whoever was away when it was said. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import type { ScenarioEvent } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { inCampaign } from '../support/campaign.ts';

const failureOf = (guard: 'controller' | 'robots', script: ScenarioEvent[]) =>
  run(scenarioWith({ guard, speed: 600, forMs: 90_000, script }), { crypto: nodeCrypto }).failure;

test('a pad that receives a shutdown only after the restart of the swarm serves again', () => {
  const script: ScenarioEvent[] = [
    { do: 'freeze', atMs: 10_000, member: 'p1', forMs: null },
    { do: 'shut-down', atMs: 11_000, forMs: null },
    { do: 'heal', atMs: 30_000 },
  ];
  expect(failureOf('controller', script)).toBeNull();
});

inCampaign(() => {
  test('a passive pad on hold serves again when it is resumed while all robots are down', () => {
    const script: ScenarioEvent[] = [
      { do: 'hold-pad', atMs: 10_000, pad: 'p1', forMs: null },
      { do: 'shut-down', atMs: 15_000, forMs: null },
      { do: 'heal', atMs: 17_000 },
    ];
    expect(failureOf('robots', script)).toBeNull();
  });

  test('a drained pad serves again after a forced leader change and a restart', () => {
    for (const guard of ['controller', 'robots'] as const) {
      const script: ScenarioEvent[] = [
        { do: 'drain-pad', atMs: 10_000, pad: 'p1', forMs: 15_000 },
        { do: 'lead', atMs: 12_000, robot: 'r1' },
        { do: 'shut-down', atMs: 20_000, forMs: 3000 },
        { do: 'heal', atMs: 30_000 },
      ];
      expect(failureOf(guard, script)).toBeNull();
    }
  });
});
