/**
 * Starts the slowest test files first, so that none runs alone for minutes at the end. Vitest's own
 * order uses earlier timings, which a fresh checkout does not have.
 */

import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONGEST = [
  'processes/first-charge',
  'scripts/try-package',
  'processes/releases',
  'processes/serial',
  'processes/own-robots',
  'processes/flash-ssh',
  'processes/flash-all',
  'processes/build',
  'processes/nav2-and-plugs',
  'processes/flash-ota',
  'processes/monitor',
  'machines/gpio-arm64',
  'yard/outage',
  'flash/board/guard',
].map((name) => `/${name}.test.ts`);

function position({ moduleId }: TestSpecification): number {
  const found = LONGEST.findIndex((path) => moduleId.endsWith(path));
  return found === -1 ? LONGEST.length : found;
}

export default class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.sort((a, b) => position(a) - position(b));
  }
}
