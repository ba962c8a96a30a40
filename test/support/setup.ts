/** Runs before each test file. */

import fc from 'fast-check';
import { afterAll, TestRunner } from 'vitest';
import { setInvocation } from '../../firmware/platform/command-line.ts';
import { cpuSeconds } from '../../scripts/cpu-time.ts';
import { SEED } from './seed.ts';

fc.configureGlobal({ seed: SEED });
// Files share their worker, in which an earlier one may have run a command with options.
setInvocation({});

// A worker runs one file at a time, and this hook runs after the file's own.
const start = { startMs: Date.now(), cpuSeconds: cpuSeconds() };
const { meta } = TestRunner.getCurrentSuite().file;
afterAll(() => {
  meta.time = { ...start, endMs: Date.now(), cpuSeconds: cpuSeconds() - start.cpuSeconds };
});
