// The messages with which a member refuses an update. Transfers are integration tests.

import { createPrivateKey } from 'node:crypto';
import { chownSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { signOrder } from '../../../firmware/update/order.ts';
import { newReleaseKeyText } from '../../../firmware/update/signature.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import {
  KEY,
  makeMember,
  makeOrder,
  makeSender,
  type OrderWish,
  sha256,
  type TestMember,
  writeBoard,
  writeGuardResult,
  writeRelease,
} from './stage.ts';

const scratch = scratchFolder();
/** What differs between runs and machines in a refusal. */
const VARYING = {
  time: /\d{4}-\d\d-\d\d[T ][\d:.]+Z?/g,
  hash: /\b[0-9a-f]{12,}\b/g,
  arch: /a(md|rm)64/g,
};
const SHARED = { 'bin/node': 'node' };
const CHANGED = { 'lib/member.js': Buffer.alloc(400_000, 'member') };
let count = 0;
let root = '';
let release: ReturnType<typeof writeRelease>;

beforeEach(() => {
  root = join(scratch, `${count++}`);
  writeBoard(root, SHARED);
  release = writeRelease(join(root, 'laptop'), { ...SHARED, ...CHANGED });
});

const updateFolder = () => join(root, 'var/lib/roost/update');
const filesThere = () => readdirSync(join(updateFolder(), 'files')).sort();
const isReady = () => existsSync(join(updateFolder(), 'ready'));
const messageOf = (member: TestMember) => normalize(member.last()!.message, { root, ...VARYING });
const phaseOf = (member: TestMember) => member.last()?.phase;

async function start(
  options: Omit<Parameters<typeof makeMember>[0], 'root'> = {},
): Promise<TestMember> {
  const member = makeMember({ root, ...options });
  await member.updates.start();
  return member;
}

async function ordered(member: TestMember, wish: OrderWish = {}) {
  const order = await makeOrder(release, wish);
  member.updates.onMessage('order', Buffer.from(order.text));
  return order;
}

async function refusal(member: TestMember, wish: OrderWish = {}) {
  await ordered(member, wish);
  await until('it answers', () => member.told.length > 0);
  expect(phaseOf(member)).toBe('refused');
  expect(member.retained).toEqual([]);
  expect(existsSync(join(updateFolder(), 'order'))).toBe(false);
  return messageOf(member);
}

