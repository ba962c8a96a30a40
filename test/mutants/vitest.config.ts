/** Runs tests with the mutant that the variable MUTANT names (named-tests.test.ts). */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { V8_FLAGS } from '../../scripts/v8-flags.ts';

export default defineConfig({
  root: join(import.meta.dirname, '../..'),
  test: {
    // Node loads the sources itself, which spares each mutant from transforming them all again.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    execArgv: [...V8_FLAGS, '--import', join(import.meta.dirname, 'from-environment.ts')],
    testTimeout: 600_000,
    maxWorkers: 1,
  },
});
