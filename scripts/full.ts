/**
 * `.ci/full [AREA...]`: runs areas in lanes (lanes.ts), also after one has failed. It ends with the
 * failures, a line for each area, and `N passed, N failed`.
 */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { areasNamed } from './areas.ts';
import { type Ended, type Job, planLanes, runLanes, summarize } from './lanes.ts';
import { PROVISIONED_TIERS, ROOT } from './tiers.ts';

async function runJob({ area, tiers, niceness }: Job): Promise<Ended> {
  const startedAtMs = performance.now();
  const options = [`--area=${area}`, ...tiers.map((tier) => `--${tier}`)];
  const command = [process.execPath, join(ROOT, 'scripts/test.ts'), ...options];
  const child = spawn('nice', ['-n', String(niceness), ...command]);
  const lines: string[] = [];
  const print = (line: string): void => console.log(`[${area}] ${line}`);
  createInterface(child.stderr).on('line', print);
  createInterface(child.stdout).on('line', (line) => {
    lines.push(line);
    print(line);
  });
  const [exitCode] = await once(child, 'close');
  return { area, exitCode, output: lines.join('\n'), elapsedMs: performance.now() - startedAtMs };
}

let areas: string[];
try {
  areas = areasNamed(process.argv.length > 2 ? process.argv.slice(2) : ['full']);
} catch (error) {
  console.error((error as Error).message);
  process.exit(2);
}
const lanes = planLanes(areas);

// Lanes would compete for apt's lock. If this fails, the areas that lack a package report it.
const jobs = Object.values(lanes).flat();
const needed = PROVISIONED_TIERS.filter((tier) => jobs.some(({ tiers }) => tiers.includes(tier)));
if (needed.length > 0) spawnSync(join(ROOT, 'scripts/provision'), needed, { stdio: 'inherit' });

const { text, failed } = summarize(areas, await runLanes(lanes, runJob), performance.now());
console.log(text);
process.exitCode = failed > 0 ? 1 : 0;
