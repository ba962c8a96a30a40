/** Mutants of what a swarm remembers through updates and power cuts. */
import { type Mutant, only, PASSIVE, within } from '../mutant.ts';

const RESTARTS = 'test/sim/maintenance.test.ts';

export const MAINTENANCE: readonly Mutant[] = [
  {
    name: 'left-robot-ignored',
    rule: 'a pad admits no robot while another may still be on it',
    endangers: 'S10',
    file: 'src/protocol/block.ts',
    find: 'record.occupants.some(({ robot }) => robot !== asking)',
    replace: 'false',
    hunt: within(10, { ...PASSIVE, ...only('dead-on-pad'), speed: 60 }),
  },
  {
    name: 'left-robot-not-asked',
    rule: 'an acceptor asks a robot of an earlier release, whose lease has expired, where it is',
    endangers: 'L1',
    file: 'src/protocol/member.ts',
    find: 'join.introduce(robots)',
    replace: 'join.introduce()',
    hunt: null,
    test: ['test/sim/block-working.test.ts', 'asks a missing robot with HELLO'],
  },
  {
    name: 'kept-charge-reused',
    rule: 'only the next incarnation continues a kept charge',
    endangers: 'S1',
    file: 'src/protocol/durable.ts',
    find: '{ charge: undefined }',
    replace: '{}',
    hunt: null,
    test: [RESTARTS, 'a later crash does not reuse the kept lease'],
  },
  {
    name: 'kept-token-not-replaced',
    rule: 'a robot that continues a charge reports the loss of its token',
    endangers: 'L3',
    file: 'src/protocol/turn.ts',
    find: 'if (!lost || isNewer(this.view.fence, lost.fence)) return false;',
    replace: 'if (lost) return false;',
    hunt: null,
    test: [RESTARTS, 'a lone robot replaces the token that it lost'],
  },
];
