/** Prints every fault group as a value for `--faults`, except those that disable the check of S1. */

import { FAULT_NAMES, FAULTS, faultNames } from '../../../sim/faults/faults.ts';

console.log(faultNames(FAULT_NAMES.filter((name) => !FAULTS[name].breaksClocks)).join(','));
