/** What `roost init --board typescript` writes compiles and charges as it is. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'mqtt';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { acquireIdentity } from '../../../firmware/store/index.ts';
import { programOf } from '../../../tools/flash/program/program-files.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST, run } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const TIMEOUT_MS = 120_000;
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS });

const MODULES = join(import.meta.dirname, '../../../node_modules');
const scratch = scratchFolder();

async function newProject(board = 'typescript', manifest?: string): Promise<string> {
  const cwd = mkdtempSync(join(scratch, 'my farm '));
  if (manifest) writeFileSync(join(cwd, 'package.json'), manifest);
  const broker = `mqtt://127.0.0.1:${await freePort()}`;
  const options = ['--board', board, '--robots', '1', '--broker', broker];
  expect(await roostHere(['init', ...options], { cwd })).toMatchObject({ code: 0 });
  return cwd;
}

function setBoard(cwd: string, board: string): void {
  const file = join(cwd, 'swarm.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/program: \[node.*?\]/, board));
}

function startUp(cwd: string, ...args: string[]) {
  const child = spawn(ROOST, ['up', ...args], { cwd, env: cleanEnvironment() });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += chunk;
    });
  }
  const waitFor = async (what: string, holds = () => output.includes(what)): Promise<void> => {
    await until(what, () => holds() || child.exitCode !== null, TIMEOUT_MS);
    expect(holds(), `${what}; roost up printed: ${output}`).toBe(true);
  };
  return { child, waitFor };
}

test.each([
  ['typescript', 'ts', undefined],
  ['johnny-five', 'ts', undefined],
  ['johnny-five', 'mts', '{}'],
])(
  '--board %s passes the strict compiler as .%s, and deploys all that it needs',
  async (board, extension, manifest) => {
    const cwd = await newProject(board, manifest);
    const compiler = [join(MODULES, 'typescript/bin/tsc'), '--typeRoots', join(MODULES, '@types')];
    expect(await run(process.execPath, compiler, { cwd })).toEqual({
      code: 0,
      stdout: '',
      stderr: '',
    });
    const program = programOf(loadSwarm(join(cwd, 'swarm.yaml')), 'r1');
    const files = program.files.map(({ path }) => path);
    const own = board === 'typescript' ? ['hardware.ts'] : [];
    expect(files).toEqual([...own, `motors.${extension}`, 'package.json', `rover.${extension}`]);
  },
);

test.each([
  ['a program', undefined, 'program: [node, ./rover.ts]'],
  ['a program in a CommonJS project', '{}', 'program: [node, ./rover.mts]'],
  ['a program with own', undefined, 'own: true, run: [node, ./rover.ts]'],
])(
  'roost up runs %s with its --set values, and no member outlives it',
  async (_, manifest, board) => {
    const cwd = await newProject('typescript', manifest);
    setBoard(cwd, board);
    const { child, waitFor } = startUp(cwd, '--set', 'state=./other');
    const [url] = loadSwarm(join(cwd, 'swarm.yaml')).telemetry!.urls;
    const client = connect(url!, { reconnectPeriod: 100 }).on('error', () => {});
    onTestFinished(() => void client.end(true));
    let hasCharged = false;
    client.once('connect', () => client.subscribe('roost/+/robots/r1/event'));
    client.on('message', (_topic, payload) => {
      const { event, reason } = JSON.parse(String(payload));
      hasCharged ||= event === 'exit' && reason === 'done';
    });
    await waitFor('r1 completes a charge', () => hasCharged);
    expect(readdirSync(join(cwd, 'other'))).toContain('r1.state');
    child.kill('SIGKILL');
    const isFree = (id: string) =>
      acquireIdentity(join(cwd, 'other'), id).then(
        (identity) => identity.release().then(() => true),
        () => false,
      );
    await until('all have exited', async () => (await isFree('r1')) && isFree('p1'), TIMEOUT_MS);
  },
);

test('a program that crashes while it loads gets an alarm with its error', async () => {
  const cwd = await newProject();
  writeFileSync(join(cwd, 'motors.ts'), "throw new RangeError('no motor');");
  const log = join(cwd, 'state/logs/r1.log');
  const alarm = /RangeError: no motor \[program-unavailable\]/;
  await startUp(cwd).waitFor(
    'the alarm',
    () => existsSync(log) && alarm.test(readFileSync(log, 'utf8')),
  );
});
