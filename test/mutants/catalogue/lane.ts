/** Mutants that leave a robot unprotected between its grant and the contacts. */
import type { Mutant } from '../mutant.ts';

export const LANE: readonly Mutant[] = [
  {
    name: 'lane-not-recorded',
    rule: 'a pad records a robot from the grant',
    endangers: 'S10',
    file: 'src/protocol/block.ts',
    find: 'if (!docked && !isRecorded && needsController) return null;',
    replace: 'if (!docked) return null;',
    hunt: null,
  },
  {
    name: 'lane-released-by-restart',
    rule: 'a restarted robot releases an earlier entry only once its body has been clear',
    endangers: 'S10',
    file: 'src/protocol/join.ts',
    find: '(this.hasBeenClear || (this.hasDocked && isCorridor(roster, pad)))',
    replace: 'true',
    hunt: null,
  },
];
