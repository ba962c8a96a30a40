/** Runs of `roost sim` that take long, or start threads or processes. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { type Outcome, roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { pad, QUICK, robots, writeSwarm } from './swarm-files.ts';

const cwd = scratchFolder();
writeSwarm(cwd, 'zones.yaml', {
  zones: {
    north: { robots: robots(2, 'n'), pads: [pad('np')] },
    south: { robots: robots(3, 's'), pads: [pad('sp')], charging: { requestBelow: 50 } },
  },
  zone: undefined,
  robots: undefined,
  pads: undefined,
});

function summaryOf({ code, stdout, stderr }: Outcome): object {
  expect(code, stderr).toBe(0);
  // Only a checkout knows its commit.
  return { ...JSON.parse(stdout), cpuSeconds: 0, commit: null };
}

const argsOf = (line: string): string[] => ['sim', '--json', ...line.split(' ')];

test('another process repeats a seed exactly', async () => {
  const args = argsOf('--seed 3 --faults all --for 10s');
  expect(summaryOf(await roost(args, { cwd }))).toEqual(summaryOf(await roostHere(args, { cwd })));
});

test.each(['--seeds 4..6 --faults all --for 10s', '-c zones.yaml'])(
  '%s gives the same summary on one thread and on two',
  async (line) => {
    const on = async (threads: number) =>
      summaryOf(await roostHere(argsOf(`${line} --threads ${threads}`), { cwd }));
    expect(await on(2)).toEqual(await on(1));
  },
);

test('faults spare the disks of identical robots, which have no free place', async () => {
  writeSwarm(cwd, 'alike.yaml', { robots: 6, timing: 'lan' });
  const robot = '--work 10min --charge 2min --drive 5s';
  const args = argsOf(`alike.yaml --seeds 1..4 --threads 1 --faults all --for 40min ${robot}`);
  expect(summaryOf(await roostHere(args, { cwd }))).toMatchObject({ seeds: 4, failures: [] });
});

test('a new swarm works 85 % of a day, needs no advice, and gets a report below 1.5 MB', async () => {
  expect((await roostHere(['init', 'farm', '--board', 'program'], { cwd })).code).toBe(0);
  const quick = `--set timing.beatMs=${QUICK.beatMs} --set timing.leaseMs=${QUICK.leaseMs}`;
  const line = `sim -c farm/swarm.yaml --radio wifi --work 6h --charge 1h ${quick} --for 24h`;
  const { code, stdout } = await roostHere(`${line} --report day.html --json`.split(' '), { cwd });
  const { workShare, problems, advice } = JSON.parse(stdout);
  expect([code, problems, advice]).toEqual([0, [], []]);
  expect(100 * workShare).toBeCloseTo(85, -0.6);
  expect(statSync(join(cwd, 'day.html')).size).toBeLessThan(1_500_000);
});
