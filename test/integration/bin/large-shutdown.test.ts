import { test } from 'vitest';
import { expectShutdown } from '../../bin/quirky-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('shutdown stops 2,000 robots in 40 zones', () => expectShutdown(scratch, 40, 50));
