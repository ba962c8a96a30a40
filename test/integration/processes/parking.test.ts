/** Parking under `roost up`, judged by where the robots' programs say that they are. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RobotView, SwarmView } from '../../../monitor/view/view.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { steppedBoard } from './stepped-robot.ts';

const cwd = scratchFolder();
const ROBOTS = ['r1', 'r2'];
const TIMEOUT_MS = 120_000;

const dockedFile = (id: string) => join(cwd, `${id}.docked`);

/** The docked robots, each with the time at which it docked. */
function dockings() {
  return ROBOTS.filter((id) => existsSync(dockedFile(id))).map((id) => ({
    id,
    atMs: statSync(dockedFile(id)).mtimeMs,
  }));
}

async function roost(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await roostHere(args, { cwd });
  expect(code, stderr).toBe(0);
  return stdout;
}

function up() {
  const child = spawn(ROOST, ['up', '--json'], { cwd, env: cleanEnvironment(), stdio: 'ignore' });
  const exitCode = once(child, 'close').then(([code]) => code);
  onTestFinished(async () => {
    child.kill('SIGINT');
    await exitCode;
  });
  return { child, exitCode };
}

/** Waits until the running robots show these values, in any order. */
function robotsShow(values: unknown[], read: (robot: RobotView) => unknown): Promise<void> {
  const shown = async () => {
    const { robots }: SwarmView = JSON.parse(await roost('top', '--json'));
    return Object.values(robots)
      .filter(({ online }) => online)
      .map(read)
      .sort();
  };
  return expect.poll(shown, { timeout: TIMEOUT_MS, interval: 300 }).toEqual(values);
}

const areWorking = () => robotsShow(['working', 'working'], ({ phase }) => phase);
const areParked = () =>
  robotsShow(['parked', 'standby'], ({ phase, standby }) => (standby ? 'standby' : phase));

test('a parked robot stays docked through a restart, a shutdown and Ctrl-C, until it is resumed', {
  timeout: 3 * TIMEOUT_MS,
}, async () => {
  const link = `{ mqtt: "mqtt://127.0.0.1:${await freePort()}" }`;
  const robots = ROBOTS.map(
    (id) => `{ id: ${id}, board: ${steppedBoard({ low: 90, dockedFile: dockedFile(id) })} }`,
  );
  writeFileSync(
    join(cwd, 'swarm.yaml'),
    `swarm: night
zone: hall
key: { file: swarm.key }
state: ./state
radio: ${link}
telemetry: ${link}
timing: wifi
robots: [${robots.join(', ')}]
pads: [{ id: p1, board: virtual }]
`,
  );
  await roost('keygen', 'swarm.key');
  const first = up();
  await areWorking();
  await roost('park', '--all', '--patience', '1min');
  await areParked();
  const docked = dockings();
  expect(docked).toHaveLength(1);

  const other = ROBOTS.find((id) => id !== docked[0]!.id);
  process.kill(Number(readFileSync(join(cwd, `state/${other}.pid`), 'utf8')), 'SIGKILL');
  await robotsShow([1, 2], ({ boot }) => boot);
  await areParked();

  await roost('shutdown');
  expect([await first.exitCode, dockings()]).toEqual([0, docked]);

  const second = up();
  await areParked();
  second.child.kill('SIGINT');
  expect([await second.exitCode, dockings()]).toEqual([0, docked]);

  up();
  await areParked();
  await roost('resume', '--all', '--patience', '1min');
  await areWorking();
  expect(dockings()).toEqual([]);
});
