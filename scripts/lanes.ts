/** Which parts of `.ci/full` run side by side, and the summary of their results. */

import { areaOf, provisionOf, type TestFile } from './areas.ts';

/** Some projects of an area, which one `npm test` runs. */
export interface Job {
  readonly area: string;
  readonly projects: readonly string[];
  readonly niceness: number;
}

export interface Ended {
  readonly area: string;
  readonly exitCode: number | null;
  readonly output: string;
  readonly elapsedMs: number;
}

/** A fifth of a normal process's share. With much less, vitest's workers could fail to start in time. */
const CAMPAIGN_NICENESS = 7;

type Lanes = Record<'campaigns' | 'alone' | 'processes' | 'machines', Job[]>;

/** In these folders, an area emulates chips or many floors, which fall behind real time under load. */
const RUNS_ALONE: Readonly<Record<string, readonly string[]>> = {
  bench: ['system'],
  hardware: ['system'],
  rovers: ['integration', 'system'],
  floor: ['integration'],
};

export function planLanes(areas: readonly string[], tests: readonly TestFile[]): Lanes {
  const lanes: Lanes = { campaigns: [], alone: [], processes: [], machines: [] };
  const byArea = Map.groupBy(tests, areaOf);
  for (const area of areas) {
    const own = byArea.get(area) ?? [];
    // Integration tests start many processes at once, so their areas share one lane.
    const shared = own.some((test) => provisionOf(test) === 'integration')
      ? 'processes'
      : 'machines';
    const laneOf = (test: TestFile): keyof Lanes => {
      if (test.project.startsWith('campaigns')) return 'campaigns';
      // These tests fill every core anyway, and their time limit assumes that they get one.
      if (test.project === 'unit') return 'alone';
      return RUNS_ALONE[area]?.includes(provisionOf(test) ?? '') ? 'alone' : shared;
    };
    for (const [lane, files] of Map.groupBy(own, laneOf)) {
      const projects = [...new Set(files.map(({ project }) => project))];
      lanes[lane].push({ area, projects, niceness: lane === 'campaigns' ? CAMPAIGN_NICENESS : 0 });
    }
  }
  return lanes;
}

/** Tests in real time mostly wait, and campaigns use the CPU time that they leave. */
export async function runLanes(lanes: Lanes, run: (job: Job) => Promise<Ended>): Promise<Ended[]> {
  const ended: Ended[] = [];
  const runLane = async (jobs: readonly Job[]): Promise<void> => {
    for (const job of jobs) ended.push(await run(job));
  };
  const campaigns = runLane(lanes.campaigns);
  await runLane(lanes.alone);
  await Promise.all([campaigns, runLane(lanes.processes), runLane(lanes.machines)]);
  return ended;
}

/** An area's minutes are the sum of its jobs', so all areas add up to more than `elapsedMs`. */
export function summarize(
  areas: readonly string[],
  ended: readonly Ended[],
  elapsedMs: number,
): { text: string; failed: number } {
  const failures = ended.flatMap(({ output }) => output.match(/^failed: .*(\n {4}.*)*/gm) ?? []);
  const rows = areas.map((area) => {
    const jobs = ended.filter((job) => job.area === area);
    return formatRow(
      area,
      jobs,
      jobs.reduce((sum, job) => sum + job.elapsedMs, 0),
    );
  });
  const { passed, failed } = count(ended);
  const total = [formatRow('all', ended, elapsedMs), `${passed} passed, ${failed} failed`];
  return { text: [...failures, ...rows, ...total].join('\n'), failed };
}

function formatRow(name: string, jobs: readonly Ended[], elapsedMs: number): string {
  const { passed, failed } = count(jobs);
  const minutes = (elapsedMs / 60_000).toFixed(1).padStart(6);
  const result = failed > 0 ? 'FAILED' : 'ok';
  return `${name.padEnd(14)}${result.padEnd(6)}${minutes} min  ${passed} of ${passed + failed} tests`;
}

/** A job that crashed or printed no count has at least one failure. */
function count(jobs: readonly Ended[]): { passed: number; failed: number } {
  const total = { passed: 0, failed: 0 };
  for (const { output, exitCode } of jobs) {
    const [, passed = 0, failed = 1] = /(\d+) passed, (\d+) failed$/.exec(output) ?? [];
    total.passed += Number(passed);
    total.failed += Math.max(Number(failed), exitCode === 0 ? 0 : 1);
  }
  return total;
}
