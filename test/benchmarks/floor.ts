/** The example programs under `roost test`. ROOST_SEED selects other seeds. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MISHAP_KINDS, planMishaps } from '../../sim/index.ts';
import { runSeed, type SeedResult } from '../../sim/testing/index.ts';
import { loadSetup } from '../../tools/test/setup.ts';
import { makeProject, type ProgramName, type Project } from '../sim/testing/project.ts';
import { SEED } from '../support/seed.ts';
import { type Figure, figure } from './figures.ts';

const HOUR_MS = 3_600_000;
const RUNS = Number(process.env.ROOST_RUNS ?? 100);
const PROGRAMS = ['rover', 'python rover', 'johnny-five', 'readme'] as const;
const COUNTS: Readonly<Record<string, (run: SeedResult) => number>> = {
  charges: ({ charges }) => charges,
  mishaps: ({ mishaps }) => mishaps.length,
  'failed runs': ({ failure }) => Number(failure !== null),
};

async function withProject<Result>(
  name: ProgramName,
  options: string,
  measure: (project: Project) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-floor-'));
  try {
    return await measure(await makeProject(folder, name, options));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function floor(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const name of PROGRAMS) {
    const { stdout } = await withProject(name, '', ({ run }) =>
      run(`test --json --seeds ${SEED}..${SEED + RUNS - 1}`),
    );
    const runs: SeedResult[] = JSON.parse(stdout).runs;
    for (const [what, count] of Object.entries(COUNTS))
      figures.push(
        figure(`${name}: ${what}`, 'in all', [runs.reduce((sum, run) => sum + count(run), 0)]),
      );
  }
  return figures;
}

export function floorSpeed(name: ProgramName): Promise<Figure[]> {
  return withProject(name, '', async ({ config }) => {
    const setup = loadSetup({ config });
    const figures: Figure[] = [];
    for (const hours of [1, 10]) {
      const [forMs, before] = [hours * HOUR_MS, process.cpuUsage()];
      const { failure } = await runSeed(setup, {
        seed: SEED,
        forMs,
        mishaps: planMishaps(MISHAP_KINDS, SEED, forMs),
      });
      if (failure) throw new Error(failure.text);
      const { user, system } = process.cpuUsage(before);
      figures.push(
        figure(`${name}, three robots for ${hours} h: CPU time`, 's', [(user + system) / 1e6]),
        figure(`${name}, three robots for ${hours} h: peak memory`, 'MiB', [
          process.resourceUsage().maxRSS / 1024,
        ]),
      );
    }
    return figures;
  });
}

export function floorHandover(): Promise<Figure[]> {
  return withProject('rover', '--robots 5', async (project) => {
    const setup = loadSetup({ config: project.config });
    const figures: Figure[] = [];
    for (const name of ['example', 'without lining up']) {
      const { handovers } = await runSeed(setup, { seed: SEED, forMs: HOUR_MS, mishaps: [] });
      const of = (key: 'gapMs' | 'idleMs') => handovers.map((one) => one[key]);
      figures.push(
        figure(`${name}: between two charges`, 'ms', of('gapMs')),
        figure(`${name}: beyond the two drives`, 'ms', of('idleMs')),
      );
      if (name === 'example') project.edit('rover.ts', 'isNext ? ', 'false ? ');
    }
    return figures;
  });
}
