/** Mutants of slot allocation for identical robots (docs/reference/large-sites.md). */
import { type Mutant, within } from '../mutant.ts';

/** Pads without controllers, which would otherwise mask what the robots forget. */
const ALIKE = { anonymous: true, guard: 'robots', robots: 9 } as const;

export const SLOTS: readonly Mutant[] = [
  {
    name: 'place-without-a-majority',
    rule: '8: a place is a robot’s when more than half have given it',
    endangers: 'S5',
    file: 'src/protocol/slots/ledger.ts',
    find: 'if (this.robots.size < majority(robots.length)) return false;',
    replace: 'if (this.robots.size < 2) return false;',
    hunt: within(20, ALIKE),
    knownSeed: 2,
  },
  {
    name: 'place-given-twice',
    rule: '8: a place is given to one disk, until that has gone on to another',
    endangers: 'S5',
    file: 'src/protocol/slots/ledger.ts',
    find: 'return isTaken || isElsewhere ? ledger : withGiven(ledger, claim);',
    replace: 'return isTaken && isElsewhere ? ledger : withGiven(ledger, claim);',
    hunt: within(20, ALIKE),
    knownSeed: 4,
  },
];
