/** Whole runs over several links that fail independently. */
import { describe, expect, test, vi } from 'vitest';
import { nodeCrypto as crypto } from '../../../firmware/platform/crypto.ts';
import { mixScenario } from '../../../sim/campaign/mix.ts';
import { asScript } from '../../../sim/campaign/shrink.ts';
import { faultsOf, type ScenarioEvent } from '../../../sim/faults/faults.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { Run, run } from '../../../sim/run/run.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';

const parse = (text: string) => parseScenario(text, 'links.yaml');
const YARD = 'robots: 3\nspeed: 10\nfor: 30m\n';

function outcomesOf(text: string) {
  const { failure, outcomes } = run(parse(YARD + text), { crypto });
  expect(failure).toBeNull();
  return outcomes;
}

sampled(describe).each(['link-down', 'link-freeze'] as const)(
  '%s in the middle of a charge',
  (fault) => {
    const script = (link: number) => `script: [{ at: 200s, ${fault}: ${link} }]\n`;

    inCampaign(() => {
      test('stops a swarm with one link', () => {
        const { chargesCompleted, chargesInterrupted } = outcomesOf(script(1));
        expect(chargesInterrupted).toBe(1);
        expect(chargesCompleted).toBeLessThan(2);
      });
    });

    sampled(test).each([
      ['hc12', 1],
      ['lan', 1],
      ['lan', 2],
      ['hc12', 2],
    ] as const)('interrupts no charge with a second link %s, when link %i fails', (radio, link) => {
      const { chargesCompleted, chargesInterrupted } = outcomesOf(
        `links: [${radio}]\n${script(link)}`,
      );
      expect(chargesInterrupted).toBe(0);
      expect(chargesCompleted).toBeGreaterThan(5);
    });
  },
);

inCampaign(() => {
  test('a robot with only the serial link charges among members that have both links', () => {
    const script = 'script: [{ at: 1s, link-down: 1, of: r1 }]';
    const { chargesCompleted, ranEmpty } = outcomesOf(`links: [hc12]\n${script}`);
    expect([chargesCompleted > 5, ranEmpty]).toEqual([true, 0]);
  });
});

test('members that lose different links cannot reach each other', () => {
  const script = '[{ at: 1s, link-down: 1, of: r1 }, { at: 1s, link-down: 2, of: r2, for: 5s }]';
  const one = new Run(parse(`links: [lan]\nfor: 3s\nscript: ${script}`), { crypto });
  one.advance();
  const { network } = one.zones[0]!.swarm;
  const pairs = [network.reaches(0, 1), network.reaches(0, 2), network.reaches(1, 2)];
  expect(pairs).toEqual([false, true, true]);
});

inCampaign(() => {
  test('each link loses its own frames, and no copy counts as a replay', () => {
    const lossOf = (links: string) => {
      const [onSay, onLost] = [vi.fn(), vi.fn()];
      const script = 'script: [{ at: 1s, weather: { loss: 0.3 } }]';
      const one = new Run(parse(`robots: 3\nfor: 5m\n${links}${script}`), {
        crypto,
        observe: () => [{ onSay, onLost }],
      });
      one.advance();
      for (const { driver } of one.zones[0]!.swarm.hosts)
        expect(driver!.counts.dropped.replayed ?? 0).toBeLessThan(5);
      return onLost.mock.calls.length / (3 * onSay.mock.calls.length);
    };
    expect(lossOf('')).toBeCloseTo(0.3, 1);
    expect(lossOf('links: [lan]\n')).toBeCloseTo(0.09, 1);
  });
});

test('the timing follows the serial link', () => {
  expect(parse('radio: wifi\nlinks: [hc12]').timing).toBe('hc12');
  const { slotMs } = parse('radio: hc12\ntiming: { drift: 0.01 }').timing as { slotMs: number };
  expect(parse('links: [hc12]\ntiming: { drift: 0.01 }').timing).toMatchObject({ slotMs });
});

test('a run that is written as a script has the same faults on each link', () => {
  const scenario = scenarioWith({
    seed: 5,
    links: ['lan'],
    faults: ['burst', 'links'],
    forMs: 60_000,
  });
  const decisions: ScenarioEvent[] = [];
  const first = run(scenario, { crypto, onDecision: (event) => decisions.push(event) });
  expect(decisions).toContainEqual(expect.objectContaining({ do: 'lose', link: 2 }));
  expect(decisions).toContainEqual(expect.objectContaining({ do: 'link-down' }));
  const written = parse(scenarioText(asScript(scenario, decisions)));
  expect(run(written, { crypto }).traceHash).toBe(first.traceHash);
});

// In seed 168 a slow robot fills its battery while it is leaving, and need not resume its charge.
sampled(test, 0).each([1, 2, 3, 4, 5, 6, 168])(
  'seed %i keeps every guarantee with two links and all faults',
  (seed) => {
    const base = scenarioWith({
      links: ['lan'],
      faults: faultsOf(['all', 'links']),
      forMs: 240_000,
    });
    const { failure, outcomes } = run(mixScenario(base, seed, new Set()), { crypto });
    expect(failure).toBeNull();
    expect(outcomes.chargesCompleted).toBeGreaterThan(0);
  },
);
