/** Finds the test files that a command line of `npm test` selects. */

import { relative } from 'node:path';
import {
  type CliOptions,
  createVitest,
  parseCLI,
  type TestSpecification,
  type Vitest,
} from 'vitest/node';
import { affectedTests, changedFiles, ROOT, readSource } from './affected.ts';
import { areaOf, areasNamed, type TestFile } from './areas.ts';

interface Selection {
  /** Has the command line's other options. The caller closes it. */
  readonly vitest: Vitest;
  readonly tests: readonly (TestFile & { readonly specification: TestSpecification })[];
  /** File names or `--changed` narrow the selection to less than whole projects or areas. */
  readonly isFiltered: boolean;
  /** With `--changed`: the number of files from which the affected ones were selected. */
  readonly changedAmong?: number;
}

/**
 * Projects, areas, file names and `--changed[=COMMIT]` each narrow the selection. Without any of the
 * first three, it is the project `unit`, whose slow files only `--changed` then includes.
 */
export async function selectTests(
  args: readonly string[],
  overrides: CliOptions = {},
): Promise<Selection> {
  const areas = areasNamed(args.flatMap((arg) => /^--area=(.*)/.exec(arg)?.[1] ?? []));
  const changed = args.find((arg) => /^--changed(=|$)/.test(arg));
  const others = args.filter((arg) => arg !== changed && !arg.startsWith('--area='));
  const { filter, options } = parseCLI(['vitest', 'run', ...others]);
  if (filter.length === 0 && areas.length === 0 && options.project === undefined) {
    options.project = ['unit'];
    if (changed === undefined) areas.push('unit');
  }
  const vitest = await createVitest({ ...options, ...overrides, root: ROOT, watch: false });
  const tests = (await vitest.globTestSpecifications(filter))
    .map((specification) => {
      const { moduleId, project } = specification;
      return { file: relative(ROOT, moduleId), project: project.name, specification };
    })
    .filter((test) => areas.length === 0 || areas.includes(areaOf(test) ?? ''));
  if (changed === undefined) return { vitest, tests, isFiltered: filter.length > 0 };
  const changes = changedFiles(ROOT, changed.split('=')[1] || 'HEAD');
  const files = tests.map(({ file }) => file);
  const affected = new Set(affectedTests(changes, files, readSource));
  const selected = tests.filter(({ file }) => affected.has(file));
  return { vitest, tests: selected, isFiltered: true, changedAmong: tests.length };
}

export async function listTests(args: readonly string[]): Promise<TestFile[]> {
  const { vitest, tests } = await selectTests(args);
  await vitest.close();
  return tests.map(({ file, project }) => ({ file, project }));
}
