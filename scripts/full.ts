/**
 * `.ci/full [AREA...]`: runs areas in lanes (lanes.ts), also after one has failed. It ends with the
 * failures, a line for each area, and `N passed, N failed`.
 */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from './affected.ts';
import { areasNamed, provisionOf } from './areas.ts';
import { type Ended, type Job, planLanes, runLanes, summarize } from './lanes.ts';
import { listTests } from './select-tests.ts';

async function runJob({ area, projects, niceness }: Job): Promise<Ended> {
  const startedAtMs = performance.now();
  const options = [`--area=${area}`, ...projects.map((name) => `--project=${name}`)];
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
const tests = await listTests(areas.map((area) => `--area=${area}`));
const lanes = planLanes(areas, tests);

// Lanes would compete for apt's lock. If this fails, the areas that lack a package report it.
const needed = [...new Set(tests.flatMap((test) => provisionOf(test) ?? []))];
if (needed.length > 0) spawnSync(join(ROOT, 'scripts/provision'), needed, { stdio: 'inherit' });

const { text, failed } = summarize(areas, await runLanes(lanes, runJob), performance.now());
console.log(text);
process.exitCode = failed > 0 ? 1 : 0;