describe('an update request is refused', () => {
  test('if another key signed it', async () => {
    const key = createPrivateKey(newReleaseKeyText());
    expect(await refusal(await start(), { key })).toMatchInlineSnapshot(
      `"the request is not signed with the release key that this member trusts"`,
    );
  });

  test('if it is for another member', async () => {
    expect(await refusal(await start(), { member: 'r2' })).toMatchInlineSnapshot(
      `"the update is for r2 in swarm orchard, but this is r1 in swarm orchard"`,
    );
  });

  test('if it has expired', async () => {
    const nowMs = () => Date.now() + 25 * 3600_000;
    expect(await refusal(await start({ nowMs }))).toMatchInlineSnapshot(
      `"the update request expired at <time>, and the board's time is <time>; send the update again, or correct the board's clock"`,
    );
  });

  test('if it is a downgrade without --downgrade', async () => {
    const member = await start({ version: '0.2.1' });
    expect(await refusal(member)).toMatchInlineSnapshot(
      `"version 0.2.0 is older than the running version 0.2.1; use --downgrade to install it anyway"`,
    );
    await ordered(member, { downgrade: true });
    await until('it is taken', () => phaseOf(member) === 'receiving');
  });

  test('if it is for another architecture', async () => {
    const arch = release.manifest.arch === 'amd64' ? 'arm64' : 'amd64';
    release = writeRelease(join(root, 'other'), CHANGED, { arch });
    expect(await refusal(await start())).toMatchInlineSnapshot(
      `"the release is built for <arch>, but this board is <arch>; build it for <arch>"`,
    );
  });

  test('if it is dated a year ahead of a synchronized clock', async () => {
    const signed = { nowMs: Date.now() + 365 * 86_400_000 };
    mkdirSync(join(root, 'run/systemd/timesync'), { recursive: true });
    writeFileSync(join(root, 'run/systemd/timesync/synchronized'), '');
    expect(await refusal(await start(), signed)).toMatchInlineSnapshot(
      `"the update request is dated <time>, but the board's time is <time>; correct the clock of the computer that sent it"`,
    );
    expect(existsSync(join(updateFolder(), 'serial'))).toBe(false);
  });

  test('if the member could have changed the release key', async () => {
    const etc = join(root, 'opt/roost/current/etc');
    mkdirSync(etc);
    writeFileSync(join(etc, 'swarm.yaml'), '');
    const user = process.getuid!() || 1234;
    if (process.getuid!() === 0) chownSync(join(etc, 'swarm.yaml'), user, user);
    expect(await refusal(await start({ user }))).toMatchInlineSnapshot(
      `"the swarm file on the board is owned by the service user, so its release key cannot be trusted; flash the board over SSH once"`,
    );
  });

  test('if the member was not installed by flash', async () => {
    root = join(root, 'a-laptop');
    mkdirSync(root);
    expect(await refusal(await start())).toMatchInlineSnapshot(
      `"this member was not installed with roost flash; flash it over SSH first"`,
    );
  });

  test('if it is replayed, even after a restart', async () => {
    const first = await start();
    const order = await ordered(first);
    makeSender(release, order, first);
    await until('it is there', isReady);
    writeGuardResult(root, order.id, 'good');
    await until('it ends', () => phaseOf(first) === 'good');
    await until('it is cleared', () => readdirSync(updateFolder()).length === 2);
    await first.updates.close();
    const second = await start();
    second.updates.onMessage('order', Buffer.from(order.text));
    await until('it answers', () => second.told.length > 0);
    expect(second.last()).toMatchObject({ phase: 'refused' });
    expect(messageOf(second)).toMatchInlineSnapshot(
      `"the update request is not newer than the last one that this board accepted; send the update again"`,
    );
  });

  test('while another update is being installed', async () => {
    const member = await start();
    makeSender(release, await ordered(member), member);
    await until('it is told', () => phaseOf(member) === 'checking');
    await ordered(member);
    await until('it is refused', () => phaseOf(member) === 'refused');
    expect(messageOf(member)).toMatchInlineSnapshot(
      `"the board is still installing 0.2.0-<hash>; try again later"`,
    );
    expect(isReady()).toBe(true);
  });
});

test('an update is refused without disk space, and leaves no files', async () => {
  const member = await start({ freeBytes: 1_000_000 });
  makeSender(release, await ordered(member), member);
  await until('it is refused', () => phaseOf(member) === 'refused');
  expect(messageOf(member)).toMatchInlineSnapshot(
    `"not enough disk space: 18.0 MB required, 1.0 MB free"`,
  );
  await until('it is cleared', () => filesThere().length === 0);
});

test('an update is refused if its sizes do not match its checksum list', async () => {
  const member = await start();
  const order = await makeOrder(release);
  const short = signOrder({ ...order.value, sizes: order.value.sizes.slice(1) }, KEY);
  member.updates.onMessage('order', Buffer.from(short.text));
  makeSender(release, short, member);
  await until('it is refused', () => phaseOf(member) === 'refused');
  expect(messageOf(member)).toMatchInlineSnapshot(
    `"the file sizes in the update request do not match the checksum list of the release"`,
  );
});

test('a file that was corrupted on disk is downloaded again, with a warning', async () => {
  const first = await start();
  const order = await ordered(first);
  await until('the download has begun', () => phaseOf(first) === 'receiving');
  await first.updates.close();
  writeFileSync(join(updateFolder(), 'files', `${sha256(CHANGED['lib/member.js'])}.part`), 'x');
  const second = makeMember({ root });
  makeSender(release, order, second);
  await second.updates.start();
  await until('the download is complete', isReady);
  expect(second.warnings).toMatchInlineSnapshot(`
    [
      "update: a downloaded file is corrupted on disk; downloading it again",
    ]
  `);
});
