/**
 * Mutants of operator commands: pads out of service, leadership transfer and graceful stop
 * (docs/protocol.md, "Out of service").
 */
import { type Mutant, only, within } from '../mutant.ts';

export const UPKEEP: readonly Mutant[] = [
  {
    name: 'held-pad-admits',
    rule: '5: a pad that a person has put on hold admits nobody',
    endangers: 'S6',
    file: 'src/protocol/acceptor.ts',
    find: '    if (closed) return closed;\n',
    replace: '',
    hunt: within(10, only('upkeep')),
  },
  {
    name: 'hold-not-kept',
    rule: '3: that a pad is on hold is on disk before anybody hears of it',
    endangers: 'S6',
    file: 'src/protocol/service.ts',
    find: '    context.persist({ closures });\n',
    replace: '    context.durable = { ...context.durable, closures };\n',
    hunt: within(30, only('upkeep', 'crash')),
    knownSeed: 22,
  },
  {
    name: 'appointed-beyond-the-vote',
    rule: '6: a robot votes once in an epoch, also for a candidate that a person has appointed',
    endangers: 'S2',
    file: 'src/protocol/election.ts',
    find: '(epoch <= durable.epoch || refused)',
    replace: '((!appointed && epoch <= durable.epoch) || refused)',
    hunt: within(20, only('upkeep', 'partition', 'delay')),
    knownSeed: 5,
  },
  {
    name: 'rest-outlives-the-start',
    rule: '5: after a crash an acceptor refuses everybody for one full ttl, whatever was planned before',
    endangers: 'S1',
    file: 'src/protocol/member.ts',
    find: '...(cleanPads.size > 0 ? withoutCleanStopMarks(durable) : {}),',
    replace: '',
    hunt: null,
    test: ['test/src/protocol/quarantine.test.ts', 'a planned stop spares'],
  },
];
