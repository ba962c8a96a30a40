/** The searches of the guard `hub`, their checks, and proof that they reach what they are meant to check. */
import { describe, expect, test } from 'vitest';
import { searchRound } from '../../../sim/explore/explore.ts';
import { type Fact, Histories } from '../../../sim/explore/history.ts';
import { mayMeet } from '../../../sim/explore/hub-history.ts';
import { ROUNDS } from '../../../sim/explore/rounds.ts';
import { follow, WAIT, wants } from './follow.ts';

test.each(ROUNDS.filter(({ bounds }) => bounds.guard === 'hub'))(
  'the search $name finds no violation',
  (round) => {
    const result = searchRound(round, { maxStates: 3_000_000 });
    expect(result).toMatchObject({ complete: true, violations: [] });
  },
);

describe('the model reaches an admission', () => {
  // Two searches start with r1 on the pad, which keeps the others out until it has left.
  const LEAVES = 'starts leaving the pad 0';
  const without = (members: string): string => `${WAIT}, with ${members} out of range`;

  test.each([
    ['by all robots', 'hub-waits', ['crashes 3', wants(0), WAIT], 'r1'],
    [
      'by the hub and one robot',
      'hub-waits',
      [wants(0), wants(1), without('r1 and p1'), without('r1 and p1')],
      'r1',
    ],
    [
      'by a new disk',
      'hub-new-disks',
      ['restarts with a new disk 1', wants(1), without('r1'), without('r1')],
      'r2',
    ],
    ['by an added robot', 'hub-add', [LEAVES, wants(1), WAIT, WAIT], 'r2'],
    [
      'after a return to the controller',
      'hub-return',
      ['restarts with the other guard 1', LEAVES, wants(1), WAIT, WAIT],
      'r2',
    ],
    [
      'without the hub after a hold',
      'hub-hold-waits',
      [
        "receives an operator's hold command 2",
        "receives an operator's resume command 2",
        WAIT,
        wants(0),
        without('p1'),
      ],
      'r1',
    ],
  ])('%s', (_, name, labels, robot) => {
    expect(follow(name, labels).admitted).toEqual([robot]);
  });
});

describe('the checks', () => {
  const [R1, R2, HUB, NEW_R1] = [1000, 1001, 1002, 1100];
  const LOST: Fact = { kind: 'lost-disk', by: 0, isHub: false };
  const fence = (counter: number) => ({ epoch: 1, counter });
  const entry = (counter: number, ...disks: number[]): Fact => ({
    kind: 'entered-by',
    fence: fence(counter),
    disks,
  });
  const grant = (by: number, counter: number): Fact => ({
    kind: 'admitted',
    by,
    fence: fence(counter),
  });

  test.each<[string, Fact[], string | undefined]>([
    ['an older entry', [entry(5, R1, R2), entry(4, R1, HUB)], 'S4'],
    [
      'an older entry whose quorum shares a disk',
      [entry(5, R1, R2), LOST, entry(4, R2, HUB)],
      'S4',
    ],
    ['an older entry with a new disk', [entry(5, R1, R2), LOST, entry(4, NEW_R1, HUB)], undefined],
    ['an older entry with a disjoint quorum but no cause', [entry(5, R1, R2), entry(4, HUB)], 'S4'],
    ['an older grant of a new disk', [grant(0, 5), LOST, grant(0, 4)], undefined],
    ['an older grant of another acceptor', [grant(1, 5), LOST, grant(1, 4)], 'S3'],
  ])('judge %s', (_, facts, broken) => {
    const histories = new Histories();
    expect(histories.broken(histories.after(Histories.FIRST, facts))?.split(':')[0]).toBe(broken);
  });

  test('excuse two bodies only after a lost disk or an addition, and only if no disk admitted both', () => {
    const histories = new Histories();
    const excuses = (fact: Fact, second: number[]): boolean =>
      mayMeet(histories.hub(histories.after(Histories.FIRST, [fact])), [[R1, R2], second]);
    expect(excuses(LOST, [NEW_R1, HUB])).toBe(true);
    expect(excuses(LOST, [R2, HUB])).toBe(false);
    expect(excuses({ kind: 'changed', isAddition: true }, [HUB])).toBe(true);
    expect(excuses({ kind: 'changed', isAddition: false }, [HUB])).toBe(false);
  });
});
