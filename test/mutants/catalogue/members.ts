/**
 * Mutants of membership changes and roster versions (section 8). Other roster rules are covered by
 * test/src/protocol/membership.test.ts.
 */
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { type Mutant, only, PASSIVE, within } from '../mutant.ts';

/** Membership changes during a partition, so that members disagree about the roster. */
const CHANGING: Partial<Scenario> = {
  ...only('partition', 'crash', 'one-way', 'change-members'),
  robots: 6,
  forMs: 300_000,
};

/**
 * Two robots leave in quick succession and return. Majorities of five and of three need not
 * intersect.
 */
const TWO_LEAVE: Partial<Scenario> = {
  ...PASSIVE,
  ...only('partition', 'one-way'),
  robots: 5,
  forMs: 300_000,
  script: Array.from({ length: 14 }, (_, time) => {
    const atMs = 20_000 * (time + 1);
    return [
      ...['r1', 'r2'].map((robot, turn) => change(atMs + 300 * turn, robot, 'remove')),
      ...['r1', 'r2'].map((robot, turn) => change(atMs + 10_000 + 3000 * turn, robot, 'add')),
    ];
  }).flat(),
};

function change(atMs: number, robot: string, how: 'remove' | 'add') {
  return { do: 'change-members' as const, atMs, robot, how, rank: null };
}

export const MEMBERS: readonly Mutant[] = [
  {
    name: 'made-by-the-old-majority-alone',
    rule: '8: a change needs majorities of the old and of the new roster',
    endangers: 'S7',
    file: 'src/protocol/changes.ts',
    find: ' && isMajority(applyChange(roster, change), group);',
    replace: ' && applyChange(roster, change) !== null;',
    hunt: within(40, CHANGING),
  },
  {
    name: 'stale-majority-elects',
    rule: '8: a robot votes for nobody who knows of fewer changes than itself',
    endangers: 'S7',
    file: 'src/protocol/dispatch.ts',
    find: 'from !== context.self && !membership.isUpToDate(message.roster)',
    replace: 'from < 0',
    hunt: within(150, CHANGING),
    knownSeed: 4,
  },
  {
    name: 'stale-majority-admits',
    rule: '8: acceptors refuse whoever counts them by another version of the roster',
    endangers: 'S7',
    file: 'src/protocol/acceptor.ts',
    find: '(enter.roster ?? 0) === rosterMark(entry, context.version)',
    replace: 'true',
    hunt: within(100, TWO_LEAVE),
    knownSeed: 34,
    test: ['test/src/protocol/membership.test.ts', 'admits nobody who counts other robots'],
  },
  {
    name: 'visitors-are-counted',
    rule: '8: no majority counts a robot that only passes through',
    endangers: 'S5',
    file: 'src/protocol/roster.ts',
    find: 'return !out && !visitor;',
    replace: 'return !out;',
    hunt: within(10, { ...only('travel', 'crash'), robots: 6 }),
  },
];
