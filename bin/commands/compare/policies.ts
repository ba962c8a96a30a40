/** `roost compare policies`: the same week of a busy fleet under each policy of `charging`. */
import { nodeCrypto } from '../../../firmware/index.ts';
import { type PolicyRow, policyRow, policyTable, weekOf } from '../../../sim/plan/index.ts';
import { MAX_ROBOTS } from '../../../src/protocol/index.ts';
import { POLICY_NAMES } from '../../../src/roles/charging/policy.ts';
import { EXIT, ExitError } from '../../errors.ts';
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
    throw new ExitError(`compare policies has no --${other}: leave it out`, EXIT.usage);
  if (robots > MAX_ROBOTS)
    throw new ExitError(
      `a zone has ${MAX_ROBOTS} robots at most: write --robots ${MAX_ROBOTS}`,
      EXIT.usage,
    );
  const pads = Math.ceil(robots / ROBOTS_PER_PAD);
  const rows: PolicyRow[] = [];
  const progress = progressOn(process.stderr);
  for (const policy of POLICY_NAMES) {
    progress.show(rows.length, POLICY_NAMES.length, 0);
    rows.push(policyRow(nodeCrypto, weekOf(policy, { seed, robots, pads, days: DAYS })));
  }
  progress.end();
  const text = `A week of ${robots} robots and ${pads === 1 ? 'one pad' : `${pads} pads`}; waits in minutes, work in percent of the time.\n\n${policyTable(rows)}`;
  process.stdout.write(
    json
      ? `${JSON.stringify({ schemaVersion: 1, topic: 'policies', robots, pads, seed, rows })}\n`
      : `${text}\n`,
  );
  if (rows.some(({ failure }) => failure !== null)) process.exitCode = EXIT.promise;
}
