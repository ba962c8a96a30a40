/** Finds the test files that a command line of `npm test` selects. */

import { relative } from 'node:path';
import { createVitest, parseCLI } from 'vitest/node';
import { affectedTests, changedFiles } from './affected.ts';
import { areaOf, areasNamed } from './areas.ts';
import { GROUPS, ROOT, readSource, TIERS, type Tier } from './tiers.ts';

interface TestFile {
  /** Relative to the checkout. */
  readonly file: string;
  readonly group: string;
  readonly tier: Tier;
}

interface Selection {
  readonly tests: readonly TestFile[];
  readonly areas: readonly string[];
  /** File names or `--changed` narrow the selection to less than whole tiers or areas. */
  readonly isFiltered: boolean;
  readonly isWholeGroups: boolean;
  readonly vitestArgs: readonly string[];
  /** With `--changed`: how many test files the changes affect. */
  readonly affected?: { readonly selected: number; readonly of: number };
}

const OWN_OPTION = new RegExp(`^--(all|${TIERS.join('|')}|changed(=.*)?|area=.*)$`);

/**
 * Tiers, areas, file names and `--changed[=COMMIT]` each narrow the selection. Without any of the
 * first three, it is the unit tier, whose slow files only `--changed` then includes.
 * `--all` stands for every tier but the nightly one.
 */
export async function selectTests(
  args: readonly string[],
  find: typeof findTests = findTests,
): Promise<Selection> {
  const otherArgs = args.filter((arg) => !OWN_OPTION.test(arg));
  const { filter } = parseCLI(['vitest', 'run', ...otherArgs]);
  const areas = areasNamed(args.flatMap((arg) => /^--area=(.*)/.exec(arg)?.[1] ?? []));
  const isNarrowed = filter.length > 0 || areas.length > 0;
  const named = TIERS.filter(
    (tier) => args.includes(`--${tier}`) || (args.includes('--all') && tier !== 'nightly'),
  );
  const tiers: readonly Tier[] = named.length > 0 ? named : isNarrowed ? TIERS : ['unit'];
  const changed = args.find((arg) => /^--changed(=|$)/.test(arg));
  if (!isNarrowed && named.length === 0 && changed === undefined) areas.push('unit');
  const found = (await find(filter)).filter(
    ({ file, tier }) =>
      tiers.includes(tier) && (areas.length === 0 || areas.includes(areaOf(file, tier) ?? '')),
  );
  const tests = changed ? affectedSince(changed.split('=')[1] || 'HEAD', found) : found;
  return {
    tests,
    areas,
    isFiltered: filter.length > 0 || changed !== undefined,
    isWholeGroups: !isNarrowed && changed === undefined,
    vitestArgs: otherArgs.filter((arg) => !filter.includes(arg)),
    ...(changed && { affected: { selected: tests.length, of: found.length } }),
  };
}

function affectedSince(commit: string, tests: readonly TestFile[]): TestFile[] {
  const files = tests.map(({ file }) => file);
  const affected = new Set(affectedTests(changedFiles(ROOT, commit), files, readSource));
  return tests.filter(({ file }) => affected.has(file));
}

/** The test files that match vitest's filters, once for each group that includes them. */
export async function findTests(filters: string[]): Promise<TestFile[]> {
  const vitest = await createVitest('test', { root: ROOT, watch: false });
  try {
    const found = await vitest.globTestSpecifications(filters);
    return found.map(({ moduleId, project }) => ({
      file: relative(ROOT, moduleId),
      group: project.name,
      tier: GROUPS.find(({ name }) => name === project.name)!.tier,
    }));
  } finally {
    await vitest.close();
  }
}
