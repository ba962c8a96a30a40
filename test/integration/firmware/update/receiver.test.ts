// An update reaches a member over any faulty link, and no forged content is accepted.

import {
  appendFileSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { signAbort } from '../../../../firmware/update/order.ts';
import { Chance } from '../../../../sim/world/chance.ts';
import {
  KEY,
  makeMember,
  makeOrder,
  makeProgram,
  makeSender,
  type OrderWish,
  sha256,
  type TestMember,
  writeBoard,
  writeGuardResult,
  writeProgram,
  writeRelease,
} from '../../../firmware/update/stage.ts';
import { normalize } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { SEED } from '../../../support/seed.ts';
import { until } from '../../../support/until.ts';

const scratch = scratchFolder();
const random = new Chance(SEED, 'update');
const seededBytes = (length: number): Buffer =>
  Buffer.from(Uint8Array.from({ length }, () => random.below(256)));
/** What differs between runs and machines in a refusal. */
const VARYING = {
  time: /\d{4}-\d\d-\d\d[T ][\d:.]+Z?/g,
  hash: /\b[0-9a-f]{12,}\b/g,
  arch: /a(md|rm)64/g,
};
const SHARED = { 'bin/node': seededBytes(300_000) };
const CHANGED = {
  'lib/member.js': seededBytes(400_000),
  'lib/small.js': 'small',
  'lib/empty.js': '',
  'share/same.txt': 'small',
};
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
const phaseOf = (member: TestMember) => member.last()?.phase;

async function start(member: TestMember): Promise<TestMember> {
  await member.updates.start();
  return member;
}

async function ordered(member: TestMember, wish: OrderWish = {}) {
  const order = await makeOrder(release, wish);
  member.updates.onMessage('order', Buffer.from(order.text));
  return order;
}

async function refusal(member: TestMember, wish: OrderWish = {}): Promise<string | null> {
  await ordered(member, wish);
  await until('it answers', () => member.told.length > 0);
  expect(phaseOf(member)).toBe('refused');
  expect(member.retained).toEqual([]);
  expect(existsSync(join(updateFolder(), 'order'))).toBe(false);
  return member.last()!.message;
}

describe('an update', () => {
  test('brings what the board lacks, and nothing else', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    makeSender(release, order, member);
    await until('it is there', isReady);
    const sums = sha256(readFileSync(join(release.folder, 'SHA256SUMS')));
    const manifest = sha256(readFileSync(join(release.folder, 'manifest.json')));
    const wanted = [...new Set(Object.values(CHANGED).map((content) => sha256(content)))];
    expect(filesThere()).toEqual([...wanted, sums, manifest].sort());
    for (const name of filesThere()) {
      expect(sha256(readFileSync(join(updateFolder(), 'files', name)))).toBe(name);
    }
    await until('it is told', () => phaseOf(member) === 'checking');
    const { bytes, totalBytes } = member.last()!;
    expect(bytes).toBe(totalBytes);
    expect(totalBytes).toBeLessThan(420_000);
  });

  test('tells what became of it, and leaves nothing but the serial', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    makeSender(release, order, member);
    await until('it is there', isReady);
    writeGuardResult(root, order.id, 'trial', 'deployment=7\n');
    await until('the trial is told', () => phaseOf(member) === 'trial');
    writeFileSync(join(root, 'opt/roost/result'), 'rolled-back 7 it ended with exit code 1\n');
    await until('the end is told', () => phaseOf(member) === 'rolled-back');
    expect(member.last()!.message).toBe('it ended with exit code 1');
    expect(member.retained.at(-1)!.phase).toBe('rolled-back');
    await until('it is cleared', () => readdirSync(updateFolder()).length === 2);
    expect(readdirSync(updateFolder()).sort()).toEqual(['files', 'serial']);
    expect(filesThere()).toEqual([]);
  });

  test('arrives over a link that loses, doubles, delays, changes and invents chunks', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    const link = new Chance(SEED, 'link');
    let late: Uint8Array[] = [];
    makeSender(release, order, member, (chunk) => {
      const dice = link.between(0, 1);
      if (dice < 0.1) return [];
      if (dice < 0.2) return [chunk, chunk];
      if (dice < 0.3) {
        late = [chunk];
        return [];
      }
      const changed = Buffer.from(chunk);
      changed[link.below(changed.length)]! ^= 1 << link.below(8);
      if (dice < 0.5) return [changed, chunk, ...late];
      if (dice < 0.6) return [seededBytes(link.below(40_000)), chunk];
      return [chunk];
    });
    await until('it is there', isReady, 60_000);
    // Tampered chunks never reached the disk.
    expect(member.warnings).toEqual([]);
    for (const name of filesThere()) {
      expect(sha256(readFileSync(join(updateFolder(), 'files', name)))).toBe(name);
    }
  }, 90_000);
});

