/** Mutants of the detection of forks, and of joins. */
import { type Mutant, only, PASSIVE, within } from '../mutant.ts';

const FORKS = 'test/sim/forks.test.ts';
/** Time for two repairs, and for the members to meet afterward. */
const REPAIRED = { ...PASSIVE, robots: 3, speed: 150, forMs: 300_000 };

export const FORK_MUTANTS: readonly Mutant[] = [
  {
    name: 'histories-not-compared',
    rule: 'members compare the names of their histories',
    endangers: 'S7',
    file: 'src/protocol/forks.ts',
    find: 'name !== historyName(history, version)',
    replace: 'name < 0',
    hunt: within(20, { ...REPAIRED, ...only('everything') }),
  },
  {
    name: 'fork-closes-no-pad',
    rule: 'a member that hears a conflict keeps its passive pads in quarantine',
    endangers: 'S7',
    file: 'src/protocol/forks.ts',
    find: "pad.awaitForeignLeases(this.copy ? 'any' : 'approaching')",
    replace: 'void pad',
    hunt: within(20, { ...REPAIRED, ...only('repairs') }),
  },
  {
    name: 'non-member-not-verified',
    rule: 'a member asks every sender that it has not verified, including non-members',
    endangers: 'S7',
    file: 'src/protocol/join.ts',
    find: '!isMember(roster, peer)',
    replace: 'peer < 0',
    hunt: null,
    test: [FORKS, 'notice a fork among so many that they answer in turn'],
  },
  {
    name: 'old-leader-ignored',
    rule: 'a leader that lacks a repair may have granted leases',
    endangers: 'S1',
    file: 'src/protocol/forks.ts',
    find: 'known < version &&',
    replace: 'known < 0 && known < version &&',
    hunt: null,
    test: [FORKS, 'wait out the leases of an old majority'],
  },
  {
    name: 'foreign-changes-followed',
    rule: 'during a fork, a member follows only peers with its own history',
    endangers: 'S7',
    file: 'src/protocol/membership.ts',
    find: 'made && this.forks.mayFollow(from, message)',
    replace: 'made',
    hunt: null,
    test: [FORKS, 'do not extend their history with the changes of a longer one'],
  },
  {
    name: 'addition-not-awaited',
    rule: 'a robot that is not a member keeps asking for changes',
    endangers: 'L1',
    file: 'src/protocol/membership.ts',
    find: "context.setTimer('outside', now + waitMs)",
    replace: 'void [now, waitMs]',
    hunt: null,
    test: ['test/sim/maintenance.test.ts', 'of a robot that missed its addition'],
  },
];
