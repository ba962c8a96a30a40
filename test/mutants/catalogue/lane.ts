/** Mutants that leave a robot unprotected between its grant and the contacts. */
import type { Mutant } from '../mutant.ts';

export const LANE: readonly Mutant[] = [
  {
    name: 'lane-not-recorded',
    rule: 'a pad that waits until it is clear records a robot from the grant',
    endangers: 'S10',
    file: 'src/protocol/block.ts',
    find: 'if (!docked && !isRecorded && (needsController || !this.recordsGrants)) return null;',
    replace: 'if (!docked) return null;',
    hunt: null,
  },
  {
    name: 'sensor-ignores-answer',
    rule: 'a sensor does not clear a robot that has answered from the lane',
    endangers: 'S10',
    file: 'src/protocol/block.ts',
    find: 'this.waitsUntilClear && this.sensor.isOpen',
    replace: 'false',
    hunt: null,
    test: ['test/sim/block-working.test.ts', 'a robot that dies just after leaving the sensor'],
  },
  {
    name: 'lane-released-by-restart',
    rule: 'a restarted robot releases an earlier entry only once its body has been clear',
    endangers: 'S10',
    file: 'src/protocol/join.ts',
    find: 'return this.hasBeenClear && isUnique;',
    replace: 'return isUnique;',
    hunt: null,
  },
];
