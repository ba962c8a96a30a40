/** Mutants of the occupancy record (protocol.md, "The occupancy record"). */
import { type Mutant, within } from '../mutant.ts';

const FLOOR = 'test/sim/floor.test.ts';

const PEOPLE = within(60, {
  robots: 3,
  speed: 10,
  forMs: 1_200_000,
  faults: ['people'],
  waitUntilClear: true,
  padSensors: false,
  padRelays: false,
  minimalPrograms: true,
});

export const OCCUPANCY: readonly Mutant[] = [
  {
    name: 'expiry-reported-as-departure',
    rule: 'a robot releases an expired entry only once its body is clear',
    endangers: 'S10',
    file: 'src/protocol/turn.ts',
    find: 'if (entry && !isCorridor(context.roster, pad)) this.unreleased = entry.fence;',
    replace: '',
    hunt: null,
  },
  {
    name: 'guess-blocks-every-pad',
    rule: 'a robot that is unsure of its place blocks only a pad whose record names it',
    endangers: 'L7',
    file: 'src/roles/robot/occupancy.ts',
    find: 'asGuess(roster, this.pads)',
    replace: 'this.pads',
    hunt: PEOPLE,
  },
  {
    name: 'guess-clears-the-record',
    rule: 'the away of a restarted program is no evidence of a departure',
    endangers: 'S10',
    file: 'src/protocol/join.ts',
    find: 'this.offPad && this.hasBeenClear',
    replace: 'this.offPad',
    hunt: PEOPLE,
  },
  {
    name: 'exit-of-removed-robot-dropped',
    rule: 'a removed robot can still report its departure',
    endangers: 'L7',
    file: 'src/protocol/membership.ts',
    find: "  'exit',\n",
    replace: '',
    hunt: PEOPLE,
  },
  {
    name: 'reserved-before-saved',
    rule: 'an acceptor reserves a pad only once the docking is on disk',
    endangers: 'S10',
    file: 'src/protocol/acceptor.ts',
    find: 'saves.mayOvertake(this.lengthSave)',
    replace: 'saves.mayOvertake(this.grantSave)',
    hunt: null,
  },
  {
    name: 'presence-not-recorded',
    rule: 'a pad remembers a robot that came without a lease',
    endangers: 'S10',
    file: 'src/protocol/occupancy-record.ts',
    find: 'isKnown || compare(report, known) <= 0',
    replace: 'true',
    hunt: null,
    test: [FLOOR, 'is put on the pad and switched off'],
  },
  {
    name: 'new-card-learns-nothing',
    rule: 'robots repeat an overheard docking to a controller with a new card',
    endangers: 'S10',
    file: 'src/protocol/overheard-dockings.ts',
    find: 'this.isControllerStarting(message)',
    replace: 'false',
    hunt: null,
    test: [FLOOR, 'a controller with a new card'],
  },
];
