/**
 * Every rule of protocol.md that is broken on purpose is noticed: the simulator breaks a promise within the
 * stated number of seeds, or exhaustive search finds the mutant (test/sim/explore/mutants.test.ts).
 *
 * With ROOST_WHOLE=1 the failing runs are shrunk as well, and the table of docs/inside/verification.md is printed.
 */
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { V8_FLAGS } from '../../scripts/v8-flags.ts';
import { run as runScenario } from '../../sim/run/run.ts';
import { run } from '../bin/run-roost.ts';
import { WHOLE } from '../support/whole.ts';
import { CONTROL, MUTANTS } from './catalogue.ts';
import { huntScenario } from './hunt-scenario.ts';
import type { Caught } from './mutant.ts';

const PROGRAM = join(import.meta.dirname, 'hunt.ts');
const AT_ONCE = 2;
/** Ends a hunt that hangs, which fails its test. The limit is CPU time, so load does not count. */
const MAX_CPU_S = 120;
const OVER_LIMIT = 128 + constants.signals.SIGXCPU;

const hunted = MUTANTS.filter(({ hunt }) => hunt !== null);
const caught = new Map<string, Promise<Caught>>();

/** Hunts all, some at a time, in the order of the catalogue. */
function begin(): void {
  const lanes: Promise<unknown>[] = Array.from({ length: AT_ONCE }, () => Promise.resolve());
  hunted.forEach(({ name }, number) => {
    const lane = number % AT_ONCE;
    const found = lanes[lane]!.then(() => hunt(name));
    // Its own test says what is wrong.
    lanes[lane] = found.catch(() => undefined);
    caught.set(name, found);
  });
}

function hunt(name: string): Promise<Caught> {
  return runHunt([PROGRAM, name, ...(WHOLE ? [] : ['find'])], MAX_CPU_S);
}

async function runHunt(args: readonly string[], maxCpuS: number): Promise<Caught> {
  const limit = `ulimit -c 0; ulimit -S -t ${maxCpuS}; "$@"; exit $?`;
  const command = [process.execPath, ...V8_FLAGS, ...args];
  const { code, stdout, stderr } = await run('sh', ['-c', limit, 'sh', ...command]);
  if (code === 0) return JSON.parse(stdout) as Caught;
  const reason = code === OVER_LIMIT ? `no result within ${maxCpuS} s of CPU time` : stderr;
  throw new Error(`the hunt exited with code ${code}: ${reason}`, { cause: code });
}

test('a hunt that reaches its CPU limit fails', async () => {
  await expect(runHunt(['-e', 'for (;;);'], 1)).rejects.toMatchObject({ cause: OVER_LIMIT });
});

test('a mutant that changes nothing is reported as not caught', async () => {
  expect(await hunt(CONTROL.name)).toMatchObject({ seed: null, promise: null });
});

describe('the simulator', () => {
  beforeAll(begin);

  test.each(hunted)('catches $name', async ({ name, hunt, knownSeed = 1 }) => {
    const found = await caught.get(name)!;
    expect(found.seed, found.what).not.toBeNull();
    if (found.seed !== knownSeed) console.log(`to shorten this hunt, set knownSeed: ${found.seed}`);
    // A mutant whose own code is out of date crashes, which shows nothing about the checks.
    expect(found.what).not.toMatch(/^(Reference|Syntax|Type)Error/);
    expect(found.seed).toBeLessThanOrEqual(hunt!.withinSeeds);
    // The text of the small run breaks the same promise; where all smaller choices were tried, few are left.
    if (found.least !== null)
      expect(found.length).toBeLessThanOrEqual(2 * Math.max(1, found.least));
  });

  test('finds no violation in the same runs without the mutants', async () => {
    const broken: string[] = [];
    // Many mutants share a scenario.
    const checked = new Set<string>();
    for (const { name, hunt } of hunted) {
      const last = (await caught.get(name)!.catch(() => null))?.seed;
      for (let seed = WHOLE ? 1 : (last ?? 1); seed <= (last ?? 0); seed += 1) {
        const scenario = huntScenario(hunt!, seed);
        const key = JSON.stringify(scenario);
        if (checked.has(key)) continue;
        checked.add(key);
        const { failure } = runScenario(scenario, { crypto: nodeCrypto });
        if (failure) broken.push(`${name}, seed ${seed}: ${failure.promise} ${failure.what}`);
      }
    }
    expect(broken).toEqual([]);
  });

  afterAll(async () => {
    if (!WHOLE) return;
    const rows = await Promise.allSettled(caught.values());
    const found = rows.flatMap((row) => (row.status === 'fulfilled' ? [row.value] : []));
    process.stdout.write(`${tableOf(found)}\n`);
  });
});

test('every mutant without a hunt or a named test is left to the model checker', () => {
  const table = readFileSync(join(import.meta.dirname, '../sim/explore/mutants.test.ts'), 'utf8');
  const missing = MUTANTS.filter(
    ({ name, hunt, test }) => hunt === null && !test && !table.includes(`['${name}', `),
  );
  expect(missing).toEqual([]);
});

/** A table as docs/inside/verification.md has it. */
function tableOf(rows: readonly Caught[]): string {
  const head =
    '| mutant | seed | promise | decisions | shrunk to | least | shrinking |\n' +
    '| --- | --- | --- | --- | --- | --- | --- |\n';
  const lines = rows.map(
    ({ mutant, seed, promise, decisions, length, least, shrinkMs }) =>
      `| ${mutant} | ${seed} | ${promise} | ${decisions} | ${length} | ${least ?? ''} | ` +
      `${(shrinkMs / 1000).toFixed(1)} s |`,
  );
  return head + lines.join('\n');
}
