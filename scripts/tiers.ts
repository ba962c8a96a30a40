/** The tiers of tests: what a file needs in order to run, and with which options it runs. */

import { existsSync, globSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { TestUserConfig } from 'vitest/config';
import { testsUsing } from './affected.ts';
import { V8_FLAGS } from './v8-flags.ts';

export const ROOT: string = join(import.meta.dirname, '..');

/** `npm test` runs tiers one after another, so a campaign never slows real processes. */
export const TIERS = ['unit', 'campaigns', 'integration', 'system', 'nightly'] as const;
export type Tier = (typeof TIERS)[number];

/** The tiers that need Debian packages, and have a directory of their name in `test`. */
export const PROVISIONED_TIERS: readonly Tier[] = ['integration', 'system', 'nightly'];

/** A vitest project: files of one tier that run with the same options. */
export interface Group {
  readonly name: string;
  readonly tier: Tier;
  /** Groups with the same number share their workers; higher numbers follow. */
  readonly order: number;
  readonly options: TestUserConfig;
}

/** These tests check what commands print in a checkout, so they start the sources (test/bin/run-roost.ts). */
const FROM_SOURCES = { ROOST_LAID: '' };
/** Minutes of computation in virtual time. */
const CAMPAIGNS = [
  'test/**/*.campaign.test.ts',
  'test/{mutants,yard,sim/explore}/**/*.test.ts',
  'test/sim/{imperfect-robots,replay/replay}.test.ts',
  'test/sim/{battery-log/clock,charging-time,plan/dispatcher,plan/faulty-robot,noisy-voltage,slow-swarms,voltage-gauges}.test.ts',
  'test/monitor/{truth/dead-robot,view/causes,view/overload,view/sample-motors}.test.ts',
];
const NOT_UNIT = [...PROVISIONED_TIERS.map((tier) => `test/${tier}/**`), ...CAMPAIGNS];
/** Each takes several seconds of CPU time, so a plain `npm test` leaves them to the gate. */
export const SLOW_UNIT_PATTERNS: readonly string[] = [
  'bin/keys',
  'tools/{plan/battery-log,flash/sd}',
  'tools/{compare,explore,replay}/command',
  'tools/sim/{command,outcomes,swarm-file}',
  'firmware/member/{dock-doubt,member-settings,queues,redundancy,relearn,restarted-program,simulated-motors,upkeep}',
  'firmware/radio/udp/swarm',
  'firmware/telemetry/{gateway/reports/air,vda5050/stop-charging}',
  'hardware/{drivers/battery-chemistries,gpio/bodies,robot/robot-body,robot/supervision}',
  'monitor/history/{clock,history,retention}',
  'monitor/{notify/maintenance,notify/notifier,notify/own-word,server/logbook}',
  'scripts/release',
  'sim/{block-working,clear-floor,forks,join-by-tool,left-on-pad,maintenance,stranded,stuck-on-pad}',
  'sim/{batteries,battery-log/import,charging,charging-rules/activity,charging-rules/top-up,fleet,parking}',
  'sim/{anonymous,cards-exchanged,checks/charges,checks/exceptions,corridors,determinism,faults/each-fault}',
  'sim/{campaign/edits,campaign/growth,run/logical-times,run/zones}',
  'src/roles/{full-below-target,robot-care,robot-state,robot-turns,robot/charge-session}',
];
const SLOW_UNIT = SLOW_UNIT_PATTERNS.map((pattern) => `test/${pattern}.test.ts`);
/** Unit test files that leave some of their tests to the campaigns tier. */
const SAMPLED = testsUsing(
  ['test/support/campaign.ts'],
  globSync('test/**/*.test.ts', { cwd: ROOT, exclude: NOT_UNIT }),
  (path) => (path.startsWith('test/') ? readSource(path) : ''),
);
const PROCESSES = ['test/integration/{processes,peers,hardware/program}/**/*.test.ts'];
/** Emulated chips, which need a whole core to keep up with real time. */
export const BOARDS: string[] = [
  'test/system/boards/**/*.test.ts',
  'test/system/bin/bench.test.ts',
];
const MACHINES = ['test/system/machines/**/*.test.ts'];

/** Each worker runs up to two swarms of real processes, and a core carries four. */
const SWARM_WORKERS = Math.min(2 * availableParallelism(), 8);

const UNIT_OPTIONS = {
  env: { ...FROM_SOURCES, ROOST_PART: 'unit' },
  // No unit test runs long enough for TurboFan, or has enough garbage for several threads.
  execArgv: [...V8_FLAGS, '--max-opt=2', '--no-parallel-scavenge'],
  testTimeout: 60_000,
  // Loading the modules again for each file would double the time of most files.
  isolate: false,
  maxWorkers: 3,
};
/** Campaigns run at a low priority in `.ci/full`, and exhaustively in `scripts/nightly`. */
const CAMPAIGN_OPTIONS = {
  testTimeout: 5_400_000,
  hookTimeout: 5_400_000,
  isolate: false,
  maxWorkers: 2,
};

export const GROUPS: readonly Group[] = [
  {
    name: 'unit',
    tier: 'unit',
    order: 0,
    options: {
      ...UNIT_OPTIONS,
      include: ['test/**/*.test.ts'],
      exclude: [...NOT_UNIT, ...SLOW_UNIT],
    },
  },
  { name: 'unit-slow', tier: 'unit', order: 0, options: { ...UNIT_OPTIONS, include: SLOW_UNIT } },
  {
    name: 'integration',
    tier: 'integration',
    order: 1,
    options: {
      include: ['test/integration/**/*.test.ts'],
      exclude: PROCESSES,
      testTimeout: 600_000,
      isolate: false,
      maxConcurrency: 2,
      maxWorkers: SWARM_WORKERS,
    },
  },
  {
    name: 'processes',
    tier: 'integration',
    order: 1,
    options: {
      include: PROCESSES,
      testTimeout: 600_000,
      maxConcurrency: 2,
      maxWorkers: SWARM_WORKERS,
    },
  },
  {
    name: 'system',
    tier: 'system',
    order: 2,
    options: {
      include: ['test/system/**/*.test.ts'],
      exclude: [...BOARDS, ...MACHINES],
      env: FROM_SOURCES,
      testTimeout: 600_000,
      maxWorkers: 3,
    },
  },
  {
    name: 'boards',
    tier: 'system',
    order: 3,
    options: { include: BOARDS, testTimeout: 300_000, maxWorkers: 1 },
  },
  {
    name: 'machines',
    tier: 'system',
    order: 4,
    options: { include: MACHINES, testTimeout: 900_000, hookTimeout: 600_000, maxWorkers: 2 },
  },
  {
    name: 'campaigns',
    tier: 'campaigns',
    order: 5,
    options: { ...CAMPAIGN_OPTIONS, include: CAMPAIGNS },
  },
  {
    name: 'sampled',
    tier: 'campaigns',
    order: 5,
    options: { ...CAMPAIGN_OPTIONS, include: SAMPLED, env: { ROOST_PART: 'campaign' } },
  },
  {
    name: 'nightly',
    tier: 'nightly',
    order: 6,
    options: { include: ['test/nightly/**/*.test.ts'], testTimeout: 600_000, maxWorkers: 1 },
  },
];

/** The text of a file in the checkout, or '' if there is none. */
export function readSource(path: string): string {
  return existsSync(join(ROOT, path)) ? readFileSync(join(ROOT, path), 'utf8') : '';
}
