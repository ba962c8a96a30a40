/** Runs before each test file. */

import * as fc from 'fast-check';
import { afterAll, beforeAll, TestRunner } from 'vitest';
import { setInvocation } from '../../firmware/platform/command-line.ts';
import { cpuSeconds } from '../../scripts/cpu-time.ts';
import { skipUnitTests } from './campaign.ts';
import { SEED } from './seed.ts';
import { WHOLE } from './whole.ts';

fc.configureGlobal({ seed: SEED });
// Files share their worker, in which an earlier one may have run a command with options.
setInvocation({});

const { file } = TestRunner.getCurrentSuite();
// An exhaustive run needs all cases in one process, to write the manual's tables.
if (process.env.ROOST_PART === 'campaign' && !WHOLE) beforeAll(() => skipUnitTests(file));

// A worker runs one file at a time, and this hook runs after the file's own.
const start = { startMs: Date.now(), cpuSeconds: cpuSeconds() };
afterAll(() => {
  file.meta.time = { ...start, endMs: Date.now(), cpuSeconds: cpuSeconds() - start.cpuSeconds };
});
