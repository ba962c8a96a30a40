/** The tiers of tests: which files belong to each, and which of them a command line selects. */

import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { TestUserConfig } from 'vitest/config';
import { createVitest, parseCLI } from 'vitest/node';
import { affectedTests, changedFiles } from './affected.ts';
import { V8_FLAGS } from './v8-flags.ts';

export const TIERS = ['unit', 'integration', 'system', 'nightly'] as const;
export type Tier = (typeof TIERS)[number];

const CONTENTS: Readonly<Record<Tier, string>> = {
  unit: 'needs nothing beyond npm ci',
  integration: 'Mosquitto, serial ports, SSH, a browser',
  system: 'containers, emulated chips, fault campaigns',
  nightly: 'RabbitMQ, a real kernel',
};

/** A vitest project: files of one tier that run with the same options. */
export interface Group {
  readonly name: string;
  readonly tier: Tier;
  /** Computes in virtual time, so it can use the processor time that the rest of its tier leaves. */
  readonly inBackground?: boolean;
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
  'test/sim/{campaign/campaign,imperfect-robots,replay/replay}.test.ts',
];
const PROCESSES = ['test/integration/{processes,peers,hardware/program}/**/*.test.ts'];
/** Emulated boards that must keep up with real time. */
const BOARDS = ['test/system/boards/**/*.test.ts', 'test/system/bin/bench.test.ts'];
const MACHINES = ['test/system/machines/**/*.test.ts'];

export const GROUPS: readonly Group[] = [
  {
    name: 'unit',
    tier: 'unit',
    order: 0,
    options: {
      include: ['test/**/*.test.ts'],
      exclude: ['test/{integration,system,nightly}/**', ...CAMPAIGNS],
      env: FROM_SOURCES,
      // No unit test runs long enough for TurboFan, or has enough garbage for several threads.
      execArgv: [...V8_FLAGS, '--max-opt=2', '--no-parallel-scavenge'],
      testTimeout: 60_000,
      // Loading the modules again for each file would double the time of most files.
      isolate: false,
      maxWorkers: 3,
    },
  },
  {
    name: 'integration',
    tier: 'integration',
    order: 1,
    options: {
      include: ['test/integration/**/*.test.ts'],
      exclude: PROCESSES,
      testTimeout: 600_000,
      isolate: false,
      maxWorkers: 5,
    },
  },
  {
    name: 'processes',
    tier: 'integration',
    order: 1,
    options: { include: PROCESSES, testTimeout: 600_000, maxConcurrency: 3, maxWorkers: 5 },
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
    tier: 'system',
    order: 5,
    inBackground: true,
    // A background test gets almost no processor time until the other groups have finished.
    options: { include: CAMPAIGNS, testTimeout: 5_400_000, isolate: false, maxWorkers: 2 },
  },
  {
    name: 'nightly',
    tier: 'nightly',
    order: 6,
    options: { include: ['test/nightly/**/*.test.ts'], testTimeout: 600_000, maxWorkers: 1 },
  },
];

interface Selection {
  readonly groups: readonly Group[];
  /** The arguments name files, so not every file of the groups runs. */
  readonly isFiltered: boolean;
  readonly vitestArgs: readonly string[];
  /** With `--changed`: how many test files the changes affect. */
  readonly affected?: { readonly selected: number; readonly of: number };
}

interface TestFile {
  readonly file: string;
  readonly group: string;
}

/**
 * Without a tier option, file filters search all tiers, and no filter means the unit tier. `--all`
 * selects the tiers that every change must pass, which excludes the nightly one. `--changed[=COMMIT]`
 * narrows the selection to the files that are affected by changes since that commit.
 */
export async function selectTests(root: string, args: readonly string[]): Promise<Selection> {
  const options = ['all', ...TIERS].map((name) => `--${name}`);
  const changed = args.find((arg) => /^--changed(=|$)/.test(arg));
  const vitestArgs = args.filter((arg) => !options.includes(arg) && arg !== changed);
  const { filter } = parseCLI(['vitest', 'run', ...vitestArgs]);
  const isFiltered = filter.length > 0;
  const named = TIERS.filter(
    (tier) => args.includes(`--${tier}`) || (args.includes('--all') && tier !== 'nightly'),
  );
  const tiers: readonly Tier[] = named.length > 0 ? named : isFiltered ? TIERS : ['unit'];
  const groups = GROUPS.filter(({ tier }) => tiers.includes(tier));
  if (!isFiltered && !changed) return { groups, isFiltered, vitestArgs };
  const found = await findTests(root, filter);
  const inTiers = found.filter(({ group }) => groups.some(({ name }) => name === group));
  const tests = changed ? affectedSince(root, changed.split('=')[1] || 'HEAD', inTiers) : inTiers;
  return {
    groups: groups.filter(({ name }) => tests.some(({ group }) => group === name)),
    isFiltered: true,
    vitestArgs: changed
      ? [...tests.map(({ file }) => file), ...vitestArgs.filter((arg) => !filter.includes(arg))]
      : vitestArgs,
    ...(changed && { affected: { selected: tests.length, of: inTiers.length } }),
  };
}

function affectedSince(root: string, commit: string, tests: readonly TestFile[]): TestFile[] {
  const read = (path: string): string =>
    existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '';
  const paths = tests.map(({ file }) => relative(root, file));
  const affected = new Set(affectedTests(changedFiles(root, commit), paths, read));
  return tests.filter((_, index) => affected.has(paths[index]!));
}

/** The test files that match vitest's filters, once for each group that includes them. */
export async function findTests(root: string, filters: string[] = []): Promise<TestFile[]> {
  const vitest = await createVitest('test', { root, watch: false });
  try {
    const found = await vitest.globTestSpecifications(filters);
    return found.map(({ moduleId, project }) => ({ file: moduleId, group: project.name }));
  } finally {
    await vitest.close();
  }
}

export function notRunNotice(ran: readonly Tier[]): string {
  return TIERS.filter((tier) => !ran.includes(tier))
    .map((tier) => `not run: the ${tier} tier (${CONTENTS[tier]}): npm test -- --${tier}\n`)
    .join('');
}
