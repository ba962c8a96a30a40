/** Mutants of acquiring a pad together with the corridors that lead to it (section 8). */
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { HARDY, type Mutant, only, within } from '../mutant.ts';

/** Three pads around three corridors: each is reached through two. */
const RING: Partial<Scenario> = { ...only('crash'), pads: 3, corridors: 3, speed: 1200 };

/** Long enough to detect starvation, with batteries that do not run empty first. */
const LONG_RUN: Partial<Scenario> = { ...RING, ...HARDY, forMs: 300_000 };

export const WAY: readonly Mutant[] = [
  {
    name: 'order-of-names-ignored',
    rule: '8: whoever needs several things takes them in the order of their names',
    endangers: 'L1',
    file: 'src/protocol/roster.ts',
    find: '    .sort((one, other) => (one.id < other.id ? -1 : 1))\n',
    replace:
      '    .sort((one, other) =>\n' +
      '      through === null ? 0 : through.indexOf(one.id) - through.indexOf(other.id))\n',
    hunt: within(10, LONG_RUN),
    knownSeed: 2,
  },
  {
    name: 'corridor-before-the-pad',
    rule: '8: a robot has its pad before it asks for a corridor',
    endangers: 'L1',
    file: 'src/roles/robot/corridor-route.ts',
    find: 'const needed = this.waiting !== null || this.isUnderWay ? this.corridors : [];',
    replace: 'const needed = this.corridors;',
    hunt: within(10, LONG_RUN),
  },
  {
    name: 'corridor-without-a-lease',
    rule: '5: a robot is in a corridor only while it has a lease',
    endangers: 'S1',
    file: 'src/roles/robot/corridor-route.ts',
    find: 'if (setsOut && this.corridors.length > 0) this.waiting = command;',
    replace: 'if (setsOut && this.corridors.length > 9) this.waiting = command;',
    hunt: within(3, RING),
  },
  {
    name: 'corridor-forgets',
    rule: 'a corridor records a robot from the grant, as a pad does',
    endangers: 'S10',
    file: 'src/protocol/block.ts',
    find: 'const isRecorded =',
    replace:
      'if (this.presence.context.roster.pads[this.pad]!.corridor) return null;\n    const isRecorded =',
    hunt: null,
    test: ['test/src/protocol/block.test.ts', 'guards a corridor'],
  },
  {
    name: 'expired-corridor-released-early',
    rule: 'a robot releases an expired corridor lease only once its body is through',
    endangers: 'S10',
    file: 'src/roles/robot/corridor-route.ts',
    find: "if (!this.isUnderWay) {\n      this.isBeyond = place === 'docked';",
    replace: "{\n      if (!this.isUnderWay) this.isBeyond = place === 'docked';",
    hunt: null,
    test: ['test/src/roles/corridor-route.test.ts', 'released only once the robot is out'],
  },
];
