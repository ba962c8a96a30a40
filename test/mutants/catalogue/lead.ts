/** Mutants of the leader: how it is elected, and what it mints (sections 6 and 7). */
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { HARDY, type Mutant, only, PASSIVE, within } from '../mutant.ts';

/** No answer comes within a slot, nor within several. */
const TOO_QUICK: Partial<Scenario> = {
  ...HARDY,
  faults: [],
  timing: {
    beatMs: 300,
    idleFactor: 4,
    slotMs: 0.05,
    retryMs: 60,
    staggerMs: 0,
    leaseMs: 2000,
    stableMs: 3000,
    drift: 1e-3,
  },
};

export const LEAD: readonly Mutant[] = [
  {
    name: 'two-votes-in-an-epoch',
    rule: '6: a robot votes once in an epoch',
    endangers: 'S2',
    file: 'src/protocol/election.ts',
    find: 'epoch === durable.epoch && durable.votedFor === from;',
    replace: 'epoch === durable.epoch;',
    hunt: within(10, only('partition', 'crash')),
    knownSeed: 4,
  },
  {
    name: 'leads-without-a-majority',
    rule: "6: a majority of the roster's votes makes the leader",
    endangers: 'S2',
    file: 'src/protocol/roster.ts',
    find: 'heard.length >= majority(robotCount(roster))',
    replace: 'heard.length >= 1',
    hunt: within(10),
    knownSeed: 2,
  },
  {
    name: 'leader-never-suspected',
    rule: '6: a leader that is silent for too long is replaced',
    endangers: 'L3',
    file: 'src/protocol/election.ts',
    find: '    this.follower.suspect();\n    this.start();\n',
    replace: '    this.follower.suspect();\n    if (!this.leader) this.start();\n',
    hunt: within(10, {
      ...PASSIVE,
      ...HARDY,
      faults: [],
      script: [
        { do: 'crash', atMs: 5000, member: 'r5', forMs: null, torn: false },
        { do: 'crash', atMs: 5000, member: 'r4', forMs: null, torn: false },
        { do: 'heal', atMs: 6000 },
      ],
    }),
    knownSeed: 2,
  },
  {
    name: 'double-mint',
    rule: '7 and 9.5: a leader mints at most once in its epoch',
    endangers: 'S2',
    file: 'src/protocol/leader.ts',
    find: 'this.mintedEpoch.get(pad.index) === election.leader!.epoch;',
    replace: 'this.mintedEpoch.get(pad.index) === 0;',
    hunt: within(10),
    knownSeed: 2,
  },
  {
    name: 'mints-without-leading',
    rule: '7: only the leader of an epoch mints',
    endangers: 'S2',
    file: 'src/protocol/leader.ts',
    find: 'if (!election.isLeading || this.pending.has(pad.index) ||',
    replace: 'if (!election.leader || !this.watched || this.pending.has(pad.index) ||',
    hunt: within(10),
    knownSeed: 6,
  },
  {
    name: 'silent-holder-not-replaced',
    rule: '7: the leader mints when no evidence of the holder came for the time-out',
    endangers: 'L3',
    file: 'src/protocol/leader.ts',
    find: "    this.replaceToken(pad, 'holder-silent');\n",
    replace: '',
    hunt: within(10, { ...PASSIVE, ...only('crash', 'dead-on-pad', 'partition'), ...HARDY }),
    knownSeed: 3,
  },
  {
    name: 'late-vote-ignored',
    rule: '6: a vote counts for as long as its epoch stands',
    endangers: 'L1',
    file: 'src/protocol/election.ts',
    find: 'if (!this.mayWin || !mine) return false;',
    replace: "if (this.phase !== 'claiming' || !mine) return false;",
    hunt: within(3, { ...TOO_QUICK, ...PASSIVE }),
  },
];
