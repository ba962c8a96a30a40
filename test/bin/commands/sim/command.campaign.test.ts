/** Runs of `roost sim` that take long, or start threads or processes. */
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { roostHere } from '../../roost-here.ts';
import { type Outcome, roost } from '../../run-roost.ts';
import { pad, robots, writeSwarm } from './swarm-files.ts';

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
