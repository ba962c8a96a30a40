// The real flashing code and guard deploy a program to a board that is a folder.

import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { programList } from '../../../../tools/flash/program/program-files.ts';
import { etcTar } from '../../../../tools/shell/tar-stream.ts';
import { flashFolderBoard, writeProgramSwarm } from '../../../support/folder-flash.ts';
import {
  type FakeRelease,
  GuardBoard,
  makeFakeRelease,
  tarOf,
} from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const LONG = `lib/${'größe '.repeat(20)}/-a $(b) *.py`;
let count = 0;
let folder: string;
let board: GuardBoard;
let release: FakeRelease;

beforeEach(() => {
  folder = join(scratch, `${count++}`);
  board = new GuardBoard(join(folder, 'board'));
  release = makeFakeRelease(folder);
});
afterEach(() => board.powerCut());

const onBoard = (path: string) => join(board.root, 'opt/roost/current/etc', path);
const modeOf = (path: string) => statSync(onBoard(path)).mode & 0o777;

function put(files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, 'farm', path)), { recursive: true });
    writeFileSync(join(folder, 'farm', path), text);
  }
}

/** Returns a function that flashes r1. */
function swarmWith(entry: string) {
  const file = writeProgramSwarm(join(folder, 'farm'), entry);
  return (options = {}) => flashFolderBoard(board, file, release, options);
}

test('only changed files are sent, and the program rolls back with its deployment', async () => {
  const flash = swarmWith('{ program: [sh, drive.sh], files: [lib] }');
  put({ 'drive.sh': 'one', [LONG]: 'x'.repeat(200_000), 'lib/old/password.py': '' });
  const first = await flash();
  expect([modeOf('drive.sh'), modeOf('lib/old/password.py')]).toEqual([0o644, 0o644]);
  expect((await flash()).verdict).toBe('unchanged');

  put({ 'drive.sh': 'two' });
  rmSync(join(folder, 'farm/lib/old'), { recursive: true });
  chmodSync(join(folder, 'farm', LONG), 0o755);
  expect((await flash({ dryRun: true })).log).toMatch(/\b1\D+2\b.*: drive\.sh$/m);
  const second = await flash();
  expect(second.filesSent).toBe(2);
  expect(board.facts().get('program')).toBe(second.program);
  expect([modeOf(LONG), statSync(onBoard(LONG)).size]).toEqual([0o755, 200_000]);
  expect([existsSync(onBoard('lib/old')), modeOf('swarm.key')]).toEqual([false, 0o600]);

  board.must(['rollback']);
  expect(board.facts().get('program')).toBe(first.program);
  expect([readFileSync(onBoard('drive.sh'), 'utf8'), modeOf(LONG)]).toEqual(['one', 0o644]);
});

test('files edited on the board are restored, and a new release keeps the program', async () => {
  const flash = swarmWith('{ program: [./drive.sh], files: [map] }');
  put({ 'drive.sh': 'one', map: 'north' });
  chmodSync(join(folder, 'farm/drive.sh'), 0o755);
  await flash();
  writeFileSync(onBoard('map'), 'south');
  writeFileSync(onBoard('../release/lib/runtime'), 'damaged');
  expect((await flash()).log).toMatch(/\b1\D+2\b.*: map$/m);
  expect([readFileSync(onBoard('map'), 'utf8'), modeOf('drive.sh')]).toEqual(['north', 0o755]);
  rmSync(onBoard('map'));
  const next = makeFakeRelease(folder, { version: '1.1.0' });
  board.must(['receive', next.id], tarOf(next.folder));
  board.must(['try', board.must(['deploy', next.id, '--keep-etc'])]);
  expect(modeOf('drive.sh')).toBe(0o755);
});

test('requirements are installed once, roll back, and a failure changes nothing', async () => {
  // The system test runs the real pip. This one records its calls, and fails on request.
  const python = `#!/bin/sh
case $2 in
  venv) mkdir "$4/bin" && cp "$0" "$4/bin/python" ;;
  pip) for last; do :; done; cat "$last" >>"${folder}/installed"; ! grep unknown "$last" ;;
esac
`;
  mkdirSync(join(folder, 'bin'));
  writeFileSync(join(folder, 'bin/python3'), python, { mode: 0o755 });
  board.env.PATH = `${folder}/bin:${board.environment().PATH}`;
  const flash = swarmWith('{ program: [python, drive.py], requirements: "my needs.txt" }');
  const venvAfter = async (files: Record<string, string>): Promise<string> => {
    put(files);
    await flash();
    return realpathSync(onBoard('../venv'));
  };
  const first = await venvAfter({ 'drive.py': '1', 'my needs.txt': 'gears==1\n' });
  expect(await venvAfter({ 'drive.py': '2' })).toBe(first);
  const second = await venvAfter({ 'my needs.txt': 'gears==2\n' });
  expect(readFileSync(join(folder, 'installed'), 'utf8')).toBe('gears==1\ngears==2\n');

  put({ 'my needs.txt': 'unknown==1\n' });
  await expect(flash()).rejects.toThrow(/my needs\.txt.*unknown==1/);
  expect(realpathSync(onBoard('../venv'))).toBe(second);
  board.must(['rollback']);
  expect(realpathSync(onBoard('../venv'))).toBe(first);
  board.waitForMember();
  await venvAfter({ 'my needs.txt': 'gears==3\n' });
  expect(existsSync(second)).toBe(false);
  expect(readdirSync(dirname(first))).toHaveLength(4);
});

test('the guard accepts only a complete program that replaces no configuration', async () => {
  await swarmWith('virtual')();
  mkdirSync(onBoard('boards'));
  writeFileSync(onBoard('boards/r1.yaml'), '');
  writeFileSync(onBoard('login'), '', { mode: 0o600 });
  const file = (path: string, text = 'new') => {
    return { path, content: Buffer.from(text), isExecutable: false, isSecret: false };
  };
  const deploy = (listed: string[], sent = listed.map((path) => file(path))) => {
    const list = { ...file('program.list'), content: programList(listed.map((one) => file(one))) };
    return board.slots(['deploy', release.id, '--program'], etcTar([list, ...sent]));
  };
  /** The message of a refusal, without the path that it is about. */
  const refusal = (path: string, listed = [path], sent?: ReturnType<typeof file>[]) => {
    const { code, stderr } = deploy(listed, sent);
    expect(code, path).toBe(1);
    return stderr
      .trim()
      .split('\n')
      .at(-1)!
      .replace(new RegExp(` ${path}\\b(: FAILED[^;]*)?`), '');
  };
  const byCause = [
    ['swarm.yaml', 'member.env', 'swarm.key', 'roost-access.list'].map((path) => refusal(path)),
    ['boards/r1.yaml', 'boards', 'login'].map((path) => refusal(path)),
    [refusal('login/a')],
    [refusal('../x', ['../x'], [])],
    [refusal('x', ['x'], []), refusal('x', ['x'], [file('x', 'other')])],
    [refusal('x', [], [file('x')])],
  ];
  // Refusals have the same message exactly if they have the same cause.
  for (const messages of byCause) expect([...new Set(messages)]).toHaveLength(1);
  expect(new Set(byCause.flat()).size).toBe(byCause.length);

  board.must(['try', deploy(['drive.py']).stdout.trim()]);
  expect(readFileSync(onBoard('drive.py'), 'utf8')).toBe('new');
  board.must(['try', deploy([]).stdout.trim()]);
  expect([existsSync(onBoard('drive.py')), board.facts().get('program')]).toEqual([false, '']);
});
