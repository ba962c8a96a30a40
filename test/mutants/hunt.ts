/**
 * Hunts one mutant: runs its scenario with successive seeds until an invariant is violated, and
 * shrinks the failing run. Each mutant needs its own process, because it is applied at load time.
 *
 *   node test/mutants/hunt.ts MUTANT [find]      `find` skips the shrinking
 */
import { register } from './apply.ts';
import { mutantNamed } from './catalogue.ts';

const [, , name, only] = process.argv;
const mutant = mutantNamed(name);
const plan = mutant.hunt;
if (!plan) throw new Error(`${name} is left to exhaustive search`);
register(mutant);

// The core must not be loaded before this point.
const { hunt } = await import('./hunting.ts');
process.stdout.write(JSON.stringify(hunt({ ...mutant, hunt: plan }, only !== 'find')));
