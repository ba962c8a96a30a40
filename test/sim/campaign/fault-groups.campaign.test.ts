/** Every fault that `--faults all` leaves out. `scripts/nightly` also combines them. */
import { test } from 'vitest';
import { FAULT_NAMES, FAULTS } from '../../../sim/faults/faults.ts';
import { expectGuarantees, seedBlock } from './storms.ts';

test.each(FAULT_NAMES.filter((name) => FAULTS[name].isOptIn))(
  'four seeds that add %s to the usual faults break no guarantee',
  async (name) => {
    await expectGuarantees(['all', name], seedBlock(4));
  },
);
