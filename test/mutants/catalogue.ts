/**
 * All mutants, by what they break. The shortest path to many of them is found by exhaustive search too
 * (test/sim/explore/mutants.test.ts); every other one must be caught by the simulator (mutants.test.ts) or by a
 * test that it names (named-tests.test.ts).
 */
import { ADMISSION } from './catalogue/admission.ts';
import { BODY } from './catalogue/body.ts';
import { CHARGING_RULES } from './catalogue/charging-rules.ts';
import { WAY } from './catalogue/corridors.ts';
import { DOCKED } from './catalogue/docked.ts';
import { FEW_ROBOTS } from './catalogue/few-robots.ts';
import { FORK_MUTANTS } from './catalogue/forks.ts';
import { HUB } from './catalogue/hub.ts';
import { LANE } from './catalogue/lane.ts';
import { LASTING } from './catalogue/lasting.ts';
import { LEAD } from './catalogue/lead.ts';
import { MAINTENANCE } from './catalogue/maintenance.ts';
import { MEMBERS } from './catalogue/members.ts';
import { MEMORY } from './catalogue/memory.ts';
import { OCCUPANCY } from './catalogue/occupancy.ts';
import { ORDER } from './catalogue/order.ts';
import { POWER } from './catalogue/power.ts';
import { RECOVERY } from './catalogue/recovery.ts';
import { SLOTS } from './catalogue/slots.ts';
import { SUPERVISION } from './catalogue/supervision.ts';
import { UPKEEP } from './catalogue/upkeep.ts';
import { type Mutant, within } from './mutant.ts';

export type { Mutant } from './mutant.ts';

/** Changes no behavior. A method that catches it proves nothing about the real mutants. */
export const CONTROL: Mutant = {
  name: 'control',
  rule: 'none',
  endangers: 'S1',
  file: 'src/protocol/acceptor.ts',
  find: 'export class Acceptor',
  replace: 'export /* unchanged */ class Acceptor',
  hunt: within(1),
  test: ['test/src/protocol/docked.test.ts', 'a docked lease'],
};

export function mutantNamed(name: string | undefined): Mutant {
  const mutant = [...MUTANTS, CONTROL].find((candidate) => candidate.name === name);
  if (!mutant) throw new Error(`no such mutant: ${name}`);
  return mutant;
}

export const MUTANTS: readonly Mutant[] = [
  ...ADMISSION,
  ...ORDER,
  ...LEAD,
  ...LANE,
  ...LASTING,
  ...FORK_MUTANTS,
  ...MEMORY,
  ...MAINTENANCE,
  ...BODY,
  ...POWER,
  ...WAY,
  ...MEMBERS,
  ...UPKEEP,
  ...SLOTS,
  ...DOCKED,
  ...FEW_ROBOTS,
  ...RECOVERY,
  ...SUPERVISION,
  ...CHARGING_RULES,
  ...OCCUPANCY,
  ...HUB,
];
