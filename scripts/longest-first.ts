/**
 * Starts the slowest test files first, so that none runs alone for minutes at the end. Vitest's own
 * order uses earlier timings, which a fresh checkout does not have.
 */

import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONGEST = [
  'floor/acceptance',
  'processes/first-charge',
  'scripts/try-package',
  'processes/newest-release',
  'docs/commands',
  'processes/serial',
  'processes/own-robots',
  'processes/flash-ota',
  'processes/flash-ssh',
  'processes/flash-all',
  'processes/build',
  'processes/redundancy',
  'processes/sloppy-programs',
  'processes/nav2-and-plugs',
  'processes/monitor',
  'bin/bench-library',
  'machines/maintenance',
  'machines/sd-card',
  'machines/deploy-program',
  'machines/first-charge',
  'machines/move-to-hub',
  'upstream/libraries',
  'campaign/edits',
  'campaign/growth',
  'campaign/gate.campaign',
  'mutants/mutants',
  'mutants/named-tests',
  'sim/batteries.campaign',
  'yard/outage',
  'system/guard',
  'member/dock-doubt',
  'sim/clear-floor',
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
