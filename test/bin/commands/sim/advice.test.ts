/** Advice names a change that helps, and there is none when the outcome is fine. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isBetter, type Measures } from '../../../../bin/commands/sim/advice/problems.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { roostHere } from '../../roost-here.ts';
import { pad, robots, writeSwarm } from './swarm-files.ts';

const folder = scratchFolder();

interface Result {
  readonly workShare: number;
  readonly outcomes: { readonly ranEmpty: number; readonly chargesInterrupted: number };
  readonly problems: readonly string[];
  readonly advice: readonly { change: string; effect: string; command: string }[];
}

async function sim(line: string): Promise<Result> {
  const args = line.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
  const { code, stdout, stderr } = await roostHere([...args.slice(1), '--json'], { cwd: folder });
  expect(code, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

/** Applies the advice that matches, with its own seed and with another. */
async function follow(settings: object, options: string, named: RegExp) {
  writeSwarm(folder, 'swarm.yaml', settings);
  const line = `roost sim -c swarm.yaml ${options}`;
  const before = await sim(line);
  const advice = before.advice.find(({ change }) => named.test(change));
  expect(advice, JSON.stringify(before.advice)).toBeDefined();
  const after = await sim(advice!.command);
  const percent = ({ workShare }: Result) => `${(100 * workShare).toFixed(1)} %`;
  expect(advice!.effect).toContain(`time at work from ${percent(before)} to ${percent(after)}`);
  // Several seeds are not searched for advice.
  const others = (command: string) =>
    sim(`${command.replace(/--seed \d/, '')} --seeds 4..5 --threads 1`);
  return {
    before,
    after,
    othersBefore: await others(line),
    othersAfter: await others(advice!.command),
  };
}

test('a fleet that is fine gets no advice', async () => {
  writeSwarm(folder, 'swarm.yaml');
  expect(await sim('roost sim -c swarm.yaml --radio wifi')).toMatchObject({
    problems: [],
    advice: [],
  });
});

describe('advice that is followed', { timeout: 120_000 }, () => {
  test('too few pads: the fewest that are enough', async () => {
    const { after, othersBefore, othersAfter } = await follow(
      { robots: robots(9) },
      '--work 4h --for 12h',
      /use 3 pads/,
    );
    expect(after.problems).toEqual([]);
    expect(
      (await sim('roost sim -c swarm.yaml --work 4h --for 12h --pads 2')).problems,
    ).not.toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.2);
  });

  test('a long drive: a higher requestBelow', async () => {
    const settings = { robots: robots(1), charging: { requestBelow: 20 } };
    const { after, othersBefore, othersAfter } = await follow(
      settings,
      '--work 2h --drive 30min',
      /requestBelow/,
    );
    expect(after.problems).toEqual([]);
    expect(othersBefore.outcomes.ranEmpty).toBeGreaterThan(0);
    expect(othersAfter.outcomes.ranEmpty).toBe(0);
  });

  test('waits although the pad is often free: top-ups', async () => {
    const { after, othersBefore, othersAfter } = await follow(
      { robots: robots(5) },
      '--for 8h --seed 2',
      /topUpBelow/,
    );
    expect(after.problems).toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.01);
  });

  test('a drive that exceeds the timeout: approachMs', async () => {
    const { before, after } = await follow({ robots: robots(2) }, '--drive 15min', /approachMs/);
    expect(before.problems).toEqual([expect.stringContaining('timed out')]);
    expect(after.problems).toEqual([]);
  });

  test('robots that crowd one pad: their setting pads', async () => {
    const settings = {
      robots: robots(6).map((robot) => ({ ...robot, pads: ['a'] })),
      pads: [pad('a'), pad('b'), pad('c')],
    };
    const { after, othersBefore, othersAfter } = await follow(
      settings,
      '--work 4h --for 12h',
      /fit every pad/,
    );
    expect(after.problems).toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.1);
  });

  const STALLS = '--radio wifi --stall-for 25s --stall-every 2h --work 2h --charge 30min';
  const SHORT = {
    robots: robots(2),
    timing: { beatMs: 6000, leaseMs: 20_000, dockedLeaseMs: 20_000 },
  };

  test.each([/timing\.dockedLeaseMs/, /second link/])(
    'stalls that outlast the lease: %s',
    async (named) => {
      const { before, othersBefore, othersAfter } = await follow(SHORT, STALLS, named);
      expect(before.problems).toEqual([expect.stringContaining('lease')]);
      expect(othersAfter.outcomes.chargesInterrupted).toBeLessThan(
        othersBefore.outcomes.chargesInterrupted / 2,
      );
    },
  );
});

test('a run that ends because charges keep being interrupted names the lease', async () => {
  writeSwarm(folder, 'short.yaml', {
    timing: { beatMs: 6000, leaseMs: 20_000, dockedLeaseMs: 20_000 },
  });
  const args = 'sim short.yaml --radio wifi --stall-for 25s --for 8h --json'.split(' ');
  const { code, stdout } = await roostHere(args, { cwd: folder });
  const { failures, advice } = JSON.parse(stdout);
  expect([code, failures[0].promise]).toEqual([6, 'L4']);
  expect(advice[0].change).toContain('timing.dockedLeaseMs');
  expect((await sim(advice[0].command)).outcomes.chargesInterrupted).toBe(0);
});

test('a problem that no change solves gets no advice, and says so', async () => {
  writeSwarm(folder, 'far.yaml', { robots: robots(1) });
  const args = ['sim', 'far.yaml', '--work', '1h', '--drive', '2h', '--report', 'far.html'];
  const { stdout } = await roostHere(args, { cwd: folder });
  expect(stdout).toMatch(/^problem: a battery ran empty/m);
  expect(stdout).not.toContain('advice:');
  expect(readFileSync(join(folder, 'far.html'), 'utf8')).toContain('but none clearly helped');
});

test('a change is no improvement if it is marginal, or makes something else worse', () => {
  const before: Measures = {
    ranEmpty: 0,
    critical: 0,
    reserve: 9,
    waitShare: 0.2,
    workShare: 0.6,
    leasesLost: 0,
    tripsTimedOut: 0,
    dockings: 20,
  };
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
