/** `roost demo --program` (docs/reference/program.md): a program of one's own charges among virtual robots. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { unusableProgramText } from '../../../tools/demo/own-program.ts';
import { ownRobotText } from '../../../tools/demo/virtual-stage.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import type { TraceLine } from './judge.ts';
import { killAll, run } from './run.ts';
import { messagePattern } from './stable-text.ts';
import { Traces } from './traces.ts';

const ROOT = join(import.meta.dirname, '../../..');
const folder = scratchFolder();
const ROBOTS = ['r1', 'r2', 'own'];

test('the example shares the pad of a demo', async () => {
  const argv = ['--program', 'python3 examples/drive.py', '--robots', '2', '--json'];
  const demo = run('demo', ['env', '-C', ROOT, ROOST, 'demo', ...argv, '--trace', folder], {
    keepOutput: true,
  });
  const traces = new Traces<TraceLine>();
  onTestFinished(async () => {
    await killAll([demo]);
    traces.close();
  });
  for (const id of ROBOTS) traces.follow(join(folder, `${id}.ndjson`));
  const hasCharged = (id: string) =>
    traces.lines().some(({ event, from }) => event === 'exit' && from === id);
  await until(
    'every robot has charged',
    () => !demo.isAlive() || ROBOTS.every(hasCharged),
    150_000,
  );
  demo.signal('SIGINT');
  expect(await demo.ended, demo.log()).toEqual({ code: 0, signal: null });
  expect(demo.log()).toContain(ownRobotText());
  const { overlaps, entriesByRobot } = JSON.parse(demo.output().join('\n'));
  expect(overlaps).toBe(0);
  for (const id of ROBOTS) expect(entriesByRobot[id], id).toBeGreaterThan(0);
  // The docked lease is scaled with the demo's speed, down to the ordinary lease of 2 s.
  const own = traces.lines().filter(({ from }) => from === 'own');
  const leasesMs = own.map(({ until = 0, mono }) => until - mono);
  expect(Math.max(...leasesMs)).toBeLessThanOrEqual(2000);
});

test('the demo exits with code 4 if the program does not start', async () => {
  const outcome = await roost(['demo', '--program', 'python3 nowhere.py'], { cwd: ROOT });
  expect(outcome.code).toBe(4);
  expect(outcome.stderr).toMatch(
    messagePattern((why) => unusableProgramText('python3 nowhere.py', [why])),
  );
  // Python's own error is passed on.
  expect(outcome.stderr).toContain('[Errno 2]');
});
