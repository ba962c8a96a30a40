import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import LongestFirst from './scripts/longest-first.ts';
import { GROUPS } from './scripts/tiers.ts';
import { V8_FLAGS } from './scripts/v8-flags.ts';

// The tests start hundreds of programs, and the cache halves each start after the first.
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, 'node_modules/.cache/compiled');

/**
 * Node.js loads these sources itself. Vitest turns each use of an import into a getter call, which
 * slows simulations by a third. Tests can replace exports only in the other folders.
 */
const NATIVE = new RegExp(
  `^${import.meta.dirname.replace(/\W/g, '\\$&')}/(src|sim(?!/tour)|firmware|hardware|monitor(?!/page|/viewer))/`,
);

export default defineConfig({
  test: {
    pool: 'forks',
    // Coverage needs the source maps of vitest's own loader.
    server: { deps: { external: process.argv.includes('--coverage.enabled') ? [] : [NATIVE] } },
    sequence: { sequencer: LongestFirst },
    setupFiles: ['test/support/setup.ts'],
    // A failure is printed whole among the last lines of a run.
    chaiConfig: { truncateThreshold: 0 },
    hookTimeout: 60_000,
    projects: GROUPS.map(({ name, order, options }) => ({
      extends: true,
      test: { name, execArgv: V8_FLAGS, ...options, sequence: { groupOrder: order } },
    })),
  },
});
