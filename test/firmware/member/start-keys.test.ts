import { chmodSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { loadStartKeys } from '../../../firmware/member/start-keys.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { loadKey, newKeyText, writeNewSecret } from '../../../firmware/settings/key.ts';
import { formatKeyFile, type KeyFile } from '../../../firmware/settings/key-text.ts';
import type { KeyRing } from '../../../src/wire/keyring.ts';
import { checkKeys } from '../../../tools/doctor/checked-swarm.ts';
import { memberFile, openAdministrator } from '../../../tools/keys/administrator.ts';
import { kekOf, loadMaster, newMasterText } from '../../../tools/keys/master.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { zoneIn } from '../../tools/keys/stage.ts';
import { refusalOf } from '../config/complaint.ts';

const root = scratchFolder();
let count = 0;
let folder: string;

const ring = (sendingId: number, ...ids: number[]): KeyRing => ({
  namespace: Uint8Array.of(1, 2),
  keys: ids.map((id) => ({
    id,
    key: new Uint8Array(32).fill(id),
    revoked: [],
    overlapMs: 100,
  })),
  sendingId,
});
const KEK = new Uint8Array(32).fill(9);

function file(change: Partial<KeyFile> = {}): KeyFile {
  return {
    swarm: 'test',
    zone: 'hall',
    member: 'r1',
    kek: KEK,
    ring: ring(1, 1),
    readmitted: new Map(),
    ...change,
  };
}

function write(path: string, content: string | KeyFile): void {
  const text = typeof content === 'string' ? content : `${formatKeyFile(content)}\n`;
  writeFileSync(join(folder, path), text, { mode: 0o600 });
}

const kept = (content: string | KeyFile) => write('state/r1.keys', content);
const load = (env: NodeJS.ProcessEnv = {}) => loadStartKeys(zoneIn(folder), 'r1', env);

const complaint = (act: () => unknown): string => refusalOf(act, folder);

beforeEach(() => {
  count += 1;
  folder = join(root, `case${count}`);
  mkdirSync(join(folder, 'state'), { recursive: true });
});

describe('a member starts', () => {
  test('with its key file', () => {
    write('r1.key', file());
    expect(load()).toEqual({ ring: ring(1, 1), kek: KEK, warning: null });
  });

  test('with a plain key as its only key, with ID 1 and no key-encryption key', () => {
    const plain = newKeyText().trim();
    write('r1.key', `${plain}\n`);
    const start = load();
    expect(start).toMatchObject({ kek: null, warning: null, ring: { sendingId: 1 } });
    expect(start.ring.keys).toHaveLength(1);
    expect(loadKey({ key: { file: join(folder, 'r1.key') } })).toEqual(start.ring.keys[0]!.key);
  });

  test('with a key file in the environment', () => {
    const zone = { ...zoneIn(folder), key: { env: 'ROOST_KEY' } };
    const env = { ROOST_KEY: formatKeyFile(file()) };
    expect(loadStartKeys(zone, 'r1', env)).toMatchObject({ kek: KEK, ring: { sendingId: 1 } });
    expect(loadKey(zone, env)).toEqual(ring(1, 1).keys[0]!.key);
    expect(complaint(() => loadStartKeys(zone, 'r2', env))).toMatchInlineSnapshot(
      `"environment variable ROOST_KEY: this key file is for r1, not for r2; create one with roost join r2; if several members share a computer, set key: { file: ./%id.key }"`,
    );
  });

  test('with keys that it received later, and the key-encryption key from its file', () => {
    write('r1.key', file());
    kept(file({ kek: null, ring: ring(2, 1, 2) }));
    expect(load()).toEqual({ ring: ring(2, 2), kek: KEK, warning: null });
  });

  test('with its key file if that is newer than the received keys', () => {
    write('r1.key', file({ ring: ring(4, 4) }));
    kept(file({ kek: null, ring: ring(2, 2) }));
    expect(load().ring).toEqual(ring(4, 4));
  });

  test('without the previous key, which a revoked member still has', () => {
    // As roost join makes it while the others switch.
    write('r1.key', file({ ring: ring(2, 1, 2, 3) }));
    expect(load().ring).toEqual(ring(2, 2, 3));
  });

  test('with its key file if the received keys are corrupt, which it keeps and reports', () => {
    write('r1.key', file());
    kept(formatKeyFile(file({ ring: ring(2, 2) })).slice(0, -20));
    const { ring: started, warning } = load();
    expect(started.sendingId).toBe(1);
    expect(normalize(warning, { folder, time: /(?<=damaged-)\d+/g })).toMatchInlineSnapshot(
      `"<folder>/state/r1.keys is damaged (the content is truncated) and was saved as <folder>/state/r1.keys.damaged-<time>. If other members cannot reach this one, its key is out of date: run roost rotate --again on the administrator's computer"`,
    );
    expect(existsSync(join(folder, 'state/r1.keys'))).toBe(false);
    expect(readdirSync(join(folder, 'state'))).toHaveLength(1);
    expect(load().warning).toBeNull();
  });
});

describe('a member does not start', () => {
  test('with keys saved by a newer version, and leaves them unchanged', () => {
    write('r1.key', file());
    kept(formatKeyFile(file({ ring: ring(2, 2) })).replace('roost-key-1', 'roost-key-2'));
    expect(normalize(thrownBy(load), { folder })).toMatchInlineSnapshot(
      `"StoreError: <folder>/state/r1.keys was written by a newer version of Roost (unsupported key format from a newer version of Roost); the member cannot start without this file and has not changed it, so install that version or a newer one"`,
    );
    expect(readdirSync(join(folder, 'state'))).toEqual(['r1.keys']);
  });

  test.each<[string, KeyFile]>([
    ['with the key of another', file({ member: 'r2' })],
    ['with the key of another zone', file({ zone: 'yard' })],
    ['with the key of another swarm', file({ swarm: 'barn' })],
  ])('%s', (_, content) => {
    write('r1.key', content);
    expect(complaint(load)).toMatchSnapshot();
  });

  test('with a key file that others may read', () => {
    write('r1.key', file());
    chmodSync(join(folder, 'r1.key'), 0o644);
    expect(complaint(load)).toMatchInlineSnapshot(
      `"r1.key: the key is accessible to other users (mode 0644); run: chmod 600 r1.key"`,
    );
  });

  test('with a truncated key file', () => {
    write('r1.key', formatKeyFile(file()).slice(0, 80));
    expect(complaint(load)).toMatchInlineSnapshot(
      `"r1.key: invalid key file: the content is truncated; create a new one with roost join"`,
    );
  });

  test('with keys of another swarm in its state', () => {
    write('r1.key', file());
    kept(file({ ring: { ...ring(2, 2), namespace: Uint8Array.of(9, 9) } }));
    expect(complaint(load)).toMatchInlineSnapshot(
      `"state/r1.keys: these keys belong to a different swarm than the key file; if the key file is correct, remove this file; otherwise issue a new key file with roost join r1"`,
    );
  });

  test('with two keys under one id', () => {
    write('r1.key', file({ ring: ring(2, 2) }));
    const [key] = ring(2, 2).keys;
    kept(file({ ring: { ...ring(2, 2), keys: [{ ...key!, key: new Uint8Array(32) }] } }));
    expect(complaint(load)).toMatchInlineSnapshot(
      `"state/r1.keys: key 2 in this file differs from key 2 in the key file; if the key file is correct, remove this file; otherwise issue a new key file with roost join r1"`,
    );
  });
});

describe('the administrator', () => {
  const open = (env = {}) => openAdministrator(zoneIn(folder), null, env);

  test('derives a separate, stable key-encryption key for each member', () => {
    writeNewSecret(join(folder, 'swarm.key'), newKeyText());
    writeNewSecret(join(folder, 'swarm.master'), newMasterText());
    const keks = [0, 1, 2, 3].map((member) => memberFile(open(), member).kek!);
    expect(new Set(keks.map(String)).size).toBe(4);
    expect(memberFile(open(), 0)).toEqual(memberFile(open(), 0));
    expect(memberFile(open(), 3)).toMatchObject({ member: 'p1', swarm: 'test', zone: 'hall' });
  });

  test('derives different keys for another master key, swarm, zone or readmission', () => {
    const master = new Uint8Array(32).fill(1);
    const names = { swarm: 'a', zone: 'b', id: 'c' };
    const all = [
      kekOf(master, names, 0),
      kekOf(master, names, 1),
      kekOf(master, { ...names, swarm: 'x' }, 0),
      kekOf(master, { ...names, zone: 'x' }, 0),
      kekOf(master, { ...names, id: 'x' }, 0),
      kekOf(new Uint8Array(32), names, 0),
    ];
    expect(new Set(all.map(String)).size).toBe(all.length);
  });

  test('needs the master key, which is expected next to the swarm key', () => {
    write('swarm.key', newKeyText());
    expect(complaint(open)).toMatchInlineSnapshot(
      `"swarm.master: master key not found; run this command on the machine where you first ran roost join, or restore the file from a backup; if the swarm never had a master key, run: roost keygen --master swarm.master"`,
    );
    write('swarm.master', newKeyText());
    expect(complaint(open)).toMatchInlineSnapshot(
      `"swarm.master: not a master key; use the file that roost keygen --master created"`,
    );
    write('swarm.master', newMasterText());
    chmodSync(join(folder, 'swarm.master'), 0o640);
    expect(complaint(open)).toMatchInlineSnapshot(
      `"swarm.master: the master key is accessible to other users (mode 0640); run: chmod 600 swarm.master"`,
    );
    chmodSync(join(folder, 'swarm.master'), 0o600);
    expect(loadMaster(join(folder, 'swarm.master'))).toHaveLength(32);
    expect(open().file.member).toBeNull();
  });

  test('detects a typo in the master key, and accepts the old format without a checksum', () => {
    write('swarm.key', newKeyText());
    const text = newMasterText();
    expect(text).toMatch(/^roost-master-1 [\w-]{43} sum=[\w-]{11}\n$/);
    const [line] = text.split(' sum=');
    write('swarm.master', `${line}\n`);
    const before = loadMaster(join(folder, 'swarm.master'));
    write('swarm.master', text);
    expect(loadMaster(join(folder, 'swarm.master'))).toEqual(before);
    const messages = new Set<string>();
    for (let at = 0; at < text.length - 1; at += 1) {
      const other = text[at] === 'x' ? 'y' : 'x';
      write('swarm.master', text.slice(0, at) + other + text.slice(at + 1));
      messages.add(complaint(open));
    }
    expect(messages).not.toContain('nothing');
    expect([...messages].sort()).toMatchInlineSnapshot(`
      [
        "swarm.master: not a master key; use the file that roost keygen --master created",
        "swarm.master: the master key is corrupted (checksum mismatch); restore it from a backup",
      ]
    `);
    write('swarm.master', text.replace('master-1', 'master-2'));
    expect(complaint(open)).toMatchInlineSnapshot(
      `"swarm.master: the master key was created by a newer version of Roost; upgrade Roost to that version or later"`,
    );
  });

  test('cannot use a member’s key file or a key from the environment', () => {
    write('swarm.master', newMasterText());
    write('swarm.key', file());
    expect(complaint(open)).toMatchInlineSnapshot(
      `"swarm.key: this is the key file of the member r1, not the administrator's; run this command on the machine that has the administrator's key file; if that is lost, see "Replace lost keys" in docs/run/fleet.md"`,
    );
    const zone = { ...zoneIn(folder), key: { env: 'ROOST_KEY' } };
    expect(
      complaint(() => openAdministrator(zone, null, { ROOST_KEY: newKeyText() })),
    ).toMatchInlineSnapshot(
      `"environment variable ROOST_KEY: the administrator's key must be stored in a file, so that a key rotation can update it; set key: { file: ./swarm.key } in the swarm file, and unset the variable"`,
    );
  });
});

describe('the keys of a machine', () => {
  const check = (env = {}) => checkKeys(zoneIn(folder), env);

  test('pass the check only if every existing key file is valid', () => {
    write('r1.key', file());
    expect(check()).toBeUndefined();
    write('p1.key', file({ member: 'p1' }));
    write('swarm.key', newKeyText());
    expect(check()).toBeUndefined();
    write('r2.key', file());
    expect(complaint(check)).toMatchInlineSnapshot(
      `"r2.key: this key file is for r1, not for r2; create one with roost join r2; if several members share a computer, set key: { file: ./%id.key }"`,
    );
    write('r2.key', 'nonsense');
    expect(complaint(check)).toMatchInlineSnapshot(
      `"r2.key: not a valid key (8 bytes, expected 64 hex digits); copy the file from another member again, or for a new swarm delete it and run: roost keygen r2.key"`,
    );
  });

  test('fail the check if no key file exists', () => {
    expect(complaint(check)).toMatchInlineSnapshot(
      `"%id.key: no key file found for any member or for the administrator; import a member key with roost join --accept, or create a key for a new swarm with: roost keygen swarm.key"`,
    );
  });

  test('are checked directly if they come from a fixed path or a variable', () => {
    const zone = { ...zoneIn(folder), key: { file: join(folder, 'my.key') } };
    expect(complaint(() => checkKeys(zone, {}))).toMatchInlineSnapshot(
      `"my.key: key not found; copy it from another member, or for a new swarm run: roost keygen my.key"`,
    );
    write('my.key', file({ member: 'r2' }));
    expect(checkKeys(zone, {})).toBeUndefined();
    write('my.key', file({ zone: 'yard' }));
    expect(complaint(() => checkKeys(zone, {}))).toMatchInlineSnapshot(
      `"my.key: this key is for swarm test, zone yard, but the swarm file is for swarm test, zone hall; use the key file for this zone; each zone has a separate key"`,
    );
    const inEnvironment = { ...zone, key: { env: 'ROOST_KEY' } };
    expect(checkKeys(inEnvironment, { ROOST_KEY: formatKeyFile(file()) })).toBeUndefined();
  });
});

test('a newly flashed key takes precedence over rotated keys of the previous one', () => {
  const flashed = { ...ring(1, 1), namespace: Uint8Array.of(3, 4) };
  write('flashed.key', file({ ring: flashed }));
  kept(file({ ring: ring(2, 2) }));
  const key = { file: join(folder, 'flashed.key') };
  const start = () =>
    loadStartKeys({ ...zoneIn(folder), key, file: join(folder, 'swarm.yaml') }, 'r1', {});
  expect(start).toThrow(ConfigError);
  write('member.env', 'ROOST_CONFIGURATION=abc\n');
  expect(start().ring).toEqual(flashed);
});
