/** Advice names a change that helps, and there is none when the outcome is fine. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  describeEffect,
  isBetter,
  type Measures,
  problemsIn,
} from '../../../tools/sim/advice/problems.ts';
import { remediesFor } from '../../../tools/sim/advice/remedies.ts';
import { planOf } from '../../../tools/sim/plan.ts';
import { runPart } from '../../../tools/sim/run-seed.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { inCampaign } from '../../support/campaign.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { simIn } from './follow-advice.ts';
import { pad, robots, writeSwarm } from './swarm-files.ts';

const folder = scratchFolder();
const sim = (line: string) => simIn(folder, line);

const FINE: Measures = {
  ranEmpty: 0,
  critical: 0,
  reserve: 9,
  waitShare: 0,
  workShare: 0.6,
  leasesLost: 0,
  tripsTimedOut: 0,
  dockings: 20,
};

test('a fleet that is fine gets no advice', async () => {
  writeSwarm(folder, 'swarm.yaml');
  expect(await sim('roost sim -c swarm.yaml --radio wifi --drive 5s --for 8h')).toMatchObject({
    problems: [],
    advice: [],
  });
});

inCampaign(() => {
  test('an overloaded pad gets the advice to add pads, whose command has the stated effect', async () => {
    writeSwarm(folder, 'swarm.yaml');
    const before = await sim('roost sim -c swarm.yaml --work 1h --charge 1h --drive 1s --for 3h');
    const { command, effect } = before.advice.find((one) => one.command.includes('--pads'))!;
    const after = await sim(command);
    expect(after.workShare).toBeGreaterThan(before.workShare);
    expect(effect).toContain((100 * after.workShare).toFixed(1));
  });
});

test('each problem and its change are described', () => {
  const before = { ...FINE, waitShare: 0.2, leasesLost: 5, tripsTimedOut: 4, critical: 2 };
  const texts = [before, { ...FINE, ranEmpty: 1 }].flatMap((measures) => [
    ...problemsIn(measures).map((problem) => problem.describe(measures)),
    describeEffect(measures, { ...FINE, workShare: 0.75 }),
  ]);
  expect(texts).toMatchInlineSnapshot(`
    [
      "2 robots reached the critical battery level",
      "robots spent 20.0 % of their time waiting for a pad",
      "a robot turned back 4 times because its trip to a pad timed out",
      "a robot aborted a charge or a trip to a pad 5 times because its lease was not renewed in time",
      "this changes robots at the critical level from 2 to 0, time waiting from 20.0 % to 0.0 %, timed-out trips from 4 to 0, lost leases from 5 to 0, time at work from 60.0 % to 75.0 %",
      "a battery ran empty once",
      "this changes empty batteries from 1 to 0, time at work from 60.0 % to 75.0 %",
    ]
  `);
});

test('the first step of each remedy names its change and its purpose', () => {
  const config = writeSwarm(folder, 'all.yaml', {
    robots: robots(6).map((robot) => ({ ...robot, pads: ['a'] })),
    pads: [pad('a'), pad('b')],
    timing: { beatMs: 6000, leaseMs: 20_000, dockedLeaseMs: 20_000 },
  });
  const { scenario } = planOf(null, { config, for: 60_000, drive: 900_000 }, () => {});
  const task = { scenario, given: null, commit: null, command: '', historyMs: scenario.forMs };
  const history = runPart(task, 1, null).histories[0]!;
  const timedOut = history.robots.map((robot) => ({ ...robot, tripsTimedOut: 1 }));
  const remedies = remediesFor({
    scenario,
    hasFixedBattery: true,
    history: { ...history, robots: timedOut },
    radio: { mqtt: 'mqtt://hub' },
  });
  expect(remedies.map(({ name, steps }) => `${name}: ${steps[0]!.text}`)).toMatchInlineSnapshot(`
    [
      "longer leases: set timing.leaseMs to 30000 and timing.dockedLeaseMs to 180000, so that leases outlast the outages (a crashed robot then blocks its pad for up to 3 min)",
      "a second link: add a second link on a separate network to the radio setting",
      "a longer approachMs: set charging.approachMs to 1800000, so that robots have time to reach a pad",
      "top-ups: set charging.topUpBelow to 50, so that robots top up while a pad is free",
      "a higher requestBelow: set charging.requestBelow to 50 and charging.approachMs to 1800000, so that robots request a pad earlier",
      "robots that fit every pad: make 6 robots fit every pad, and remove the pads setting from their entries",
      "more pads: use 3 pads instead of 2",
    ]
  `);
});

inCampaign(() => {
  test('a run that ends because charges keep being interrupted names the lease', async () => {
    writeSwarm(folder, 'short.yaml', {
      timing: { beatMs: 6000, leaseMs: 20_000, dockedLeaseMs: 20_000 },
    });
    const args =
      'sim short.yaml --radio wifi --stall-for 25s --work 1h --drive 1s --for 2h --json'.split(' ');
    const { code, stdout } = await roostHere(args, { cwd: folder });
    const { failures, advice } = JSON.parse(stdout);
    expect([code, failures[0].promise]).toEqual([6, 'L4']);
    expect(advice[0].change).toContain('timing.dockedLeaseMs');
    expect((await sim(advice[0].command)).outcomes.chargesInterrupted).toBe(0);
  });
});

test('a problem that no change solves is reported without advice', async () => {
  writeSwarm(folder, 'far.yaml', { robots: robots(1) });
  const args = 'sim far.yaml --work 5min --drive 10min --for 20min --report far.html'.split(' ');
  const { stdout } = await roostHere(args, { cwd: folder });
  const lines = stdout.match(/^(problem|advice).*/gm)!;
  expect(lines.join('\n').replaceAll(/\d+/g, 'N')).toMatchInlineSnapshot(
    `"problem: a battery ran empty once"`,
  );
  const html = readFileSync(join(folder, 'far.html'), 'utf8');
  expect(/[^<>]*a higher requestBelow[^<>]*/.exec(html)?.[0]).toMatchInlineSnapshot(
    `"These changes were simulated separately, but none clearly helped: top-ups, a higher requestBelow."`,
  );
});

test('a change is no improvement if it is marginal, or makes something else worse', () => {
  const before = { ...FINE, waitShare: 0.2 };
  const good = { ...before, waitShare: 0.04, workShare: 0.75 };
  expect(isBetter(before, good)).toBe(true);
  for (const flaw of [
    { waitShare: 0.18 },
    { ranEmpty: 1 },
    { critical: 1 },
    { leasesLost: 9 },
    { workShare: 0.5 },
  ])
    expect(isBetter(before, { ...good, ...flaw }), JSON.stringify(flaw)).toBe(false);
});
