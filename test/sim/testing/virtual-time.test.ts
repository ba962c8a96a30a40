/** What a Node.js program finds in `roost/testing` (docs/reference/floor.md). */

import { beforeAll, expect, test } from 'vitest';
import { simulate } from '../../../bin/testing.ts';
import type { Simulation } from '../../../sim/testing/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { makeProject, type Project } from './project.ts';

const scratch = scratchFolder();
let project: Project;
beforeAll(async () => {
  project = await makeProject(scratch, 'typescript', '--robots 1');
});

async function run(source: string, time = '3s', seed = 1) {
  project.write('probe.ts', source);
  project.write(
    'main.ts',
    `import { runRobot } from 'roost';
import('./probe.ts');
await runRobot(await import('./motors.ts'));`,
  );
  using floor = await simulate({ config: project.config, program: `${project.cwd}/main.ts`, seed });
  await floor.run(time);
  const { log, failures, r1 } = floor;
  return {
    lines: log.map(({ text }) => text),
    failures: failures.map(({ text }) => text),
    at: r1!.position,
  };
}

test('timers and clocks follow the simulation, and files are read', async () => {
  const source = `
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
const clocks = () => [Date.now(), +new Date(), performance.now(), Number(process.hrtime.bigint()) / 1e6, Temporal.Now.instant().epochMilliseconds];
const before = clocks();
let ticks = 0;
const interval = setInterval(() => ++ticks === 5 && clearInterval(interval), 100);
const limit = AbortSignal.timeout(1500);
await sleep(60_000, undefined, { signal: limit }).catch(({ name }) => console.log(name, ticks));
for (const until = Date.now() + 500; Date.now() < until; );
console.log(clocks().map((now, at) => Math.round((now - before[at]) / 10)).join());
console.log((await readFile(import.meta.filename)).length > 0);`;
  const { lines, failures } = await run(source);
  expect([lines, failures]).toEqual([['AbortError 5', '200,200,200,200,200', 'true'], []]);
});

test('one seed gives one run', async () => {
  const twice = (seed: number) => run('console.log(Math.random(), Date.now());', '20s', seed);
  const [first, second, other] = [await twice(1), await twice(1), await twice(2)];
  expect(second).toEqual(first);
  expect([other.lines, other.at]).not.toContainEqual(first.lines);
});

test('real I/O is refused by name', async () => {
  const calls = {
    "fs.readFileSync('/dev/ttyROOST')": "fs.readFileSync('/dev/ttyROOST')",
    "net.connect('/nowhere.sock')": 'net.connect()',
    "child_process.execSync('true')": 'child_process.execSync()',
    "dgram.createSocket('udp4').bind(0, '127.0.0.1')": 'dgram.bind()',
    "new worker_threads.Worker('', { eval: true })": 'new Worker()',
  };
  const imports = ['fs', 'net', 'child_process', 'dgram', 'worker_threads'].map(
    (name) => `import * as ${name} from 'node:${name}';`,
  );
  const tries = Object.keys(calls).map(
    (call) => `try { ${call} } catch ({ message }) { console.log(message) }`,
  );
  const { lines, failures } = await run([...imports, ...tries].join(''));
  expect(lines.map((line) => line.split(' is real I/O')[0])).toEqual(
    Object.values(calls).map((name) => `${name} at probe.ts:1`),
  );
  expect(failures).toEqual([`r1: ${lines[0]}`]);
});

test("the members believe the floor's gauge, although the sample is SIMULATED", async () => {
  using floor = await simulate({ config: project.config });
  await floor.until(() => floor.r1!.isCharging);
  await floor.until(() => !floor.r1!.isInLane);
  const { role } = (floor as unknown as Simulation).swarm.hostOf('r1')!;
  expect(role!.describe().batteryFacts).toMatchObject({ gauge: 'fuel', gaugeFrom: 'file' });
});

test.each(['--max-old-space-size=128', '--import ./motors.ts'])(
  'node %s fails with advice',
  async (options) => {
    const program = ['node', ...options.split(' '), 'rover.ts'];
    using floor = await simulate({ config: project.config, program });
    expect(floor.failures).toMatchObject([{ text: expect.stringContaining('--name=value') }]);
  },
);

test('a wrong call names its fix', async () => {
  using floor = await simulate({ config: project.config });
  expect(() => floor.robot('r9')).toThrow('use one of r1');
  expect(() => floor.r1!.breakSensor('position', 'dead')).toThrow('breakSensor takes');
  await expect(floor.run('5')).rejects.toThrow('with a unit');
  await expect(floor.command('r1', 'drain')).rejects.toThrow('drain applies only to pads');
});
