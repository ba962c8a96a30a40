/**
 * `MUTANT=name node --import ./test/mutants/from-environment.ts program.ts`: the program with one rule
 * of the core broken.
 */
import { register } from './apply.ts';
import { mutantNamed } from './catalogue.ts';

register(mutantNamed(process.env.MUTANT));
