// Verification of an update as root trusts the release key, and nothing that the member wrote.

import {
  copyFileSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { BoardInstallation, readResult } from '../../../firmware/update/installation.ts';
import type { BoardFacts } from '../../../firmware/update/order-policy.ts';
import { archOf } from '../../../firmware/update/release.ts';
import { publicKeyOf } from '../../../firmware/update/signature.ts';
import { takeUpdate } from '../../../firmware/update/take.ts';
import type { ReleaseTree } from '../../../tools/release/tree.ts';
import { normalize, rejectionOf } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { makeOrder, type OrderWish, PUBLIC_KEY, sha256, writeRelease } from './stage.ts';

const scratch = scratchFolder();
const key = publicKeyOf(PUBLIC_KEY);
const FILES = { 'lib/a.js': 'a', 'lib/b.js': 'b', 'share/a.js': 'a' };
let count = 0;
let folder = '';
let release: ReleaseTree;

beforeEach(() => {
  folder = join(scratch, `${count++}`, 'taken');
  release = writeRelease(join(folder, '../laptop'), FILES);
});

/** An update folder as the member leaves it. The `lacking` files are already on the board. */
async function handedOver(wish: OrderWish = {}, lacking: readonly string[] = []) {
  const order = await makeOrder(release, wish);
  mkdirSync(join(folder, 'files'), { recursive: true });
  writeFileSync(join(folder, 'order'), order.text);
  copyFileSync(join(release.folder, 'SHA256SUMS'), join(folder, 'files', order.value.sums));
  for (const file of release.files) {
    if (!lacking.includes(file.path))
      copyFileSync(join(release.folder, file.path), join(folder, 'files', file.sha256));
  }
  return order;
}

const facts = (): BoardFacts => ({
  ...{ swarm: 'orchard', member: 'r1', version: '0.1.0', arch: archOf() },
  ...{ lastSerial: 0, nowMs: Date.now(), isClockSet: false },
});
const take = (more: Partial<BoardFacts> = {}) => takeUpdate(folder, key, { ...facts(), ...more });

test('downloaded files are put in place, and files that the board has are skipped', async () => {
  const order = await handedOver({}, ['lib/b.js']);
  expect(await take()).toMatchObject({ order: { id: order.id }, files: 2 });
  const there = (path: string) => readFileSync(join(folder, 'release', path), 'utf8');
  expect(there('lib/a.js')).toBe('a');
  expect(there('share/a.js')).toBe('a');
  expect(sha256(there('SHA256SUMS'))).toBe(order.value.sums);
  expect(() => statSync(join(folder, 'release/lib/b.js'))).toThrow(/ENOENT/);
});

describe('refused is', () => {
  test.each<[what: string, harm: () => void]>([
    ['a file that was changed', () => writeFileSync(fileOf('b'), 'c')],
    ['a file that is longer', () => writeFileSync(fileOf('b'), 'bb')],
    [
      'a link',
      () => {
        rmSync(fileOf('b'));
        symlinkSync('/etc/hostname', fileOf('b'));
      },
    ],
    ['another list', () => writeFileSync(fileOf(null), 'x')],
    ['no list', () => rmSync(fileOf(null))],
    ['no order', () => rmSync(join(folder, 'order'))],
    [
      'an order that was changed',
      () => {
        const path = join(folder, 'order');
        writeFileSync(
          path,
          readFileSync(path, 'utf8').replace('"downgrade":false', '"downgrade":true'),
        );
      },
    ],
  ])('%s', async (_what, harm) => {
    await handedOver();
    harm();
    expect(normalize(await rejectionOf(take()))).toMatchSnapshot();
  });

  test('an update request that was already accepted', async () => {
    const order = await handedOver();
    await expect(
      take({ lastSerial: order.value.serial }),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UpdateRefused: verification failed: the update request is not newer than the last one that this board accepted; send the update again]`,
    );
  });

  test('an older version, however it was delivered', async () => {
    await handedOver();
    await expect(take({ version: '1.0.0' })).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UpdateRefused: verification failed: version 0.2.0 is older than the running version 1.0.0; use --downgrade to install it anyway]`,
    );
  });

  test('an update request dated next year, once the board’s clock is synchronized', async () => {
    const order = await handedOver({ nowMs: Date.now() + 365 * 86_400_000 });
    expect(
      normalize(await rejectionOf(take({ isClockSet: true })), {
        time: /\d{4}-\d\d-\d\d[T ][\d:.]+Z?/g,
      }),
    ).toMatchInlineSnapshot(
      `"UpdateRefused: verification failed: the update request is dated <time>, but the board's time is <time>; correct the clock of the computer that sent it"`,
    );
    // A board without an RTC boots in the past, and must still accept the order.
    expect(await take({ isClockSet: false })).toMatchObject({ order: { id: order.id } });
  });

  test('an update request for another member', async () => {
    await handedOver({ member: 'r2' });
    await expect(take()).rejects.toThrowErrorMatchingInlineSnapshot(
      `[UpdateRefused: verification failed: the update is for r2 in swarm orchard, but this is r1 in swarm orchard]`,
    );
  });
});

function fileOf(content: string | null): string {
  const list = readFileSync(join(release.folder, 'SHA256SUMS'));
  return join(folder, 'files', sha256(content ?? list));
}

test('a board detects whether its clock has been synchronized since boot', () => {
  const board = new BoardInstallation({ ROOST_ROOT: folder });
  expect(board.isClockSet).toBe(false);
  mkdirSync(join(folder, 'run/systemd/timesync'), { recursive: true });
  writeFileSync(join(folder, 'run/systemd/timesync/synchronized'), '');
  expect(board.isClockSet).toBe(true);
});

test('a trial verdict applies only to the update with the same deployment number', () => {
  const trial = 'order=ab\nphase=trial\ndeployment=7\nreason=\n';
  expect(readResult(trial, '')).toEqual({ order: 'ab', phase: 'trial', reason: null });
  expect(readResult(trial, 'good 6\n')).toMatchObject({ phase: 'trial' });
  expect(readResult(trial, 'good 7\n')).toMatchObject({ phase: 'good' });
  expect(readResult(trial, 'rolled-back 7 it ends\n')).toEqual({
    ...{ order: 'ab', phase: 'rolled-back', reason: 'it ends' },
  });
  expect(readResult('order=ab\nphase=refused\nreason=a=b\n', 'good 7')).toMatchObject({
    reason: 'a=b',
  });
  expect(readResult('', 'good 7')).toBeNull();
});
