/** Whole runs over the `wifi` radio: its settings reach the air, and a script repeats its stalls. */
import { expect, test } from 'vitest';
import { nodeCrypto as crypto } from '../../../firmware/platform/crypto.ts';
import { mixScenario } from '../../../sim/campaign/mix.ts';
import { asScript } from '../../../sim/campaign/shrink.ts';
import type { ScenarioEvent } from '../../../sim/faults/faults.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { Run, run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { LAN_TIMING, timingOf } from '../../../src/radio/timing.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';
import { makeStage } from '../stage.ts';

const outcomesOf = (text: string) => run(parseScenario(text, 'wifi.yaml'), { crypto }).outcomes;

test('the wifi timing is that of lan with a lease of 30 s', () => {
  const sharers = { robots: 9, passive: true, relayed: false };
  expect(timingOf('wifi', sharers)).toEqual({ ...LAN_TIMING, leaseMs: 30_000 });
});

inCampaign(() => {
  test('stalls interrupt charges only when they outlast the docked lease', () => {
    const yard = 'robots: 3\nradio: wifi\nspeed: 10\nfor: 15m\n';
    const stalls = 'stalls: { every: 30s, for: 5s }\n';
    const lease = (ms: number) => `timing: { profile: lan, dockedLeaseMs: ${ms} }\n`;
    expect(outcomesOf(yard + stalls + lease(2000)).chargesInterrupted).toBeGreaterThan(2);
    for (const calm of [stalls + lease(60_000), `stalls: none\n${lease(2000)}`]) {
      const { chargesInterrupted, chargesCompleted } = outcomesOf(yard + calm);
      expect([chargesInterrupted, chargesCompleted > 1]).toEqual([0, true]);
    }
  });

  test('the profile alone makes a swarm stall', () => {
    const suspicions = (radio: 'lan' | 'wifi'): number => {
      const stage = makeStage({ radio: RADIO_PROFILES[radio], speed: 10 });
      let count = 0;
      stage.swarm.observers.push({
        onEvent: (_host, { event }) => {
          if (event === 'suspect') count += 1;
        },
      });
      stage.run(20 * 60_000);
      return count;
    };
    expect(suspicions('lan')).toBe(0);
    expect(suspicions('wifi')).toBeGreaterThan(0);
  });
});

sampled(test).each([40_000, 120_000])(
  'a run that is written as a script has the same stalls (%i ms)',
  (forMs) => {
    const stalls = { everyMs: 20_000, minMs: 1000, maxMs: 4000 };
    const faults = ['crash', 'partition'] as const;
    const scenario = scenarioWith({
      seed: 5,
      radio: 'wifi',
      stalls,
      faults,
      forMs,
    });
    const decisions: ScenarioEvent[] = [];
    const first = run(scenario, { crypto, onDecision: (event) => decisions.push(event) });
    expect(decisions).not.toEqual([]);
    const written = parseScenario(scenarioText(asScript(scenario, decisions)), 'script.yaml');
    expect(run(written, { crypto }).traceHash).toBe(first.traceHash);
    expect(run({ ...written, stalls: null }, { crypto }).traceHash).not.toBe(first.traceHash);
  },
);

test('a campaign keeps stalls and docked lease, and its batteries outlast a stall', () => {
  const text = 'radio: wifi\nstalls: { every: 1m }\ntiming: { dockedLeaseMs: 45000 }';
  const base = parseScenario(text, 'wifi.yaml');
  for (let seed = 1; seed <= 30; seed += 1) {
    const { options } = new Run(mixScenario(base, seed, new Set()), { crypto }).zones[0]!.swarm;
    expect(options.radio).toMatchObject({ stalls: { everyMs: 60_000 } });
    expect(options.timing).toMatchObject({ leaseMs: 30_000, dockedLeaseMs: 45_000 });
    expect(options.speed).toBeLessThanOrEqual(160);
  }
});
