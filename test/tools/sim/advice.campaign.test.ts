/** Each kind of advice helps, also with other seeds. */
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { follow, simIn } from './follow-advice.ts';
import { pad, robots } from './swarm-files.ts';

const folder = scratchFolder();
const sim = (line: string) => simIn(folder, line);

describe('advice that is followed', () => {
  test('too few pads are raised to the fewest that are enough', async () => {
    const { after, othersBefore, othersAfter } = await follow(
      folder,
      { robots: robots(9) },
      '--work 4h --for 12h',
      /--pads 3/,
    );
    expect(after.problems).toEqual([]);
    expect(
      (await sim('roost sim -c swarm.yaml --work 4h --for 12h --pads 2')).problems,
    ).not.toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.2);
  });

  test('the advised requestBelow keeps batteries from running empty on a long drive', async () => {
    const settings = { robots: robots(1), charging: { requestBelow: 20 } };
    const { after, othersBefore, othersAfter } = await follow(
      folder,
      settings,
      '--work 2h --drive 30min',
      /requestBelow/,
    );
    expect(after.problems).toEqual([]);
    expect(othersBefore.outcomes.ranEmpty).toBeGreaterThan(0);
    expect(othersAfter.outcomes.ranEmpty).toBe(0);
  });

  test('top-ups shorten the waits at a pad that is often free', async () => {
    const { after, othersBefore, othersAfter } = await follow(
      folder,
      { robots: robots(5) },
      '--for 8h --seed 2',
      /topUpBelow/,
    );
    expect(after.problems).toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.01);
  });

  test('a longer approachMs lets a long drive finish', async () => {
    const { before, after } = await follow(
      folder,
      { robots: robots(2) },
      '--drive 15min',
      /approachMs/,
    );
    expect(before.problems).toHaveLength(1);
    expect(after.problems).toEqual([]);
  });

  test('robots that crowd one pad are allowed to use all pads', async () => {
    const settings = {
      robots: robots(6).map((robot) => ({ ...robot, pads: ['a'] })),
      pads: [pad('a'), pad('b'), pad('c')],
    };
    const { after, othersBefore, othersAfter } = await follow(
      folder,
      settings,
      '--work 4h --for 12h',
      /robots\.bot1\.pads/,
    );
    expect(after.problems).toEqual([]);
    expect(othersAfter.workShare).toBeGreaterThan(othersBefore.workShare + 0.1);
  });

  const STALLS = '--radio wifi --stall-for 25s --stall-every 2h --work 2h --charge 30min';
  const SHORT = {
    robots: robots(2),
    timing: { beatMs: 6000, leaseMs: 20_000, dockedLeaseMs: 20_000 },
  };

  test.each([/timing\.dockedLeaseMs/, /second-broker/])(
    '%s halves the charges that stalls interrupt',
    async (named) => {
      const { before, othersBefore, othersAfter } = await follow(folder, SHORT, STALLS, named);
      expect(before.problems).toHaveLength(1);
      expect(othersAfter.outcomes.chargesInterrupted).toBeLessThan(
        othersBefore.outcomes.chargesInterrupted / 2,
      );
    },
  );
});
