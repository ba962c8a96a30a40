// keygen --master, join, rotate and revoke: from an empty folder to a swarm that has changed its key.

import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { loadSwarm } from '../../firmware/config/load.ts';
import { openMqttRadio } from '../../firmware/radio/mqtt-radio.ts';
import { newKeyText, writeNewSecret } from '../../firmware/settings/key.ts';
import { type KeyFile, parseKeyFile } from '../../firmware/settings/key-text.ts';
import { newestKey } from '../../src/wire/keyring.ts';
import { run as runJoin } from '../../tools/join/action.ts';
import { openAdministrator, withKeyFileLock } from '../../tools/keys/administrator.ts';
import { newMasterText } from '../../tools/keys/master.ts';
import { run as rotate } from '../../tools/rotate/action.ts';
import { type AedesBroker, startAedes } from '../support/aedes-broker.ts';
import { freePort } from '../support/free-port.ts';
import { until } from '../support/until.ts';
import { Station } from '../tools/keys/stage.ts';
import { caseFolder, shown } from './case-folder.ts';
import { roostHere } from './roost-here.ts';
import type { Outcome } from './run-roost.ts';

const PROGRAM = join(import.meta.dirname, '../../bin/main.ts');
const { at, here, modeOf, textOf } = caseFolder();
let broker: AedesBroker;

beforeAll(async () => {
  broker = await startAedes();
});
afterAll(() => broker.kill());

/**
 * Runs a command that gives up on silent members after `timeout`. That option also limits the time
 * to connect, which a busy machine may exceed, so the timer for that never fires here.
 */
async function givingUpAfter(timeout: string, ...args: string[]): Promise<Outcome> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  try {
    return await here(...args, '--patience', timeout);
  } finally {
    vi.useRealTimers();
  }
}

const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);
const lockHolder = () =>
  existsSync(at('change-of-key.pid')) ? textOf('change-of-key.pid').trim() : '';
const keyIn = (name: string) => parseKeyFile(textOf(name)) as KeyFile;

/** The test's swarm: three robots and a pad, each with a key file of its own. */
function setUp(url = broker.url): void {
  writeFileSync(
    at('swarm.yaml'),
    [
      'swarm: test',
      'zone: hall',
      'key: { file: ./%id.key }',
      `radio: { mqtt: "${url}" }`,
      'timing: lan',
      'robots: [{ id: r1, board: virtual }, { id: r2, board: virtual }, { id: r3, board: virtual }]',
      'pads: [{ id: p1, board: virtual, guard: controller }]',
    ].join('\n'),
  );
  writeNewSecret(at('swarm.key'), newKeyText());
  writeNewSecret(at('swarm.master'), newMasterText());
}

describe('keygen --master', () => {
  test('writes a private master key, and never overwrites one', async () => {
    expect(shown(await here('keygen', '--master'))).toMatchInlineSnapshot(`
      "
      roost: wrote a master key to swarm.master; back it up, and never copy it to a robot or pad
      exit 0
      "
    `);
    expect(modeOf('swarm.master')).toBe(0o600);
    const before = textOf('swarm.master');
    expect(before).toMatch(/^roost-master-1 [\w-]{43} sum=[\w-]{11}\n$/);
    expect(shown(await here('keygen', '--master'))).toMatchInlineSnapshot(`
      "
      roost: swarm.master already exists; specify another file, or delete it if no member uses it
      exit 2
      "
    `);
    expect(textOf('swarm.master')).toBe(before);
  });
});