test('files that a board only has on a list are sent, and damaged ones too', async () => {
  const releases = join(root, 'opt/roost/releases');
  writeRelease(join(releases, '.partial'), CHANGED);
  for (const path of Object.keys(CHANGED)) rmSync(join(releases, '.partial', path));
  writeFileSync(join(releases, 'new/bin/node'), 'damaged');
  const member = await start(makeMember({ root }));
  makeSender(release, await ordered(member), member);
  await until('all is there', isReady);
  const contents = [...Object.values(SHARED), ...Object.values(CHANGED)];
  expect(filesThere()).toEqual(expect.arrayContaining(contents.map(sha256)));
});

test('a change to the program alone transfers its list and the changed files', async () => {
  const { id } = release;
  writeRelease(join(root, 'opt/roost/releases', id), { ...SHARED, ...CHANGED });
  const before = {
    'drive.py': 'one',
    'model.bin': seededBytes(200_000),
    'maps/a': 'damaged later',
  };
  const etc = join(root, 'opt/roost/current/etc');
  writeProgram(etc, before);
  writeFileSync(join(etc, 'maps/a'), 'damaged');
  const program = makeProgram({ ...before, 'drive.py': 'two', '__init__.py': '' });
  const member = await start(makeMember({ root }));
  const sent: string[] = [];
  const record = (chunk: Buffer): Buffer[] => {
    sent.push(chunk.toString('hex', 8, 40));
    return [chunk];
  };
  makeSender(release, await ordered(member, { program }), member, record, program);
  await until('it is there', isReady);
  const changed = [program.ordered.sums, sha256('two'), sha256('damaged later')];
  expect(sent.sort()).toEqual(changed.sort());
  const sums = sha256(readFileSync(join(release.folder, 'SHA256SUMS')));
  expect(filesThere()).toEqual([...changed, sums, sha256('')].sort());
});

describe('after a break', () => {
  /** Stops in the middle of the large file. */
  async function half(member: TestMember) {
    const order = await ordered(member);
    let chunks = 0;
    makeSender(release, order, member, (chunk) => (chunks++ < 6 ? [chunk] : []));
    await until('some is there', () => {
      const large = join(updateFolder(), 'files', `${sha256(CHANGED['lib/member.js'])}.part`);
      return existsSync(large) && statSync(large).size === 5 * 32_768;
    });
    return { order, part: `${sha256(CHANGED['lib/member.js'])}.part` };
  }

  test('of the member it goes on where it was', async () => {
    const first = await start(makeMember({ root }));
    const { order, part } = await half(first);
    await first.updates.close();
    const size = statSync(join(updateFolder(), 'files', part)).size;
    const second = makeMember({ root });
    const offsets: number[] = [];
    const large = sha256(CHANGED['lib/member.js']);
    makeSender(release, order, second, (chunk) => {
      if (chunk.toString('hex', 8, 40) === large) offsets.push(chunk.readUInt32BE(40));
      return [chunk];
    });
    await second.updates.start();
    await until('it is there', isReady);
    expect(Math.min(...offsets)).toBe(size);
  });

  test('of the sender, whose new order brings the same files', async () => {
    const member = await start(makeMember({ root }));
    const { part } = await half(member);
    const size = statSync(join(updateFolder(), 'files', part)).size;
    const again = await ordered(member);
    const offsets: number[] = [];
    makeSender(release, again, member, (chunk) => {
      offsets.push(chunk.readUInt32BE(40));
      return [chunk];
    });
    await until('it is there', isReady);
    expect(offsets).toContain(size);
    expect(offsets.filter((at) => at > 0 && at < size)).toEqual([]);
  });

  test('with a file that the disk did not keep as it was', async () => {
    const first = await start(makeMember({ root }));
    const { order, part } = await half(first);
    await first.updates.close();
    const path = join(updateFolder(), 'files', part);
    const { size } = statSync(path);
    // As after a power cut: the length is right, the end is not.
    truncateSync(path, size - 5000);
    truncateSync(path, size);
    const second = makeMember({ root });
    makeSender(release, order, second);
    await second.updates.start();
    await until('it is there', isReady);
    expect(second.warnings).toMatchInlineSnapshot(`
      [
        "update: a downloaded file is corrupted on disk; downloading it again",
      ]
    `);
    expect(filesThere()).toContain(part.replace('.part', ''));
  });

  test('with a partial file that is longer than the file, which is then fetched once', async () => {
    const first = await start(makeMember({ root }));
    const { order, part } = await half(first);
    await first.updates.close();
    appendFileSync(join(updateFolder(), 'files', part), CHANGED['lib/member.js']);
    const second = makeMember({ root });
    makeSender(release, order, second);
    await second.updates.start();
    await until('it is there', isReady);
    // A download that fails its hash and restarts would log a warning.
    expect(second.warnings).toEqual([]);
    const whole = join(updateFolder(), 'files', part.replace('.part', ''));
    expect(readFileSync(whole).equals(CHANGED['lib/member.js'])).toBe(true);
  });

  test('while the guard looked at it, the guard is asked once more', async () => {
    const first = await start(makeMember({ root }));
    const order = await ordered(first);
    makeSender(release, order, first);
    await until('it is there', isReady);
    await first.updates.close();
    writeGuardResult(root, order.id, 'checking');
    const { rmSync } = await import('node:fs');
    rmSync(join(updateFolder(), 'ready'));
    const second = makeMember({ root });
    await second.updates.start();
    await until('it is asked', isReady);
  });

  test('with a newer order for another release, the files of the older one go', async () => {
    const member = await start(makeMember({ root }));
    const { part } = await half(member);
    release = writeRelease(join(root, 'other'), { ...SHARED, 'lib/x.js': 'x' });
    const order = await ordered(member);
    makeSender(release, order, member);
    await until('it is there', isReady);
    expect(filesThere()).not.toContain(part);
    expect(filesThere()).toHaveLength(3);
  });
});

