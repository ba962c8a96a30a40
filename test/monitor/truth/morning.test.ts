/** Everything loses power with r1 docked, including the monitor. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/read.ts';
import { sampled } from '../../support/campaign.ts';
import { MonitoredRun } from './monitored-run.ts';

const PADS = {
  'a pad without a sensor': [
    'controller',
    'at: 20s, remove-sensor: p1, for: 1h',
    'at: 90s, crash: p1, for: 13s',
  ],
  'a pad with a sensor': ['controller', 'at: 90s, crash: p1, for: 13s'],
  'a passive pad': ['robots'],
};
const MORNINGS = Object.entries(PADS).flatMap(([pad, setup]) =>
  [false, true].map((hasRetained) => ({ pad, setup, hasRetained })),
);

async function morning(
  { setup: [guard, ...events], hasRetained }: (typeof MORNINGS)[number],
  offFor: string,
): Promise<MonitoredRun> {
  const script = [
    'at: 1s, set-batteries: all, to: 60',
    'at: 20s, charge-robot: r1',
    ...events,
    `at: 90s, switch-off: r1, for: ${offFor}`,
    ...['r2', 'r3'].map((id) => `at: 90s, crash: ${id}, for: 13s`),
  ];
  const site = `robots: 3\nguard: ${guard}\nradio: wifi\nspeed: 1\nfor: 2h`;
  const run = new MonitoredRun(
    parseScenario(`${site}\nscript: [{ ${script.join(' }, { ')} }]`, 'morning'),
  );
  await run.advance(102_000);
  expect(run.swarm.hostOf('r1')!.body!.onPad).toBe(0);
  run.startMonitor({ hasRetained });
  return run;
}

sampled(test).for(MORNINGS)(
  'a robot that stays off on $pad always has an alarm that names the pad (retained messages: $hasRetained)',
  async (site) => {
    const run = await morning(site, '1h');
    await run.advance(4000);
    while (run.nowMs < 360_000) {
      await run.advance(1);
      const texts = run.fold.view().alarms.map(({ text }) => text);
      expect(texts, `at ${run.nowMs} ms`).toContainEqual(expect.stringMatching(/r1.*p1/));
    }
    const titles = run.notifications.map(({ title }) => title);
    expect(titles.length).toBeGreaterThan(0);
    for (const title of titles) expect(title).toMatch(/^z1: r1/);
  },
);

sampled(test).for(MORNINGS)(
  'a robot that starts last on $pad is not notified (retained messages: $hasRetained)',
  async (site) => {
    const run = await morning(site, site.hasRetained ? '30s' : '70s');
    await run.advance(240_000);
    expect(run.notifications.map(({ title }) => title)).toEqual([]);
    expect(run.fold.view().alarms).toEqual([]);
  },
);
