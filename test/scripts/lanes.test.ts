import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { areaOf, areasNamed, FULL_AREAS } from '../../scripts/areas.ts';
import { type Job, planLanes, runLanes, summarize } from '../../scripts/lanes.ts';
import { listTests } from '../../scripts/select-tests.ts';

const tests = await listTests(['--area=full']);
const lanes = planLanes(FULL_AREAS, tests);
const has = (kind: string) => (job: Job) => job.projects.some((name) => name.startsWith(kind));

test('every project of every area runs once, even if the area is named twice', () => {
  const jobs = Object.values(planLanes(areasNamed(['hub', 'full']), tests)).flat();
  const planned = jobs.flatMap(({ area, projects }) => projects.map((name) => `${area} ${name}`));
  const all = new Set(tests.map((test) => `${areaOf(test)} ${test.project}`));
  expect(planned.sort()).toEqual([...all].sort());
});

test('only campaigns have a low priority, and the integration tests that run beside others share a lane', () => {
  for (const { projects, niceness } of Object.values(lanes).flat())
    for (const name of projects) expect(niceness > 0).toBe(name.startsWith('campaigns'));
  expect([...lanes.campaigns, ...lanes.machines].filter(has('integration'))).toEqual([]);
});

test('every area with a test of an emulated board declares that', () => {
  const emulating = Object.values(lanes).flat().filter(has('system-boards'));
  expect(emulating).not.toEqual([]);
  expect(emulating).toEqual(lanes.alone.filter(has('system-boards')));
});

test('only campaigns run beside emulated chips, floors and slow unit tests', async () => {
  const running = new Set<Job>();
  const overlaps: string[][] = [];
  await runLanes(lanes, async (job) => {
    if (job.niceness === 0) running.add(job);
    overlaps.push([...running].map(({ area, projects }) => `${area} ${projects}`));
    await setImmediate();
    running.delete(job);
    return { area: job.area, exitCode: 0, output: '', elapsedMs: 0 };
  });
  const shared = overlaps.filter((jobs) => jobs.length > 1).flat();
  expect(shared).toContain('hub system-machines');
  const alone = /^(bench|hardware) .*system|^(rovers|floor|slow) /;
  expect(shared.filter((job) => alone.test(job))).toEqual([]);
});

test('a lane continues after a failure, and a crash or an empty area counts as one', async () => {
  const results: Record<string, [exitCode: number | null, output: string]> = {
    seeds: [1, 'noise\nfailed: a.test.ts > charges\n    AssertionError\n2 passed, 1 failed'],
    monitor: [0, '5 passed, 0 failed'],
    hub: [null, 'noise'],
    sites: [1, '0 passed, 0 failed'],
  };
  const areas = Object.keys(results);
  const ended = await runLanes(planLanes(areas, tests), async ({ area }) => {
    const [exitCode, output] = results[area]!;
    return { area, exitCode, output, elapsedMs: 90_000 };
  });
  const { text, failed } = summarize(areas, ended, 180_000);
  expect(failed).toBe(3);
  expect(text).toMatchInlineSnapshot(`
    "failed: a.test.ts > charges
        AssertionError
    seeds         FAILED   1.5 min  2 of 3 tests
    monitor       ok       3.0 min  10 of 10 tests
    hub           FAILED   1.5 min  0 of 1 tests
    sites         FAILED   1.5 min  0 of 1 tests
    all           FAILED   3.0 min  12 of 15 tests
    12 passed, 3 failed"
  `);
});
