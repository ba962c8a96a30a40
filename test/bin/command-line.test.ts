// What holds for every command: how it is found, how it ends, and where its output goes.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { buildProgram } from '../../bin/program.ts';
import { version } from '../../firmware/platform/manifest.ts';
import { scratchFolder } from '../support/scratch.ts';
import { roostHere } from './roost-here.ts';
import { LAUNCHER, roost } from './run-roost.ts';

const folder = scratchFolder();

describe('bin/roost', () => {
  test('prints the install command if the dependencies are missing', async () => {
    const { checkout, command } = copyOfLaunchers('fresh');
    const { code, stdout, stderr } = await roost(['check'], { command });
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr.replace(checkout, 'CHECKOUT')).toMatchInlineSnapshot(`
      "roost: the dependencies of this checkout are not installed; run: (cd 'CHECKOUT' && npm ci)
      "
    `);
  });

  test('says how to install from a Git URL if npm has not built the package', async () => {
    const { checkout } = copyOfLaunchers('unbuilt');
    rmSync(join(checkout, 'bin/main.ts'));
    const { status, stderr } = spawnSync(process.execPath, [join(checkout, 'bin/roost.js')]);
    expect([status, String(stderr)]).toEqual([3, expect.stringContaining('npm pack URL')]);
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

  test('prints what to install if Node.js is missing', async () => {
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
});

test.each(['--version', '-v', '-V'])('%s prints the version', async (option) => {
  expect(await roostHere([option])).toEqual({ code: 0, stdout: `${version}\n`, stderr: '' });
});

/** A checkout with nothing but what starts Roost, and a program that tells by which Node.js it runs. */
function copyOfLaunchers(name: string) {
  const checkout = join(folder, name);
  mkdirSync(join(checkout, 'bin'), { recursive: true });
  for (const end of ['roost', 'roost.js', 'runtime.js'])
    copyFileSync(join(dirname(LAUNCHER), end), join(checkout, 'bin', end));
  writeFileSync(join(checkout, 'bin/main.ts'), 'console.log(process.execPath as string);');
  copyFileSync(join(dirname(LAUNCHER), '../package.json'), join(checkout, 'package.json'));
  return { checkout, command: join(checkout, 'bin/roost') };
}

describe('usage', () => {
  test('the short help fits 40 lines, and says how to list the other commands', async () => {
    const { stdout } = await roostHere(['--help']);
    expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
    expect(stdout).toMatch(/^ {2}flash\b.*roost help --all$/ms);
    expect(stdout).not.toMatch(/^ {2}rotate\b/m);
    expect((await roostHere(['rotat'])).stderr).toContain('rotate?');
    expect((await roostHere(['completion', 'bash'])).stdout).toContain(' rotate ');
  });

  test.each(['init', 'flash', 'sim'])(
    'the help of %s starts with examples and common options, and lists every option',
    async (name) => {
      const { stdout } = await roostHere([name, '--help']);
      expect(stdout.match(/^\w[\w ]+:$/gm)).toEqual([
        'Examples:',
        'Arguments:',
        'Common options:',
        'Other options:',
      ]);
      const { options } = buildProgram().commands.find((command) => command.name() === name)!;
      for (const { flags, hidden } of options) if (!hidden) expect(stdout).toContain(`  ${flags} `);
    },
  );

  test('help goes to stdout when asked for', async () => {
    const { code, stdout, stderr } = await roostHere(['help', '--all']);
    expect([code, stderr]).toEqual([0, '']);
    for (const name of ['demo', 'robot', 'pad', 'init', 'check', 'keygen', 'doctor', 'schema']) {
      expect(stdout).toMatch(new RegExp(`^  ${name}\\b`, 'm'));
    }
    expect(stdout).toMatch(/^Everyday commands:\n {2}top\b/m);
    const ofCheck = await roostHere(['check', '--help']);
    expect([ofCheck.code, ofCheck.stderr]).toEqual([0, '']);
    expect(ofCheck.stdout).toContain('Usage: roost check [options]');
  });

  test('help goes to stderr, with exit code 2, if no command is given', async () => {
    const { code, stdout, stderr } = await roostHere([]);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('Usage: roost');
  });

  test('an id that was read as an option gets a hint', async () => {
    const { code, stderr } = await roostHere(['up', '-r1']);
    expect(code).toBe(2);
    expect(stderr).toMatchInlineSnapshot(`
    "roost: unknown option '-r1'
    If -r1 is an ID, put it last, after two dashes: -- -r1
    For usage, run: roost help up
    "
  `);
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
    const { code, stdout, stderr } = await roostHere(args);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatchSnapshot();
  });
});

describe('errors', () => {
  test('have a stack trace only with ROOST_DEBUG', async () => {
    const plain = await roostHere(['check', '-c', 'none.yaml'], { cwd: folder });
    expect(plain).toEqual({
      code: 3,
      stdout: '',
      stderr: expect.stringMatching(/^roost: none\.yaml: .*\n$/),
    });
    const env = { ROOST_DEBUG: '1' };
    const debug = await roostHere(['check', '-c', 'none.yaml'], { cwd: folder, env });
    expect(debug.stderr).toMatch(/^roost: none\.yaml.*\nConfigError: .*\n {4}at /s);
  });

  test('name the command as it was invoked, except in JSON', async () => {
    const env = { ROOST_COMMAND: '/opt/bin/roost' };
    const args = ['check', '-c', 'none.yaml', '--json'];
    const { stdout, stderr } = await roostHere(args, { cwd: folder, env });
    expect(stderr).toContain(' /opt/bin/roost init');
    expect(stdout).toContain(' roost init');
    const help = await roostHere(['help', 'sim'], { cwd: folder, env });
    expect(help.stdout).toMatch(/^Usage: roost sim /);
    expect(help.stdout).toContain('\n  /opt/bin/roost sim --seed 7');
  });

  test('a failed write to stdout exits with 1', () => {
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
