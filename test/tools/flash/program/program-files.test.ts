import { execFileSync } from 'node:child_process';
import { linkSync, symlinkSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { newKeyText } from '../../../../firmware/settings/key.ts';
import { newReleaseKeyText } from '../../../../firmware/update/signature.ts';
import { etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { localProgram } from '../../../../tools/flash/ota/sender.ts';
import { programOf, programVersion } from '../../../../tools/flash/program/program-files.ts';
import { newMasterText } from '../../../../tools/keys/master.ts';
import { KEY, MASTER, PASSWORD, useFarm } from './farm.ts';

const { at, put, swarm, withBoard, program, paths } = useFarm();

describe('a program consists of', () => {
  test('a Python script, its local imports, and arguments that name files', () => {
    put({
      'app/drive.py': 'import json, motors\nfrom nav import route\n',
      'app/motors.py': 'import drive\n',
      'app/nav/__init__.py': '',
      'app/nav/route.py': 'from .map import MAP\n',
      'app/nav/map.py': '',
      'app/unused.py': '',
      'r1.toml': '',
      'r2.toml': '',
    });
    const args = '--config=%id.toml, ./swarm.key, ./farm.yaml, ./output.csv';
    expect(paths(`program: [python3, ./app/drive.py, ${args}]`)).toEqual([
      'app/drive.py',
      'app/motors.py',
      'app/nav/__init__.py',
      'app/nav/map.py',
      'app/nav/route.py',
      'r1.toml',
    ]);
  });

  test('a Python module', () => {
    put({ 'rover/__main__.py': 'from rover import arm\n', 'rover/arm.py': '' });
    expect(paths('program: [python3, -m, rover]')).toEqual(['rover/__main__.py', 'rover/arm.py']);
  });

  test('a TypeScript script, its imports and its packages, except roost', () => {
    put({
      'rover.ts': "import 'roost';\nimport './motors.ts';\nimport gears from 'gears';\n",
      'motors.ts': '',
      'package.json': '{ "type": "module" }',
      'node_modules/roost/package.json': '{}',
      'node_modules/unused/package.json': '{}',
      'node_modules/gears/package.json': '{ "dependencies": { "teeth": "1" } }',
      'node_modules/gears/index.js': '',
      'node_modules/teeth/package.json': '{}',
    });
    expect(paths('own: true, run: [node, ./rover.ts]')).toEqual([
      'motors.ts',
      'node_modules/gears/index.js',
      'node_modules/gears/package.json',
      'node_modules/teeth/package.json',
      'package.json',
      'rover.ts',
    ]);
  });

  test('its requirements and their wheels, whose record changes only with them', () => {
    put({ 'needs.txt': '-r base.txt\n', 'base.txt': '-f wheels\n', 'wheels/a.tar.gz': '1' });
    const board = 'program: [python3, drive.py], requirements: needs.txt';
    const record = (changes: Record<string, string>) => {
      put(changes);
      return `${program(board).files.find(({ path }) => path === 'program.requirements')!.content}`;
    };
    const first = record({ 'drive.py': '1' });
    expect(first).toMatch(/^needs\.txt\n.*base\.txt\n.*needs\.txt\n.*wheels\/a\.tar\.gz\n$/);
    expect(record({ 'drive.py': '2' })).toBe(first);
    expect(record({ 'wheels/a.tar.gz': '2' })).not.toBe(first);
  });

  test('nothing if its paths are absolute', () => {
    const board = 'program: [/opt/rover/venv/bin/python, /opt/rover/drive.py]';
    expect(program(board)).toMatchObject({ files: [], warnings: [] });
    expect(program(`program: [python3, "${at('drive.py')}"]`).warnings).toEqual([
      expect.stringContaining('use ./drive.py'),
    ]);
  });

  test('the same kinds of file for a pad, identical robots and a visitor', () => {
    put({ 'a.py': '', 'b.py': '' });
    const board = (script: string) => `board: { program: [python3, ${script}] }`;
    const of = (file: string, id: string, zone?: string) =>
      programOf(loadSwarm(file, { zone }), id).files.map(({ path }) => path);
    const identical = swarm(
      `zone: main\nrobots: { count: 2, ${board('a.py')} }\npads: [{ id: p1, ${board('b.py')} }]\n`,
    );
    expect([of(identical, 'robot'), of(identical, 'p1')]).toEqual([['a.py'], ['b.py']]);
    const zone = (n: number, script: string) =>
      `{ robots: [{ id: r${n}, board: virtual }, { id: v, visitor: true, ${board(script)} }], pads: [{ id: p${n}, board: virtual }] }`;
    const zones = swarm(`zones: { east: ${zone(1, 'a.py')}, west: ${zone(2, 'b.py')} }\n`);
    expect(of(zones, 'v', 'east')).toEqual(['a.py', 'b.py']);
  });
});

test('the version follows content and executable bits, and the configuration digest does not', () => {
  const config = withBoard('program: [python3, drive.py]');
  const versions = [
    ['1', '644'],
    ['2', '644'],
    ['2', '755'],
  ].map(([text, mode]) => {
    put({ 'drive.py': text! });
    execFileSync('chmod', [mode!, at('drive.py')]);
    const { digest, program } = etcFilesOf({ config, set: [], id: 'r1' });
    return { digest, version: programVersion(program.files) };
  });
  expect(new Set(versions.map(({ version }) => version)).size).toBe(3);
  expect(new Set(versions.map(({ digest }) => digest)).size).toBe(1);
});

test('the programs of several members share one copy of equal files', () => {
  const pool = new Map<string, Buffer>();
  const [first, second] = [1, 2].map(() => {
    const file = { path: 'map', content: Buffer.from('north'), isExecutable: false };
    return [...localProgram([file], pool).contents.values()].at(-1);
  });
  expect(String(first)).toBe('north');
  expect(second).toBe(first);
});

describe('private files', () => {
  const key = Buffer.from(KEY.trim(), 'hex');
  const PRIVATE: Record<string, string | Buffer> = {
    'old.key': 'anything',
    '.env': 'TOKEN=1',
    'lib/prod.env': 'TOKEN=1',
    '.git/config': '',
    'run.log': '',
    'memory/r1.pad': '\x01',
    'broker/roost.passwd': '',
    'broker/mosquitto.conf': '',
    'copies/master.txt': newMasterText(),
    'copies/notepad.txt': Buffer.from(`\uFEFF${MASTER}`, 'utf16le'),
    'copies/signer': newReleaseKeyText(),
    'copies/other-swarm': newKeyText(),
    'copies/settings.py': `KEY = "${KEY.trim().toUpperCase()}"`,
    'copies/settings.json': `{ "key": "${key.toString('base64')}" }`,
    'copies/raw.bin': key,
    'copies/member': 'roost-key-1 swarm=farm zone=main member=r2',
    'copies/notes.md': `r2 logs in with ${PASSWORD}.`,
    'copies/west.yaml': 'swarm: farm\nradio: { mqtt: "mqtt://west:word@hub" }\n',
    'copies/short': 'short\r\n',
    'copies/r1.bak': `roost-state 1 ${KEY.replace(/./g, 'a')}{}`,
    'copies/run.ndjson': '{"v":1,"t":1,"mono":2,"from":"r2"}\n',
    'copies/output': '{"level":"info","time":"2026-01-01","member":"r2","msg":"hi"}\n',
  };
  const LINKS = { 'link.py': 'swarm.master', settings: '.env', vault: 'logins/r2', repo: '.git' };

  beforeEach(() => {
    put({ ...PRIVATE, 'drive.py': '# a short program\n', 'maps/ü 1.pgm': '' });
    for (const [path, target] of Object.entries(LINKS)) symlinkSync(target, at(path));
    linkSync(at('swarm.key'), at('hard'));
  });

  test('are left out of a folder, as is clutter', () => {
    put({ 'venv/pyvenv.cfg': '', 'backup.tgz': '', '__pycache__/a.pyc': '', 'swarm.yaml': '' });
    put({ '../shared/arm.py': '' });
    symlinkSync('../shared', at('shared'));
    symlinkSync('..', at('maps/up'));
    symlinkSync('..', at('parent'));
    const { files, leftOut } = program('program: [python3, drive.py], files: [.]');
    expect(files.map(({ path }) => path)).toEqual(['drive.py', 'maps/ü 1.pgm', 'shared/arm.py']);
    expect(leftOut.find(({ path }) => path === 'copies/settings.py')?.reason).toMatchObject({
      isWarning: true,
      isSecret: true,
    });
  });

  test('are refused when files names them', () => {
    const named = ['swarm.key', 'swarm.master', 'logins/r2', 'memory', 'broker', 'hard'];
    for (const path of [...Object.keys(PRIVATE), ...Object.keys(LINKS), ...named, 'repo/config'])
      expect(() => paths(`socket: s, files: ["${path}"]`), path).toThrow('cannot be deployed');
  });

  test('are refused when the program imports them', () => {
    put({ 'drive.py': 'from copies import settings\n' });
    expect(() => paths('program: [python3, drive.py]')).toThrow(/settings\.py: .*a swarm key/);
  });

  test('are found in the environment too', () => {
    const config = { ...loadSwarm(withBoard('socket: s, files: [a.py]')), key: { env: 'K' } };
    const other = newKeyText();
    put({ 'a.py': `KEY = "${other.trim()}"` });
    expect(() => programOf(config, 'r1', { env: { K: other } })).toThrow('a swarm key');
  });
});

test.each([
  ['program: [python3, ./gone.py]', /gone\.py: the script of r1 does not exist/],
  ['program: [./gone]', /gone: the program of r1 does not exist/],
  ['socket: s, files: [gone]', /gone: .* does not exist/],
  ['socket: s, requirements: gone.txt', /gone\.txt: the requirements file of r1 does not exist/],
  ['socket: s, requirements: venv2', /is a directory/],
  ['program: [python3, ../drive.py]', /create a link/],
  ['program: [./plain.sh]', /chmod \+x/],
  ['program: [./windows.sh]', /LF line endings/],
  ['program: [venv/bin/python]', /requirements: /],
  ['socket: s, files: [member.env]', /a name that is reserved/],
])('%s is refused, except for a status report', (board, message) => {
  put({ 'plain.sh': '', 'member.env': '', 'venv/pyvenv.cfg': '', 'venv2/a': '' });
  put({ 'windows.sh': '#!/bin/sh\r\n', 'venv/bin/python': '' }, 0o755);
  const request = { config: withBoard(board), set: [], id: 'r1' };
  expect(() => etcFilesOf(request)).toThrow(message);
  expect(etcFilesOf({ ...request, isInspection: true }).id).toBe('r1');
});
