import {
  closeSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { newKeyText, writeNewSecret } from '../../../firmware/settings/key.ts';
import { formatKeyFile, type KeyFile, parseKeyFile } from '../../../firmware/settings/key-text.ts';
import { type FileLayer, systemFiles } from '../../../firmware/store/disk.ts';
import { newestKey, switchedTo } from '../../../src/wire/keyring.ts';
import {
  type Administrator,
  memberFile,
  openAdministrator,
  stillRevoked,
  withNextKey,
  withReadmitted,
} from '../../../tools/keys/administrator.ts';
import { newMasterText } from '../../../tools/keys/master.ts';
import { type RotationEnd, type RotationOptions, rotate } from '../../../tools/keys/rotation.ts';
import { normalize, rejectionOf } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { Air, Station, zoneIn } from './stage.ts';

const root = scratchFolder();
const EVERYBODY = [0, 1, 2, 3];
const OVERLAP_MS = 1000;
let count = 0;
let folder: string;
let air: Air;
let stations: Station[];

/** The administrator as it starts anew, from its files. */
const administrator = (): Administrator => openAdministrator(zoneIn(folder), null, {});

function provision(member: number, from = administrator()): void {
  const file = memberFile(from, member);
  writeFileSync(join(folder, `${file.member}.key`), `${formatKeyFile(file)}\n`, { mode: 0o600 });
}

/** Saves within one turn of the event loop, so a slow disk cannot make a member answer too late. */
const instantFiles: FileLayer = {
  async open(path, flags, mode) {
    const descriptor = openSync(path, flags, mode);
    return {
      writeFile: async (bytes) => writeFileSync(descriptor, bytes),
      sync: async () => {},
      close: async () => closeSync(descriptor),
    };
  },
  rename: async (from, to) => renameSync(from, to),
};

function start(...members: readonly number[]): void {
  for (const member of members)
    stations[member] = new Station(air, folder, member, 1, instantFiles);
}

async function plan(revoked: readonly number[] = []): Promise<Administrator> {
  const opened = administrator();
  const all = [...stillRevoked(opened.file, opened.roster), ...revoked].sort((a, b) => a - b);
  await opened.save(withNextKey(opened.file, all, OVERLAP_MS));
  return opened;
}

const progress: string[] = [];

function change(from: Administrator, options: Partial<RotationOptions> = {}): Promise<RotationEnd> {
  return rotate({
    administrator: from,
    swarm: 'test',
    zone: 'hall',
    openRadio: (listener) => air.open(listener),
    stepMs: 2,
    linkTimeoutMs: 1000,
    timeoutMs: 10_000,
    goOn: false,
    notAwaited: new Set(),
    onProgress: (text) => progress.push(text),
    ...options,
  });
}

function keysOf(member: number): [number, number[]] {
  const path = join(folder, 'state', `${stations[member]!.id}.keys`);
  const file = parseKeyFile(readFileSync(path, 'utf8')) as KeyFile;
  return [file.ring.sendingId, file.ring.keys.map(({ id }) => id)];
}

/** Who does not hear whom. */
function deafness(among: readonly number[]): string[] {
  return among.flatMap((from) => {
    const frame = stations[from]!.link.seal({ kind: 'claim', epoch: 1 })!;
    return among
      .filter((to) => stations[to]!.hears(frame) !== 'heard')
      .map((to) => `${to} does not hear ${from}: ${stations[to]!.hears(frame)}`);
  });
}

beforeEach(() => {
  count += 1;
  folder = join(root, `case${count}`);
  mkdirSync(folder);
  progress.length = 0;
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  writeNewSecret(join(folder, 'swarm.master'), newMasterText());
  air = new Air();
  stations = [];
  for (const member of EVERYBODY) provision(member);
});

afterEach(async () => {
  await Promise.all(stations.map((station) => station?.stop()));
});

describe('a key rotation', () => {
  test('is stored by all members and the administrator', async () => {
    start(...EVERYBODY);
    const end = await change(await plan());
    expect(end).toEqual({
      how: 'done',
      keyId: 2,
      switched: EVERYBODY,
      unconfirmed: [],
      missing: [],
    });
    for (const member of EVERYBODY) expect(keysOf(member)).toEqual([2, [1, 2]]);
    expect(administrator().file.ring.keys.map(({ id }) => id)).toEqual([2]);
    expect(deafness(EVERYBODY)).toEqual([]);
    expect(progress.at(-1)).toMatchInlineSnapshot(`"switched to the new key: r1, r2, r3, p1"`);
    for (const station of stations) station.wait(OVERLAP_MS);
    await until('the old key is gone from the disks', () =>
      EVERYBODY.every((member) => keysOf(member)[1].join() === '2'),
    );
    expect(statSync(join(folder, 'state', 'r1.keys')).mode & 0o777).toBe(0o600);
    expect(stations[0]!.log).toMatchInlineSnapshot(`
      [
        "info keys: received key 2; waiting until all members have it",
        "info keys: switched to key 2",
        "info keys: keys older than key 2 are no longer accepted",
      ]
    `);
  });

  test("never transmits the new key or a member's key in plain text", async () => {
    start(...EVERYBODY);
    const from = await plan();
    await change(from);
    const all = Buffer.concat(air.sent);
    const secrets = [
      newestKey(from.file.ring).key,
      ...EVERYBODY.map((member) => memberFile(from, member).kek!),
    ];
    for (const secret of secrets) expect(all.includes(Buffer.from(secret))).toBe(false);
  });

  test('survives restarts, although the key file is older than the stored key', async () => {
    start(...EVERYBODY);
    await change(await plan());
    await stations[1]!.stop();
    start(1);
    expect(stations[1]!.start).toMatchObject({ warning: null, ring: { sendingId: 2 } });
    expect(deafness(EVERYBODY)).toEqual([]);
    const again = await change(await plan());
    expect(again).toMatchObject({ how: 'done', keyId: 3, switched: EVERYBODY });
  });

  test('waits for a member that is late', async () => {
    start(0, 1, 2);
    const ended = change(await plan());
    await until('the others have it', () =>
      [0, 1, 2].every((member) => stations[member]!.log.length > 0),
    );
    expect(stations[0]!.codec.sendingId).toBe(1);
    start(3);
    expect(await ended).toMatchObject({ how: 'done', switched: EVERYBODY });
  });

  test('changes nothing unless all members reply, and can be resumed', async () => {
    start(0, 1, 2);
    expect(await change(await plan(), { timeoutMs: 200 })).toEqual({ how: 'silent', silent: [3] });
    expect(stations.map(({ codec }) => codec.sendingId)).toEqual([1, 1, 1]);
    expect(deafness([0, 1, 2])).toEqual([]);
    start(3);
    const again = await plan();
    expect(newestKey(again.file.ring).id).toBe(2);
    expect(await change(again)).toMatchObject({ how: 'done', keyId: 2, switched: EVERYBODY });
  });

  test('skips an offline member on request, and updates it later', async () => {
    start(0, 1, 2);
    const end = await change(await plan(), { timeoutMs: 200, goOn: true });
    expect(end).toMatchObject({ how: 'done', switched: [0, 1, 2], missing: [3] });
    for (const station of stations) station.wait(OVERLAP_MS);
    start(3);
    stations[0]!.speak();
    expect(stations[3]!.log.join()).toMatchInlineSnapshot(
      `"error keys: other members use key 2, which this member never received, so it cannot communicate with them; run roost rotate --again on the administrator's computer, or issue a new key file (see docs/run/keys.md). This is expected if this member was revoked"`,
    );
    expect(stations[0]!.hears(stations[3]!.speak())).toBe('unknown-key');
    expect(await change(administrator())).toMatchObject({ how: 'done', switched: EVERYBODY });
    expect(deafness(EVERYBODY)).toEqual([]);
  });

  test('gives no older key to a member that joins during the switch', async () => {
    start(0, 1, 2);
    const opened = await plan([1]);
    await opened.save({ ...opened.file, ring: switchedTo(opened.file.ring, 2) });
    const thief = stations[1]!;
    provision(3);
    start(3);
    expect(stations[3]!.codec.sendingId).toBe(2);
    const asAnother = thief.codec.seal(
      { source: 0, boot: 9, sequence: 9 },
      { kind: 'claim', epoch: 1 },
    )!;
    expect(stations[3]!.hears(asAnother)).toBe('unknown-key');
  });

  test('continues without optional members', async () => {
    start(0, 1, 2);
    const end = await change(await plan(), { notAwaited: new Set([3]) });
    expect(end).toMatchObject({ how: 'done', switched: [0, 1, 2], missing: [3] });
  });

  test('stops if too few robots remain to elect a leader', async () => {
    start(0, 3);
    const few = await change(await plan(), { timeoutMs: 200, goOn: true });
    expect(few).toEqual({ how: 'too-few', having: 1, silent: [1, 2] });
    await Promise.all(stations.map((station) => station?.stop()));
    const nobody = await change(administrator(), { timeoutMs: 50, goOn: true });
    expect(nobody).toEqual({ how: 'silent', silent: EVERYBODY });
    expect(administrator().file.ring.sendingId).toBe(1);
  });

  test('fails if the radio does not come up', async () => {
    air.isDown = true;
    const end = await change(await plan(), { linkTimeoutMs: 50 });
    expect(end).toEqual({ how: 'no-radio', reason: 'the air is down' });
  });

  test("from an old copy of the administrator's file changes nothing", async () => {
    start(...EVERYBODY);
    const old = readFileSync(join(folder, 'swarm.key'));
    await change(await plan());
    await change(await plan());
    writeFileSync(join(folder, 'swarm.key'), old, { mode: 0o600 });
    const end = await change(await plan());
    expect(end).toEqual({ how: 'refused', by: [0], newest: 3 });
    expect(deafness(EVERYBODY)).toEqual([]);
    expect(stations[0]!.log.at(-1)).toMatchInlineSnapshot(
      `"error keys: rejected key 2 from the administrator: this member has a different key with the same ID"`,
    );
  });

  test('resumes after the administrator crashes during the switch', async () => {
    start(...EVERYBODY);
    const from = await plan();
    const { file } = from;
    await from.save({ ...file, ring: switchedTo(file.ring, 2) });
    const end = await change(await plan());
    expect(end).toMatchObject({ how: 'done', keyId: 2, switched: EVERYBODY });
  });

  test("follows a symbolic link to the administrator's file", async () => {
    mkdirSync(join(folder, 'vault'));
    renameSync(join(folder, 'swarm.key'), join(folder, 'vault', 'swarm.key'));
    symlinkSync(join('vault', 'swarm.key'), join(folder, 'swarm.key'));
    await plan();
    expect(lstatSync(join(folder, 'swarm.key')).isSymbolicLink()).toBe(true);
    const kept = readFileSync(join(folder, 'vault', 'swarm.key'), 'utf8');
    expect(newestKey((parseKeyFile(kept) as KeyFile).ring).id).toBe(2);
  });

  test('never leaves an unreadable file', async () => {
    const opened = administrator();
    const before = readFileSync(join(folder, 'swarm.key'), 'utf8');
    const next = withNextKey(opened.file, [], 2 ** 32);
    expect(normalize(await rejectionOf(opened.save(next)), { folder })).toMatchInlineSnapshot(
      `"StoreError: <folder>/swarm.key was not changed, because the new contents would not be a valid key file"`,
    );
    expect(readFileSync(join(folder, 'swarm.key'), 'utf8')).toBe(before);
  });

  test('reaches a member with a full disk only once it has space', async () => {
    let full = true;
    const files = {
      ...systemFiles,
      open: async (path: string, flags: string, mode?: number) => {
        if (full) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
        return systemFiles.open(path, flags, mode);
      },
    };
    start(0, 1, 2);
    stations[3] = new Station(air, folder, 3, 1, files);
    const ended = change(await plan());
    await until('the error is logged', () =>
      stations[3]!.log.some((line) => line.includes('ENOSPC')),
    );
    expect(stations[0]!.codec.sendingId).toBe(1);
    full = false;
    const timer = setInterval(() => stations[3]!.wait(1000), 20);
    onTestFinished(() => clearInterval(timer));
    expect(await ended).toMatchObject({ how: 'done', switched: EVERYBODY });
  });
});

describe('a revoked member', () => {
  test('is ignored by all members, does not get the new key, and learns of its revocation', async () => {
    start(...EVERYBODY);
    const before = stations[1]!.speak();
    const end = await change(await plan([1]));
    expect(end).toMatchObject({ how: 'done', switched: [0, 2, 3], missing: [] });
    const others = [0, 2, 3];
    for (const member of others) {
      expect(stations[member]!.hears(before)).toBe('revoked');
      expect(stations[member]!.hears(stations[1]!.speak())).toBe('revoked');
      stations[member]!.wait(OVERLAP_MS);
      expect(stations[member]!.hears(stations[1]!.speak())).toBe('unknown-key');
    }
    expect(deafness(others)).toEqual([]);
    stations[0]!.speak();
    expect(stations[1]!.codec.sendingId).toBe(1);
    expect(stations[1]!.log.at(-1)).toMatchInlineSnapshot(
      `"error keys: other members use key 2, which this member never received, so it cannot communicate with them; run roost rotate --again on the administrator's computer, or issue a new key file (see docs/run/keys.md). This is expected if this member was revoked"`,
    );
  });

  test('stays revoked through later changes, and after restarts', async () => {
    start(...EVERYBODY);
    await change(await plan([1]));
    await change(await plan());
    expect(newestKey(administrator().file.ring)).toMatchObject({ id: 3, revoked: [1] });
    await stations[0]!.stop();
    start(0);
    const forged = stations[0]!.codec.seal(
      { source: 1, boot: 9, sequence: 9 },
      { kind: 'claim', epoch: 1 },
    )!;
    expect(stations[2]!.hears(forged)).toBe('revoked');
    expect(stations[0]!.hears(forged)).toBe('revoked');
  });

  test('is readmitted with a new member key, and is accepted after the next rotation', async () => {
    start(...EVERYBODY);
    await change(await plan([1]));
    const stolen = stations[1]!;
    const oldKek = memberFile(administrator(), 1).kek!;
    const opened = administrator();
    await opened.save(withReadmitted(opened.file, 'r2'));
    provision(1);
    expect(memberFile(administrator(), 1).kek).not.toEqual(oldKek);
    start(1);
    expect(stations[1]!.codec.sendingId).toBe(2);
    expect(stations[0]!.hears(stations[1]!.speak())).toBe('revoked');
    expect(await change(await plan())).toMatchObject({
      how: 'done',
      keyId: 3,
      switched: EVERYBODY,
    });
    expect(deafness(EVERYBODY)).toEqual([]);
    expect(stolen.codec.sendingId).toBe(1);
    await stolen.stop();
    // It can be revoked once more.
    expect(await change(await plan([1]))).toMatchObject({ how: 'done', keyId: 4 });
    expect(stations[0]!.hears(stations[1]!.speak())).toBe('revoked');
  });

  test('that is readmitted and revoked again never gets the key that excludes it', async () => {
    start(...EVERYBODY);
    // A change that was broken off: r2 is revoked by key 2, and nobody has it yet.
    const opened = await plan([1]);
    await opened.save(withReadmitted(opened.file, 'r2'));
    provision(1);
    await stations[1]!.stop();
    start(1);
    const end = await change(await plan([1]));
    expect(end).toMatchObject({ how: 'done', keyId: 3, switched: [0, 2, 3] });
    const inItsHands = stations[1]!.start.ring.keys.map(({ id }) => id);
    expect(inItsHands).not.toContain(3);
    // And the change after that does not take it in by itself.
    await change(await plan());
    expect(newestKey(administrator().file.ring)).toMatchObject({ id: 4, revoked: [1] });
  });

  test('gets no newer key if another rotation was in progress', async () => {
    start(0, 1, 2);
    await change(await plan(), { timeoutMs: 100 });
    start(3);
    const end = await change(await plan([1]));
    expect(end).toMatchObject({ how: 'done', keyId: 3, switched: [0, 2, 3] });
    expect(stations[0]!.hears(stations[1]!.speak())).toBe('revoked');
    for (const member of [0, 2, 3]) stations[member]!.wait(OVERLAP_MS);
    expect(deafness([0, 2, 3])).toEqual([]);
  });
});
