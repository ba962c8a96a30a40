/** One case of omitted-settings.campaign.test.ts, for the gate. */

import { test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { SEED } from '../support/seed.ts';
import { expectSafeWithOmissions } from './omitted-settings.ts';

const scratch = scratchFolder();

test('with settings omitted, no robot is sent onto one that Roost knew of', () =>
  expectSafeWithOmissions(scratch, '--board program --robots 2', SEED));