describe('an order is refused', () => {
  test('by another key', async () => {
    const { createPrivateKey } = await import('node:crypto');
    const { newReleaseKeyText } = await import('../../../../firmware/update/signature.ts');
    const member = await start(makeMember({ root }));
    const key = createPrivateKey(newReleaseKeyText());
    expect(normalize(await refusal(member, { key }), VARYING)).toMatchInlineSnapshot(
      `"the request is not signed with the release key that this member trusts"`,
    );
  });

  test('for somebody else', async () => {
    const member = await start(makeMember({ root }));
    expect(normalize(await refusal(member, { member: 'r2' }), VARYING)).toMatchInlineSnapshot(
      `"the update is for r2 in swarm orchard, but this is r1 in swarm orchard"`,
    );
  });

  test('after its time', async () => {
    const nowMs = () => Date.now() + 25 * 3600_000;
    const member = await start(makeMember({ root, nowMs }));
    expect(normalize(await refusal(member), VARYING)).toMatchInlineSnapshot(
      `"the update request expired at <time>, and the board's time is <time>; send the update again, or correct the board's clock"`,
    );
  });

  test('of an older version, unless that is meant', async () => {
    const member = await start(makeMember({ root, version: '0.2.1' }));
    expect(normalize(await refusal(member), VARYING)).toMatchInlineSnapshot(
      `"version 0.2.0 is older than the running version 0.2.1; use --downgrade to install it anyway"`,
    );
    await ordered(member, { downgrade: true });
    await until('it is taken', () => phaseOf(member) === 'receiving');
  });

  test('of another arch', async () => {
    const arch = release.manifest.arch === 'amd64' ? 'arm64' : 'amd64';
    release = writeRelease(join(root, 'other'), CHANGED, { arch });
    const member = await start(makeMember({ root }));
    expect(normalize(await refusal(member), VARYING)).toMatchInlineSnapshot(
      `"the release is built for <arch>, but this board is <arch>; build it for <arch>"`,
    );
  });

  test('that was signed a year ahead, where the clock is known to be right', async () => {
    const signed = { nowMs: Date.now() + 365 * 86_400_000 };
    mkdirSync(join(root, 'run/systemd/timesync'), { recursive: true });
    writeFileSync(join(root, 'run/systemd/timesync/synchronized'), '');
    const member = await start(makeMember({ root }));
    expect(normalize(await refusal(member, signed), VARYING)).toMatchInlineSnapshot(
      `"the update request is dated <time>, but the board's time is <time>; correct the clock of the computer that sent it"`,
    );
    expect(existsSync(join(updateFolder(), 'serial'))).toBe(false);
  });

  test('where the member could have changed the release key', async () => {
    const etc = join(root, 'opt/roost/current/etc');
    mkdirSync(etc);
    writeFileSync(join(etc, 'swarm.yaml'), '');
    const user = process.getuid!() || 1234;
    if (process.getuid!() === 0) chownSync(join(etc, 'swarm.yaml'), user, user);
    const member = await start(makeMember({ root, user }));
    expect(normalize(await refusal(member), { root })).toMatchInlineSnapshot(
      `"the swarm file on the board is owned by the service user, so its release key cannot be trusted; flash the board over SSH once"`,
    );
  });

  test('where no release runs', async () => {
    root = join(root, 'a-laptop');
    mkdirSync(root);
    const member = await start(makeMember({ root }));
    expect(normalize(await refusal(member), VARYING)).toMatchInlineSnapshot(
      `"this member was not installed with roost flash; install it with roost flash --ssh first"`,
    );
  });

  test('a second time, after a restart too', async () => {
    const first = await start(makeMember({ root }));
    const order = await ordered(first);
    makeSender(release, order, first);
    await until('it is there', isReady);
    writeGuardResult(root, order.id, 'good');
    await until('it ends', () => phaseOf(first) === 'good');
    await until('it is cleared', () => readdirSync(updateFolder()).length === 2);
    await first.updates.close();
    const second = await start(makeMember({ root }));
    second.updates.onMessage('order', Buffer.from(order.text));
    await until('it answers', () => second.told.length > 0);
    expect(second.last()).toMatchObject({ phase: 'refused' });
    expect(normalize(second.last()!.message, VARYING)).toMatchInlineSnapshot(
      `"the update request is not newer than the last one that this board accepted; send the update again"`,
    );
  });

  test('while another one is tried', async () => {
    const member = await start(makeMember({ root }));
    makeSender(release, await ordered(member), member);
    await until('it is told', () => phaseOf(member) === 'checking');
    await ordered(member);
    await until('it is refused', () => phaseOf(member) === 'refused');
    expect(normalize(member.last()!.message, VARYING)).toMatchInlineSnapshot(
      `"the board is still installing 0.2.0-<hash>; try again later"`,
    );
    expect(isReady()).toBe(true);
  });
});

