// An update reaches a member over any faulty link, and no forged content is accepted.

import { createPrivateKey } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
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
import { newReleaseKeyText } from '../../../../firmware/update/signature.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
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
import { scratchFolder } from '../../../support/scratch.ts';
import { SEED } from '../../../support/seed.ts';
import { until } from '../../../support/until.ts';

const scratch = scratchFolder();
const random = new RandomStream(SEED, 'update');
const seededBytes = (length: number): Buffer =>
  Buffer.from(Uint8Array.from({ length }, () => random.below(256)));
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

describe('an update', () => {
  test('transfers only the files that the board lacks', async () => {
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

  test("reports the guard's result, and then keeps only the serial", async () => {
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

  test('completes over a link that loses, duplicates, delays, corrupts and invents chunks', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    const link = new RandomStream(SEED, 'link');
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
  });
});

test('files that are listed on the board but missing or damaged are sent', async () => {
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

describe('an interrupted download', () => {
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

  test('resumes at the same offset after the member restarts', async () => {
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

  test('resumes when a new request has the same files', async () => {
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

  test('fetches a file again that was corrupted on disk', async () => {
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
    expect(second.warnings).toHaveLength(1);
    expect(filesThere()).toContain(part.replace('.part', ''));
  });

  test('fetches a file once if its partial copy is too long', async () => {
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

  test('is handed to the guard again if the member stopped during the check', async () => {
    const first = await start(makeMember({ root }));
    const order = await ordered(first);
    makeSender(release, order, first);
    await until('it is there', isReady);
    await first.updates.close();
    writeGuardResult(root, order.id, 'checking');
    rmSync(join(updateFolder(), 'ready'));
    const second = makeMember({ root });
    await second.updates.start();
    await until('it is asked', isReady);
  });

  test('is deleted when a request for another release arrives', async () => {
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

describe('an abort', () => {
  const abortOf = (id: string, key = KEY, member = 'r1') =>
    Buffer.from(signAbort({ schemaVersion: 1, swarm: 'orchard', member, abort: id }, key).text);

  test('removes the update only if it is signed and addressed correctly', async () => {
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

  test('is ignored once the download is complete', async () => {
    const member = await start(makeMember({ root }));
    const order = await ordered(member);
    makeSender(release, order, member);
    await until('it is there', isReady);
    member.updates.onMessage('abort', abortOf(order.id));
    await until('it is told', () => phaseOf(member) === 'checking');
    expect(isReady()).toBe(true);
  });
});

test('malformed messages are not stored, and do not block a valid update', async () => {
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