describe('join', () => {
  beforeEach(() => setUp());

  test('writes a key file that --accept installs', async () => {
    expect(shown(await here('join', 'r1', '--out', 'stick.key'))).toMatchInlineSnapshot(`
      "
      roost: wrote stick.key
      On the robot or pad, run this in the directory of its swarm file: roost join --accept stick.key
      exit 0
      "
    `);
    expect(modeOf('stick.key')).toBe(0o600);
    expect(keyIn('stick.key')).toMatchObject({ member: 'r1', swarm: 'test', zone: 'hall' });
    // A stick has no modes; what is taken in has one all the same.
    chmodSync(at('stick.key'), 0o777);
    expect(shown(await here('join', '--accept', 'stick.key'))).toMatchInlineSnapshot(`
      "
      roost: saved the key of r1 to r1.key; if r1 is running, restart it
      exit 0
      "
    `);
    expect(modeOf('r1.key')).toBe(0o600);
    expect(textOf('r1.key')).toBe(textOf('stick.key'));
  });

  test('passes a key through a pipe, and prints it only with --out -', async () => {
    const { stdout, stderr, code } = await here('join', 'p1', '--out', '-');
    expect([code, stderr]).toEqual([0, '']);
    const child = spawn(process.execPath, [PROGRAM, 'join', 'p1', '--accept'], { cwd: at() });
    child.stdin.end(stdout);
    const closed = await new Promise((resolve) => child.once('close', resolve));
    expect(closed).toBe(0);
    expect(textOf('p1.key')).toBe(stdout);
    expect(shown(await here('join', 'r1'))).toMatchInlineSnapshot(`
      "
      roost: cannot show the key as a QR code, because the output is not a terminal; use --out FILE to save the key, --ssh user@host to send it, or --out - to print it
      exit 2
      "
    `);
  });

  test('--ssh writes the key on another machine', async () => {
    const bin = at('bin');
    mkdirSync(bin);
    const ssh = `for last; do :; done; cd '${at('there')}' && exec sh -c "$last" 2>/dev/null`;
    writeFileSync(join(bin, 'ssh'), `#!/bin/sh\n${ssh}\n`, { mode: 0o755 });
    mkdirSync(at('there'));
    const env = { PATH: `${bin}:${process.env.PATH}` };
    const there = (...args: string[]) =>
      roostHere(['join', 'r2', '--ssh', ...args], { cwd: at(), env });
    expect(shown(await there('pi@r2'))).toMatchInlineSnapshot(`
      "
      roost: wrote pi@r2:swarm.key, mode 0600
      exit 0
      "
    `);
    expect([modeOf('there/swarm.key'), keyIn('there/swarm.key').member]).toEqual([0o600, 'r2']);
    expect(shown(await there('pi@r2'))).toMatchInlineSnapshot(`
      "
      roost: pi@r2:swarm.key already exists; specify another path, or use --force to overwrite it
      exit 2
      "
    `);
    expect((await there('pi@r2', '--force')).code).toBe(0);
    expect(shown(await there('pi@r2:no/such/folder.key'))).toMatchInlineSnapshot(`
      "
      roost: pi@r2:no/such/folder.key: cannot write no/such/folder.key on the remote machine; log in over SSH to investigate
      exit 3
      "
    `);
    writeFileSync(join(bin, 'ssh'), '#!/bin/sh\nexit 255\n');
    expect(shown(await there('pi@r2'))).toMatchInlineSnapshot(`
      "
      roost: cannot connect to pi@r2 over SSH; test the connection with: ssh pi@r2
      exit 4
      "
    `);
  });

  test.each<[string, string[], number]>([
    ['a missing id', [], 2],
    ['an unknown member', ['r9', '--out', 'x'], 3],
    ['--out with --ssh', ['r1', '--out', 'x', '--ssh', 'pi@r1'], 2],
    ['an invalid SSH address', ['r1', '--ssh', '-oProxyCommand=x'], 2],
    ['a member that was not revoked', ['r1', '--readmit', '--out', 'x'], 2],
    ['a missing master key', ['r1', '--out', 'x', '--master', 'no.master'], 3],
    ['an existing file', ['r1', '--out', 'swarm.yaml'], 2],
  ])('refuses %s', async (_, args, exit) => {
    const { code, stdout, stderr } = await here('join', ...args);
    expect([code, stdout]).toEqual([exit, '']);
    expect(stderr).toMatchSnapshot();
    expect(existsSync(at('x'))).toBe(false);
  });

  test('refuses a master and a key that others may read', async () => {
    chmodSync(at('swarm.master'), 0o640);
    expect(shown(await here('join', 'r1', '--out', 'x'))).toMatchInlineSnapshot(`
      "
      roost: swarm.master: the master key is accessible to other users (mode 0640); run: chmod 600 swarm.master
      exit 3
      "
    `);
    chmodSync(at('swarm.master'), 0o600);
    chmodSync(at('swarm.key'), 0o604);
    expect(shown(await here('join', 'r1', '--out', 'x'))).toMatchInlineSnapshot(`
      "
      roost: swarm.key: the key is accessible to other users (mode 0604); run: chmod 600 swarm.key
      exit 3
      "
    `);
  });

  test('--accept refuses a file that is not a key for this member', async () => {
    await here('join', 'r1', '--out', 'good.key');
    const good = textOf('good.key');
    const refused = async (text: string, ...args: string[]) => {
      writeFileSync(at('given.key'), text, { mode: 0o600 });
      return shown(await here('join', ...args, '--accept', 'given.key'));
    };
    expect(await refused(textOf('swarm.key'))).toMatchInlineSnapshot(`
      "
      roost: given.key: not a member key (expected text that starts with roost-key-1); create one with: roost join ID
      exit 3
      "
    `);
    expect(await refused(good.slice(0, 90))).toMatchInlineSnapshot(`
      "
      roost: given.key: invalid key file: the content is truncated; create a new one with roost join
      exit 3
      "
    `);
    expect(await refused(good, 'r2')).toMatchInlineSnapshot(`
      "
      roost: given.key: this key is for r1, not r2
      exit 3
      "
    `);
    writeFileSync(at('swarm.yaml'), textOf('swarm.yaml').replace('zone: hall', 'zone: yard'));
    expect(await refused(good)).toMatchInlineSnapshot(`
      "
      roost: given.key: this key is for swarm test, zone hall, but the swarm file is for swarm test, zone yard; use the key file for this zone; each zone has a separate key
      exit 3
      "
    `);
    expect(existsSync(at('r1.key'))).toBe(false);
  });

  test('--accept overwrites another key only with --force', async () => {
    await here('join', 'r1', '--out', 'good.key');
    writeFileSync(at('r1.key'), 'an old one', { mode: 0o600 });
    expect(shown(await here('join', '--accept', 'good.key'))).toMatchInlineSnapshot(`
      "
      roost: r1.key already exists; specify another file, or use --force to overwrite it
      exit 2
      "
    `);
    expect(textOf('r1.key')).toBe('an old one');
    expect((await here('join', '--accept', 'good.key', '--force')).code).toBe(0);
    expect(textOf('r1.key')).toBe(textOf('good.key'));
  });

  test("--accept never overwrites the administrator's key, even with --force", async () => {
    await here('join', 'r1', '--out', 'good.key');
    writeFileSync(at('swarm.yaml'), textOf('swarm.yaml').replace('%id.key', 'swarm.key'));
    const before = textOf('swarm.key');
    const outcome = await here('join', '--accept', 'good.key', '--force');
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: swarm.key: refusing to overwrite the administrator's key file (found the master key swarm.master); to run members on this machine too, set key: { file: ./%id.key }
      exit 3
      "
    `);
    expect(textOf('swarm.key')).toBe(before);
  });

  test("--out never overwrites the administrator's key or the master key, even with --force", async () => {
    const before = [textOf('swarm.key'), textOf('swarm.master')];
    expect(
      shown(await here('join', 'r1', '--out', './swarm.key', '--force')),
    ).toMatchInlineSnapshot(`
      "
      roost: swarm.key: refusing to overwrite the administrator's key file; specify another file
      exit 3
      "
    `);
    const master = await here('join', 'r1', '--out', at('swarm.master'), '--force');
    expect(shown(master)).toMatchInlineSnapshot(`
      "
      roost: swarm.master: refusing to overwrite the master key; specify another file
      exit 3
      "
    `);
    symlinkSync('.', at('link'));
    expect((await here('join', 'r1', '--out', 'link/swarm.key', '--force')).code).toBe(3);
    expect([textOf('swarm.key'), textOf('swarm.master')]).toEqual(before);
  });

  test("--accept recognizes the administrator's key without the master key", async () => {
    await here('join', 'r1', '--out', 'good.key');
    await givingUpAfter('10ms', 'rotate'); // no member answers; the key file is of the later form now
    writeFileSync(at('swarm.yaml'), textOf('swarm.yaml').replace('%id.key', 'swarm.key'));
    renameSync(at('swarm.master'), at('elsewhere'));
    const before = textOf('swarm.key');
    const outcome = await here('join', '--accept', 'good.key', '--force');
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: swarm.key: refusing to overwrite the administrator's key file; to run members on this machine too, set key: { file: ./%id.key }
      exit 3
      "
    `);
    expect(textOf('swarm.key')).toBe(before);
  });

  test('--out --force replaces a symbolic link, and not its target', async () => {
    writeFileSync(at('open'), 'untouched', { mode: 0o644 });
    symlinkSync('open', at('link.key'));
    expect((await here('join', 'r1', '--out', 'link.key')).code).toBe(2);
    expect((await here('join', 'r1', '--out', 'link.key', '--force')).code).toBe(0);
    expect([modeOf('link.key'), keyIn('link.key').member]).toEqual([0o600, 'r1']);
    expect(textOf('open')).toBe('untouched');
  });
});

