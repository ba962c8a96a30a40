/** What `roost init --board typescript` writes compiles and charges as it is. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { acquireIdentity } from '../../../../firmware/store/index.ts';
import { programFiles } from '../../../../tools/flash/program-files.ts';
import { freePort } from '../../../support/free-port.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';
import { roostHere } from '../../roost-here.ts';
import { cleanEnvironment, ROOST, run } from '../../run-roost.ts';

const TIMEOUT_MS = 120_000;
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS });

const MODULES = join(import.meta.dirname, '../../../../node_modules');
const scratch = scratchFolder();

async function newProject(): Promise<string> {
  const cwd = mkdtempSync(join(scratch, 'my farm '));
  const broker = `mqtt://127.0.0.1:${await freePort()}`;
  const options = ['--board', 'typescript', '--robots', '1', '--broker', broker];
  expect(await roostHere(['init', ...options], { cwd })).toMatchObject({ code: 0 });
  return cwd;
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
  const waitFor = async (line: RegExp): Promise<void> => {
    await until(String(line), () => line.test(output) || child.exitCode !== null, TIMEOUT_MS);
    expect(output).toMatch(line);
  };
  return { child, waitFor };
}

test('the project passes the strict compiler, and deploys all that it needs', async () => {
  const cwd = await newProject();
  const compiler = [join(MODULES, 'typescript/bin/tsc'), '--typeRoots', join(MODULES, '@types')];
  expect(await run(process.execPath, compiler, { cwd })).toEqual({
    code: 0,
    stdout: '',
    stderr: '',
  });
  const files = programFiles(loadSwarm(join(cwd, 'swarm.yaml')), 'r1').map(({ path }) => path);
  expect(files).toEqual(['motors.ts', 'package.json', 'rover.ts']);
});

test('roost up runs the program with its --set values, and the program does not outlive it', async () => {
  const cwd = await newProject();
  const { child, waitFor } = startUp(cwd, '--set', 'state=./other');
  await waitFor(/r1 finished its turn/);
  expect(readdirSync(join(cwd, 'other'))).toContain('r1.state');
  child.kill('SIGKILL');
  const isFree = (id: string) =>
    acquireIdentity(join(cwd, 'other'), id).then(
      (identity) => identity.release().then(() => true),
      () => false,
    );
  await until('all have exited', async () => (await isFree('r1')) && isFree('p1'), TIMEOUT_MS);
});

test('roost up shows the error of a program that crashes', async () => {
  const cwd = await newProject();
  writeFileSync(join(cwd, 'rover.ts'), "throw new RangeError('no motor');");
  await startUp(cwd, 'r1').waitFor(/r1 crashed: RangeError: no motor;/);
});

test('without run, roost up says which program it waits for, and when it has joined', async () => {
  const cwd = await newProject();
  const { waitFor } = startUp(cwd, '--set', 'robots.r1.board=own');
  await waitFor(/waiting for you to start the program for r1/);
  startUp(cwd, 'r1');
  await waitFor(/the program for r1 has joined/);
});

test.each([
  ['{ "type": "module" }', 0],
  ['\uFEFF{ "type": "module" }\r\n', 0],
  ['{ "type": "commonjs" }', 2],
  ['{}', 2],
  ['null', 2],
  ['{', 2],
])('an existing package.json with %j is kept, and init exits with %i', async (manifest, code) => {
  const cwd = mkdtempSync(join(scratch, 'existing'));
  writeFileSync(join(cwd, 'package.json'), manifest);
  const result = await roostHere(['init', '--board', 'typescript'], { cwd });
  expect(result.code).toBe(code);
  expect(readFileSync(join(cwd, 'package.json'), 'utf8')).toBe(manifest);
  if (code === 0) expect(readdirSync(cwd)).toContain('rover.ts');
  else
    expect([readdirSync(cwd), result.stderr]).toEqual([
      ['package.json'],
      expect.stringContaining('type=module'),
    ]);
});
