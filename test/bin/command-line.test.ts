// What holds for every command: how it is found, how it ends, and where its words go.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { LAUNCHER, roost, run } from './run-roost.ts';

const folder = scratchFolder();

describe('bin/roost', () => {
  test('runs from any folder, through links to links', async () => {
    mkdirSync(join(folder, 'a folder'));
    symlinkSync(LAUNCHER, join(folder, 'a folder/one'));
    symlinkSync('a folder/one', join(folder, 'two'));
    const outcome = await roost(['--version'], { cwd: '/', command: join(folder, 'two') });
    expect(outcome).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/),
      stderr: '',
    });
    expect(await run('./two', ['--version'], { cwd: folder })).toEqual(outcome);
    expect(await run('sh', ['one', '--version'], { cwd: join(folder, 'a folder') })).toEqual(
      outcome,
    );
  });

  test('runs with the pinned runtime, whichever node the PATH has', async () => {
    const { code, stdout } = await roost(['doctor'], {
      command: LAUNCHER,
      cwd: folder,
      env: { PATH: '/usr/bin:/bin' },
    });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^ok +node +24\./)]);
  });

  test('leaves what was compiled for its next start', async () => {
    const env = { NODE_COMPILE_CACHE: undefined, TMPDIR: join(folder, 'compiled') };
    mkdirSync(env.TMPDIR);
    const { code } = await roost(['--version'], { command: LAUNCHER, env });
    const files = readdirSync(env.TMPDIR, { recursive: true });
    // Far more than the few modules that load the others.
    expect([code, files.length > 50]).toEqual([0, true]);
  });

  test('says what to type when the packages are missing', async () => {
    const { checkout, command } = copyOfLaunchers('fresh');
    const { code, stdout, stderr } = await roost(['check'], { command });
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr.replace(checkout, 'CHECKOUT')).toMatchInlineSnapshot(`
      "roost: the dependencies of this checkout are not installed; run: (cd 'CHECKOUT' && npm ci)
      "
    `);
  });

  test('runs with the node of the PATH when the pinned runtime is not installed', async () => {
    const { checkout, command } = copyOfLaunchers('without-runtime');
    mkdirSync(join(checkout, 'node_modules'));
    const env = { PATH: `${dirname(process.execPath)}:${process.env.PATH}` };
    expect(await roost([], { command, env })).toEqual({
      code: 0,
      stdout: `${process.execPath}\n`,
      stderr: '',
    });
  });

  test('says what to install where there is no node at all', async () => {
    const { checkout, command } = copyOfLaunchers('without-node');
    const env = { PATH: join(folder, 'tools') };
    mkdirSync(env.PATH);
    for (const tool of ['dirname', 'readlink'])
      symlinkSync(`/usr/bin/${tool}`, join(env.PATH, tool));
    const { code, stderr } = await roost([], { command, env });
    expect(code).toBe(3);
    expect(stderr.replace(checkout, 'CHECKOUT')).toMatchInlineSnapshot(`
      "roost: Node.js was not found; install it from https://nodejs.org, then run: (cd 'CHECKOUT' && npm ci)
      "
    `);
  });

  test('of npm hands over to the pinned runtime as well', async () => {
    const { stdout, stderr } = await run(process.execPath, [`${LAUNCHER}.js`, '--version']);
    expect([stdout, stderr]).toEqual([expect.stringMatching(/^\d+\.\d+\.\d+\n$/), '']);
  });
});

test.each(['-v', '-V'])('%s is short for --version', async (option) => {
  expect(await roost([option])).toEqual(await roost(['--version']));
});

/** A checkout with nothing but what starts Roost, and a program that tells by which Node.js it runs. */
function copyOfLaunchers(name: string) {
  const checkout = join(folder, name);
  mkdirSync(join(checkout, 'bin'), { recursive: true });
  for (const end of ['roost', 'roost.js', 'runtime.js'])
    copyFileSync(join(dirname(LAUNCHER), end), join(checkout, 'bin', end));
  writeFileSync(join(checkout, 'bin/main.ts'), 'console.log(process.execPath as string);');
  writeFileSync(join(checkout, 'package.json'), '{ "type": "module" }');
  return { checkout, command: join(checkout, 'bin/roost') };
}

describe('usage', () => {
  test('help goes to stdout when asked for', async () => {
    const { code, stdout, stderr } = await roost(['help']);
    expect([code, stderr]).toEqual([0, '']);
    for (const name of ['demo', 'robot', 'pad', 'init', 'check', 'keygen', 'doctor', 'schema']) {
      expect(stdout).toMatch(new RegExp(`^  ${name}\\b`, 'm'));
    }
    const ofCheck = await roost(['check', '--help']);
    expect([ofCheck.code, ofCheck.stderr]).toEqual([0, '']);
    expect(ofCheck.stdout).toContain('Usage: roost check [options]');
  });

  test('and to stderr, with code 2, when there was no command', async () => {
    const { code, stdout, stderr } = await roost([]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('Usage: roost');
  });

  test.each<[args: string[]]>([
    [['chek']],
    [['check', '--jsn']],
    [['check', 'x']],
    [['pad']],
    [['demo', '--for', '5']],
    [['demo', '--robots', '65']],
    [['demo', '--speed', '0']],
    [['demo', '--guard', 'nobody']],
    [['init', '--broker', 'http://h']],
  ])('roost %j', async (args) => {
    const { code, stdout, stderr } = await roost(args);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatchSnapshot();
  });
});

describe('errors', () => {
  test('have no stack, unless it is asked for', async () => {
    const plain = await roost(['check', '-c', 'none.yaml'], { cwd: folder });
    expect(plain).toEqual({
      code: 3,
      stdout: '',
      stderr: expect.stringMatching(/^roost: none\.yaml: .*\n$/),
    });
    const env = { ROOST_DEBUG: '1' };
    const debug = await roost(['check', '-c', 'none.yaml'], { cwd: folder, env });
    expect(debug.stderr).toMatch(/^roost: none\.yaml.*\nConfigError: .*\n {4}at /s);
  });

  test('name commands as they can be typed here, and what is piped on as ever', async () => {
    const args = ['check', '-c', 'none.yaml', '--json'];
    const { stdout, stderr } = await run(LAUNCHER, args, { cwd: folder });
    expect(stderr).toContain(` ${LAUNCHER} init`);
    expect(stdout).toContain(' roost init');
    const help = await run(LAUNCHER, ['help', 'sim'], { cwd: folder });
    expect(help.stdout).toMatch(/^Usage: roost sim /);
    expect(help.stdout).toContain(`\n  ${LAUNCHER} sim --seed 7`);
  });

  test('a reader that goes away is none', () => {
    const script = '{ "$0" schema; echo "exit $?" >&2; } | true';
    const { stderr } = spawnSync('sh', ['-c', script, LAUNCHER], { encoding: 'utf8' });
    expect(stderr).toBe('exit 0\n');
  });

  test('output that cannot be written is one', () => {
    const { status, stderr } = spawnSync('sh', ['-c', '"$0" schema > /dev/full', LAUNCHER], {
      encoding: 'utf8',
    });
    expect(status).toBe(1);
    expect(stderr).toMatchInlineSnapshot(`
      "roost: cannot write the output: ENOSPC: no space left on device, write
      "
    `);
  });
});
