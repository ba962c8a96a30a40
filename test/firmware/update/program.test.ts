// An order covers a program's list, contents and executable bits, and root accepts nothing else.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { BoardConfig } from '../../../firmware/config/index.ts';
import { commandChecksum, installedProgramId } from '../../../firmware/update/board-program.ts';
import { type Order, readOrder, signOrder } from '../../../firmware/update/order.ts';
import { publicKeyOf } from '../../../firmware/update/signature.ts';
import { readSums } from '../../../firmware/update/sums.ts';
import { takeProgram } from '../../../firmware/update/take.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import {
  KEY,
  makeOrder,
  makeProgram,
  PUBLIC_KEY,
  sha256,
  writeProgram,
  writeRelease,
} from './stage.ts';

const scratch = scratchFolder();
const RUNNING = { 'drive.py': 'one', 'lib/motors.py': 'motors', 'model.bin': 'model' };
const CHANGED = { 'start.sh': 'two', 'drive.py': 'two', 'my lib/motors.py': 'motors' };
const NEXT = { ...CHANGED, 'model.bin': 'model' };
const program = makeProgram(NEXT);

/** The guard's copy of an update from RUNNING to NEXT, and the running configuration. */
function received() {
  const folder = mkdtempSync(join(scratch, 'taken-'));
  const etc = mkdtempSync(join(scratch, 'etc-'));
  writeProgram(etc, RUNNING);
  mkdirSync(join(folder, 'files'));
  for (const hash of [program.ordered.sums, sha256('two')])
    writeFileSync(join(folder, 'files', hash), program.contents.get(hash)!);
  return { folder, etc, take: () => takeProgram(folder, 'a1', program.ordered, etc) };
}

describe('root', () => {
  test('collects the changed and renamed files of the signed program', async () => {
    const { folder, take } = received();
    const assembled = join(folder, 'program');
    mkdirSync(assembled);
    writeFileSync(join(assembled, 'left-by-the-member.py'), '');
    await take();
    for (const [path, content] of Object.entries(CHANGED))
      expect(readFileSync(join(assembled, path), 'utf8')).toBe(content);
    expect(existsSync(join(assembled, 'model.bin'))).toBe(false);
    expect(existsSync(join(assembled, 'left-by-the-member.py'))).toBe(false);
    expect(installedProgramId(assembled)).toBe(program.id);
  });

  test.each<[string, (folder: string, etc: string) => void, RegExp]>([
    [
      'a changed file',
      (at) => writeFileSync(join(at, 'files', sha256('two')), 'TWO'),
      /does not match its signed checksum/,
    ],
    [
      'a changed list',
      (at) => writeFileSync(join(at, 'files', program.ordered.sums), ''),
      /list of the program does not match the signed/,
    ],
    ['a withheld file', (at) => rmSync(join(at, 'files', sha256('two'))), /drive\.py is missing/],
    [
      'a damaged running file',
      (_, etc) => writeFileSync(join(etc, 'lib/motors.py'), ''),
      /motors\.py is missing/,
    ],
  ])('refuses %s', async (_what, harm, message) => {
    const { folder, etc, take } = received();
    harm(folder, etc);
    await expect(take()).rejects.toMatchObject({
      order: 'a1',
      message: expect.stringMatching(message),
    });
  });

  test('never copies an unlisted file, such as a key, into the program', async () => {
    const { etc, take } = received();
    rmSync(join(etc, 'lib/motors.py'));
    writeFileSync(join(etc, 'swarm.key'), 'motors');
    await expect(take()).rejects.toThrow(/motors\.py is missing/);
  });
});

describe('an update request', async () => {
  const release = writeRelease(join(scratch, 'release'), {});
  const order = await makeOrder(release, { program });
  const read = (text: string) => readOrder(Buffer.from(text), publicKeyOf(PUBLIC_KEY));

  test('signs the program, including its executable bits', () => {
    expect(read(order.text)).toMatchObject({ value: { program: program.ordered } });
    const list = program.contents.get(program.ordered.sums)!.toString();
    const withoutBit = sha256(list.replace('*start.sh', ' start.sh'));
    expect(read(order.text.replace(program.ordered.sums, withoutBit))).toMatch(/not signed with/);
  });

  test('without a program has no such field, which earlier releases would refuse', async () => {
    expect((await makeOrder(release)).text).not.toContain('program');
  });

  test.each([
    null,
    { ...program.ordered, sizes: [-1] },
    { ...program.ordered, sums: '../order' },
    { ...program.ordered, sizes: [400e6, 400e6, 0] },
    { ...program.ordered, owner: 'root' },
  ])('with a malformed program is refused (%#)', (malformed) => {
    const { text } = signOrder({ ...order.value, program: malformed } as Order, KEY);
    expect(read(text)).toBe('the request has a missing or invalid program field');
  });
});

test('a program list accepts ordinary names, and no path that leaves its folder', () => {
  const list = (path: string) => readSums(Buffer.from(`${sha256('')}  ${path}\n`), 'program');
  for (const path of ['__init__.py', '.python-version', 'my maps/größe.txt'])
    expect(list(path)).toEqual([{ sha256: sha256(''), path }]);
  expect(list('program.list')).toBeTypeOf('string');
  const random = new RandomStream(SEED, 'program list');
  const parts = ['a', 'é', '.', '..', '/', '/', ' ', '\\', '\0', '\r', '\n'];
  for (let round = 0; round < 3000; round++) {
    const path = Array.from({ length: random.below(7) }, () => random.pick(parts)).join('');
    if (typeof list(path) === 'string') continue;
    expect(resolve('/etc/roost', path)).toBe(`/etc/roost/${path}`);
    expect(path).not.toMatch(/[\\\p{Cc}]/u);
  }
});

test('a board without a program has the id of an empty program', () => {
  expect([installedProgramId(scratch), makeProgram({}).id]).toEqual([null, null]);
});

test('the command checksum covers how the program starts, and not where the swarm file is', () => {
  const board = {
    kind: 'program',
    program: ['python3', './drive.py'],
    folder: '/a',
    leaveMs: null,
  } as const;
  expect(commandChecksum({ ...board, folder: '/etc/roost', files: ['lib'] })).toBe(
    commandChecksum(board),
  );
  const variants: BoardConfig[] = [
    board,
    { ...board, program: ['python3', './other.py'] },
    { kind: 'socket', path: '/a/r1', written: './r1', folder: '/a', leaveMs: null },
  ];
  expect(new Set(variants.map(commandChecksum)).size).toBe(variants.length);
});
