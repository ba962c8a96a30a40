import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig, type TestUserConfig } from 'vitest/config';
import { readSource, testsUsing } from './scripts/affected.ts';
import LongestFirst from './scripts/longest-first.ts';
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

/** Minutes of computation in virtual time. */
const CAMPAIGNS = [
  'test/**/*.campaign.test.ts',
  'test/{mutants,yard,sim/explore}/**/*.test.ts',
  'test/sim/{imperfect-robots,replay/replay}.test.ts',
  'test/sim/{battery-log/clock,charging-time,plan/dispatcher,plan/faulty-robot,noisy-voltage,slow-swarms,voltage-gauges}.test.ts',
  'test/monitor/{truth/dead-robot,view/causes,view/overload,view/sample-motors}.test.ts',
];
const NOT_UNIT = ['test/{integration,system,nightly}/**', ...CAMPAIGNS];
/** Unit test files that leave some of their tests to the campaigns. */
const SAMPLED = testsUsing(
  ['test/support/campaign.ts'],
  globSync('test/**/*.test.ts', { cwd: import.meta.dirname, exclude: NOT_UNIT }),
  (path) => (path.startsWith('test/') ? readSource(path) : ''),
);
const PROCESSES = ['test/integration/{processes,peers,hardware/program}/**/*.test.ts'];
/** A starved program collides on a floor in real time, and each of these files fills two cores. */
const FLOORS = ['test/integration/floor/*.test.ts'];
/** Emulated chips, which need a whole core to keep up with real time. */
const BOARDS = ['test/system/boards/**/*.test.ts', 'test/system/bin/bench.test.ts'];
const MACHINES = ['test/system/machines/**/*.test.ts'];

/** These tests check what commands print in a checkout, so they start the sources (test/bin/run-roost.ts). */
const FROM_SOURCES = { ROOST_LAID: '' };
/** Campaigns run at a low priority in `.ci/full`, and exhaustively in `scripts/nightly`. */
const CAMPAIGN = { testTimeout: 5_400_000, hookTimeout: 5_400_000, isolate: false, maxWorkers: 2 };
/** Each worker runs up to two swarms of real processes, and a core carries four. */
const SWARMS = { maxConcurrency: 2, maxWorkers: Math.min(2 * availableParallelism(), 8) };

/** The rows run one after another, so a campaign never slows real processes. A row shares its workers. */
const PROJECTS: Record<string, TestUserConfig>[] = [
  {
    unit: {
      include: ['test/**/*.test.ts'],
      exclude: NOT_UNIT,
      env: { ...FROM_SOURCES, ROOST_PART: 'unit' },
      globalSetup: 'scripts/base-system.ts',
      // No unit test runs long enough for TurboFan, or has enough garbage for several threads.
      execArgv: [...V8_FLAGS, '--max-opt=2', '--no-parallel-scavenge'],
      testTimeout: 60_000,
      // Loading the modules again for each file would double the time of most files.
      isolate: false,
      maxWorkers: 3,
    },
  },
  {
    campaigns: { ...CAMPAIGN, include: CAMPAIGNS },
    'campaigns-sampled': { ...CAMPAIGN, include: SAMPLED, env: { ROOST_PART: 'campaign' } },
  },
  {
    integration: {
      ...SWARMS,
      include: ['test/integration/**/*.test.ts'],
      exclude: [...PROCESSES, ...FLOORS],
      isolate: false,
    },
    'integration-processes': { ...SWARMS, include: PROCESSES },
  },
  { 'integration-floors': { ...SWARMS, include: FLOORS, maxWorkers: 1 } },
  {
    system: {
      include: ['test/system/**/*.test.ts'],
      exclude: [...BOARDS, ...MACHINES],
      env: FROM_SOURCES,
      maxWorkers: 3,
    },
  },
  { 'system-boards': { include: BOARDS, testTimeout: 300_000, maxWorkers: 1 } },
  {
    'system-machines': {
      include: MACHINES,
      testTimeout: 900_000,
      hookTimeout: 600_000,
      maxWorkers: 2,
    },
  },
  { nightly: { include: ['test/nightly/**/*.test.ts'], maxWorkers: 1 } },
];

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
    testTimeout: 600_000,
    projects: PROJECTS.flatMap((row, groupOrder) =>
      Object.entries(row).map(([name, options]) => ({
        extends: true,
        test: { name, execArgv: V8_FLAGS, ...options, sequence: { groupOrder } },
      })),
    ),
  },
});