test('without room it ends, and nothing is left', async () => {
  const member = await start(makeMember({ root, freeBytes: 1_000_000 }));
  makeSender(release, await ordered(member), member);
  await until('it is refused', () => phaseOf(member) === 'refused');
  expect(normalize(member.last()!.message, VARYING)).toMatchInlineSnapshot(
    `"not enough disk space: 18.0 MB required, 1.0 MB free"`,
  );
  await until('it is cleared', () => filesThere().length === 0);
});

test('a list whose files are larger than the order says is refused before they come', async () => {
  const member = await start(makeMember({ root }));
  const order = await makeOrder(release);
  const { signOrder } = await import('../../../../firmware/update/order.ts');
  const short = signOrder({ ...order.value, sizes: order.value.sizes.slice(1) }, KEY);
  member.updates.onMessage('order', Buffer.from(short.text));
  makeSender(release, short, member);
  await until('it is refused', () => phaseOf(member) === 'refused');
  expect(normalize(member.last()!.message, VARYING)).toMatchInlineSnapshot(
    `"the file sizes in the update request do not match the checksum list of the release"`,
  );
});

describe('an update that is given up', () => {
  const abortOf = (id: string, key = KEY, member = 'r1') =>
    Buffer.from(signAbort({ schemaVersion: 1, swarm: 'orchard', member, abort: id }, key).text);

  test('leaves nothing, and not at the word of a stranger', async () => {
    const { createPrivateKey } = await import('node:crypto');
    const { newReleaseKeyText } = await import('../../../../firmware/update/signature.ts');
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    await until('it begins', () => phaseOf(member) === 'receiving');
    member.updates.onMessage('abort', abortOf(order.id, createPrivateKey(newReleaseKeyText())));
    member.updates.onMessage('abort', abortOf('0'.repeat(16)));
    member.updates.onMessage('abort', abortOf(order.id, KEY, 'r2'));
    await until('a warning is logged', () => member.warnings.length > 0);
    expect(phaseOf(member)).toBe('receiving');
    member.updates.onMessage('abort', abortOf(order.id));
    await until('it ends', () => phaseOf(member) === 'aborted');
    await until('it is cleared', () => !existsSync(join(updateFolder(), 'order')));
  });

  test('goes on when all is there already', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    makeSender(release, order, member);
    await until('it is there', isReady);
    member.updates.onMessage('abort', abortOf(order.id));
    await until('it is told', () => phaseOf(member) === 'checking');
    expect(isReady()).toBe(true);
  });
});

test('whatever strangers send, it goes on and keeps nothing of it', async () => {
  const member = await start(makeMember({ root }));
  const { text } = await makeOrder(release);
  const flood = [
    '',
    '\n\n',
    '{}',
    'null\nAAAA\n',
    text.replace('r1', 'r2'),
    text.slice(0, -3),
    `${text}more`,
    `x${text}`,
    '['.repeat(60_000),
  ];
  for (let round = 0; round < 200; round += 1) {
    const payload = round % 2 ? seededBytes(round * 50) : Buffer.from(flood[round % flood.length]!);
    for (const topic of ['order', 'chunk', 'abort']) member.updates.onMessage(topic, payload);
  }
  await until('they are answered', () => member.told.length > 0);
  expect(existsSync(join(updateFolder(), 'order'))).toBe(false);
  const order = await ordered(member);
  makeSender(release, order, member);
  await until('it is there', isReady);
});