describe('a change of key over MQTT', () => {
  let stations: Station[] = [];

  afterEach(async () => {
    await Promise.all(stations.splice(0).map((station) => station.stop()));
  });

  const medium = {
    open: (listener: Parameters<typeof openMqttRadio>[0]['listener']) =>
      openMqttRadio({ url: broker.url, topic: 'roost/test/radio/hall', listener }),
  };

  /** Gives the members their keys, and returns the function that starts them. */
  async function joinMembers(...ids: string[]): Promise<() => void> {
    setUp();
    for (const id of ids) await here('join', id, '--out', `${id}.key`);
    const indices = ids.map((id) => ['r1', 'r2', 'r3', 'p1'].indexOf(id));
    return () => {
      stations = indices.map((index) => new Station(medium, at(), index));
    };
  }

  async function members(...ids: string[]): Promise<void> {
    const start = await joinMembers(...ids);
    start();
  }

  test('rotate switches all members, and revoke excludes one until it is readmitted', async () => {
    await members('r1', 'r2', 'r3', 'p1');
    const rotated = await here('rotate');
    expect(rotated.code).toBe(0);
    // The progress lines after the first depend on the order of the answers.
    expect([rotated.stderr.split('\n')[0], rotated.stdout]).toMatchInlineSnapshot(`
      [
        "roost: generated key 2 and saved it to swarm.key",
        "key 2 is in use by: r1, r2, r3, p1
      ",
      ]
    `);
    expect(stations.map(({ codec }) => codec.sendingId)).toEqual([2, 2, 2, 2]);
    expect(modeOf('swarm.key')).toBe(0o600);

    const revoked = await here('revoke', 'r3', '--json');
    expect([revoked.code, JSON.parse(revoked.stdout)]).toEqual([
      0,
      { schemaVersion: 1, key: 3, switched: ['r1', 'r2', 'p1'], unconfirmed: [], missing: [] },
    ]);
    const [r1, , r3] = stations as [Station, Station, Station];
    expect(r1.hears(r3.speak())).toBe('revoked');
    await until('it knows', () => {
      r1.speak();
      return r3.log.some((line) => /^error .*\bkey 3\b/.test(line));
    });

    expect(shown(await here('revoke', 'r3'))).toMatchInlineSnapshot(`
      "
      roost: already revoked: r3; to send the current key to members that missed it, run: roost rotate --again
      exit 2
      "
    `);
    expect(shown(await here('join', 'r3', '--out', 'r3-new.key'))).toMatchInlineSnapshot(`
      "
      roost: r3 has been revoked; if you have recovered or replaced it, run: roost join r3 --readmit
      exit 3
      "
    `);
    const readmitted = await here('join', 'r3', '--readmit', '--out', 'r3-new.key');
    expect([readmitted.code, keyIn('r3-new.key').ring.sendingId]).toEqual([0, 3]);
  });

  test('rotate continues without a silent member with --without or --patience', async () => {
    await members('r1', 'r2', 'p1');
    const rotated = await here('rotate', '--without', 'r3', '--json');
    expect(rotated.code).toBe(0);
    expect(JSON.parse(rotated.stdout)).toMatchObject({ key: 2, switched: ['r1', 'r2', 'p1'] });
    // The members have the key already, so their answers do not wait for a disk.
    const again = await givingUpAfter('1s', 'rotate', '--again');
    expect(again.code).toBe(0);
    expect(lastLine(again.stderr)).toMatchInlineSnapshot(
      `"roost: the key did not reach r3; once all members are online, run: roost rotate --again"`,
    );
  });

  test('rotate exits with 5 and names the silent robots if too few respond', async () => {
    await members('r1', 'p1');
    expect((await here('rotate', '--without', 'r2,r3')).code).toBe(0);
    const few = await givingUpAfter('1s', 'rotate', '--again');
    expect(few.code).toBe(5);
    expect(lastLine(few.stderr)).toMatchInlineSnapshot(
      `"roost: only 1 of 3 robots responded, too few to elect a leader, so the old key is still in use; start r2, r3"`,
    );
  });

  test('a second change is refused while one is in progress', async () => {
    const start = await joinMembers('r1', 'r2', 'r3', 'p1');
    // The first command holds the lock until the members start and answer.
    const first = here('rotate');
    await until('the lock is taken', () => lockHolder() !== '');
    const refusal = await rotate({ config: at('swarm.yaml'), set: [], ids: ['r3'] }).catch(
      (error) => error,
    );
    start();
    expect((await first).code).toBe(0);
    expect(refusal.exitCode).toBe(3);
    expect(refusal.message.replace(String(process.pid), 'PID')).toMatchInlineSnapshot(
      `"another key change is in progress (process PID); wait for it to finish"`,
    );
    expect(newestKey(keyIn('swarm.key').ring)).toMatchObject({ id: 2, revoked: [] });
    expect(existsSync(at('change-of-key.pid'))).toBe(false);
  });

  test('the key file is read again once the lock is taken', async () => {
    setUp();
    const late = openAdministrator(loadSwarm(at('swarm.yaml'), { env: {} }), null);
    expect((await givingUpAfter('100ms', 'rotate')).code).toBe(5);
    const made = newestKey(keyIn('swarm.key').ring);
    expect(made.id).toBe(2);
    expect(await withKeyFileLock(late, async () => newestKey(late.file.ring))).toEqual(made);
  });

  test('join --readmit is refused while a revocation is in progress', async () => {
    const start = await joinMembers('r1', 'r2', 'p1');
    expect((await givingUpAfter('100ms', 'revoke', 'r3')).code).toBe(5);
    const running = here('revoke', 'r3');
    await until('the lock is taken', () => lockHolder() !== '');
    const options = {
      id: 'r3',
      config: at('swarm.yaml'),
      set: [],
      readmit: true,
      out: at('r3.key'),
    };
    const refusal = await runJoin(options).catch((error) => error);
    start();
    expect(refusal).toMatchObject({
      exitCode: 3,
      message: expect.stringContaining(String(process.pid)),
    });
    expect(existsSync(at('r3.key'))).toBe(false);
    expect((await running).code).toBe(0);
    expect((await here('join', 'r3', '--readmit', '--out', 'r3.key')).code).toBe(0);
  });

  test('a new and a resumed rotation both name the revoked members', async () => {
    setUp();
    expect(shown(await givingUpAfter('100ms', 'revoke', 'r2'))).toMatchInlineSnapshot(`
      "
      roost: generated key 2 and saved it to swarm.key
      roost: this key excludes r2; to readmit a revoked member, run: roost join ID --readmit
      roost: no response from r1, r3, p1, so the old key is still in use; start the missing members (each needs a key from roost join to respond), or continue without them (--without r1,r3,p1, or --patience 30s)
      exit 5
      "
    `);
    expect(shown(await givingUpAfter('100ms', 'rotate'))).toMatchInlineSnapshot(`
      "
      roost: resuming the unfinished rotation to key 2
      roost: this key excludes r2; to readmit a revoked member, run: roost join ID --readmit
      roost: no response from r1, r3, p1, so the old key is still in use; start the missing members (each needs a key from roost join to respond), or continue without them (--without r1,r3,p1, or --patience 30s)
      exit 5
      "
    `);
  });

  test('revoking a pad controller prints a warning', async () => {
    setUp();
    const { stderr } = await givingUpAfter('100ms', 'revoke', 'p1');
    expect(stderr.split('\n')[0]).toMatchInlineSnapshot(
      `"roost: warning: robots cannot charge at p1 while the pad controller is revoked"`,
    );
  });

  test('rotate exits with 4 if the broker is unreachable', async () => {
    setUp(`mqtt://127.0.0.1:${await freePort()}`);
    const { code, stderr } = await here('rotate', '--patience', '1s');
    expect(code).toBe(4);
    expect(stderr).toContain('127.0.0.1');
  });

  test.each<[string, string[], string, number]>([
    ['revoking an unknown member', ['revoke', 'r7'], "'r7'", 3],
    ['--without an unknown member', ['rotate', '--without', 'r1,x'], "'x'", 3],
    ['a missing master key', ['rotate', '--master', 'no.master'], 'roost: no.master: ', 3],
    ['an invalid --patience', ['rotate', '--patience', 'long'], "'long'", 2],
    ['an overlap of weeks', ['rotate', '--overlap', '1200h'], '24h', 2],
  ])('%s is refused', async (_, args, message, exit) => {
    setUp();
    const { code, stderr } = await here(...args);
    expect(stderr).toContain(message);
    expect(code).toBe(exit);
    expect(textOf('swarm.key')).toMatch(/^[0-9a-f]{64}\n$/);
  });
});
