/** Runs before each test file. */

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, beforeAll, TestRunner, vi } from 'vitest';
import { setInvocation } from '../../firmware/platform/command-line.ts';
import { cpuSeconds } from '../../scripts/cpu-time.ts';
import { skipUnitTests } from './campaign.ts';
import { SEED } from './seed.ts';
import { WHOLE } from './whole.ts';

fc.configureGlobal({ seed: SEED });
// Files share their worker, in which an earlier one may have run a command with options.
setInvocation({});

const { file } = TestRunner.getCurrentSuite();

// A worker keeps its modules between files, each bound to the imports that it was first loaded with.
// Without a reset, a mock would miss the modules of earlier files, and stay in those of later ones.
const worker = globalThis as { hasModuleMocks?: boolean };
const hasModuleMocks = /\bvi\.(?:mock|doMock)\(/.test(readFileSync(file.filepath, 'utf8'));
if (hasModuleMocks || worker.hasModuleMocks) vi.resetModules();
worker.hasModuleMocks = hasModuleMocks;

// An exhaustive run needs all cases in one process, to write the manual's tables.
if (process.env.ROOST_PART === 'campaign' && !WHOLE) beforeAll(() => skipUnitTests(file));

// A worker runs one file at a time, and this hook runs after the file's own.
const start = { startMs: Date.now(), cpuSeconds: cpuSeconds() };
afterAll(() => {
  file.meta.time = { ...start, endMs: Date.now(), cpuSeconds: cpuSeconds() - start.cpuSeconds };
});
