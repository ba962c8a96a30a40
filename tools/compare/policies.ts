/** `roost compare policies`: the same week of a busy fleet under different charging settings. */

import { nodeCrypto } from '../../firmware/index.ts';
import { comparePolicies, policyTable } from '../../sim/plan/compare.ts';
import { plural } from '../../src/common/format.ts';
import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import { EXIT, usageError } from '../cli/errors.ts';
import { printJson } from '../cli/say.ts';
import { progressOn } from '../sim/progress.ts';

/** The options that apply to this topic. `run` rejects any other option of `roost compare`. */
interface PolicyOptions {
  readonly topic?: string;
  readonly seed?: number;
  readonly robots?: number;
  readonly json?: boolean;
}

const DAYS = 7;
const ROBOTS = 50;
const ROBOTS_PER_PAD = 17;

/** Sets exit code 6 if an invariant was violated. */
export function run({ topic: _, seed = 1, robots = ROBOTS, json, ...others }: PolicyOptions): void {
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw usageError(`compare policies does not accept --${other}: remove the option`);
  if (robots > MAX_ROBOTS)
    throw usageError(
      `a zone can have at most ${MAX_ROBOTS} robots: use --robots ${MAX_ROBOTS} or fewer`,
    );
  const pads = Math.ceil(robots / ROBOTS_PER_PAD);
  const progress = progressOn(process.stderr);
  const week = { seed, robots, pads, days: DAYS };
  const comparison = comparePolicies(nodeCrypto, week, (done, all) => progress.show(done, all, 0));
  progress.end();
  const text = `One simulated week with ${robots} robots and ${plural(pads, 'pad')}. Waits are in minutes. "at work" (fleet average) and "worst robot" are the percentage of time spent working.\n\n${policyTable(comparison)}`;
  if (json) printJson({ schemaVersion: 1, topic: 'policies', robots, pads, seed, ...comparison });
  else process.stdout.write(`${text}\n`);
  const runs = [...comparison.rows, comparison.recommended];
  if (runs.some(({ failure }) => failure !== null)) process.exitCode = EXIT.promise;
}
