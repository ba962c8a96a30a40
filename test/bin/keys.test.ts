// keygen --master, join, rotate and revoke: from an empty folder to a swarm that has changed its key.

import { execFileSync, spawn } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from 'vitest';
import { newKeyText, writeNewSecret } from '../../firmware/config/key.ts';
import { type KeyFile, parseKeyFile } from '../../firmware/config/key-text.ts';
import { openMqttRadio } from '../../firmware/radio/mqtt-radio.ts';
import { newestKey } from '../../src/wire/keyring.ts';
import { newMasterText } from '../../tools/keys/master.ts';
import { type AedesBroker, startAedes } from '../support/aedes-broker.ts';
import { freePort } from '../support/free-port.ts';
import { scratchFolder } from '../support/scratch.ts';
import { until } from '../support/until.ts';
import { Station } from '../tools/keys/stage.ts';
import { roostHere } from './roost-here.ts';
import { type Outcome, run } from './run-roost.ts';

const PROGRAM = join(import.meta.dirname, '../../bin/main.ts');
/** So long a process may need to begin, on a machine that has much else to do. */
const BUSY_MS = 60_000;
const folder = scratchFolder();
let count = 0;
let cwd: string;
let broker: AedesBroker;

beforeAll(async () => {
  broker = await startAedes();
});
afterAll(() => broker.kill());

beforeEach(() => {
  count += 1;
  cwd = join(folder, `case${count}`);
  mkdirSync(cwd);
});

const here = (...args: string[]) => roostHere(args, { cwd });

/** Runs a command in a process of its own, which does not outlive the test. */
function beside(...args: string[]): Promise<Outcome> {
  const abort = new AbortController();
  onTestFinished(() => abort.abort());
  return run(process.execPath, [PROGRAM, ...args], { cwd, signal: abort.signal });
}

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

/** As a terminal shows it. */
const shown = ({ code, stdout, stderr }: Outcome) => `\n${stdout}${stderr}exit ${code}\n`;
const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);
const at = (name: string) => join(cwd, name);
const modeOf = (name: string) => statSync(at(name)).mode & 0o777;
const textOf = (name: string) => readFileSync(at(name), 'utf8');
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
  test('makes one for its owner alone, and none over an old one', async () => {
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

  test('writes a key file, which the robot takes in', async () => {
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

  test('passes a key on through pipes, and shows it nowhere else', async () => {
    const { stdout, stderr, code } = await here('join', 'p1', '--out', '-');
    expect([code, stderr]).toEqual([0, '']);
    const child = spawn(process.execPath, [PROGRAM, 'join', 'p1', '--accept'], { cwd });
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

  test('writes it on another machine through ssh', async () => {
    const bin = at('bin');
    mkdirSync(bin);
    writeFileSync(join(bin, 'ssh'), `#!/bin/sh\ncd ${cwd}/there && exec sh -c "$3" 2>/dev/null\n`, {
      mode: 0o755,
    });
    mkdirSync(at('there'));
    const env = { PATH: `${bin}:${process.env.PATH}` };
    const there = (...args: string[]) => roostHere(['join', 'r2', '--ssh', ...args], { cwd, env });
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
    ['nobody', [], 2],
    ['an unknown member', ['r9', '--out', 'x'], 3],
    ['two ways', ['r1', '--out', 'x', '--ssh', 'pi@r1'], 2],
    ['an address that is none', ['r1', '--ssh', '-oProxyCommand=x'], 2],
    ['a member that was not revoked', ['r1', '--readmit', '--out', 'x'], 2],
    ['a master that is not there', ['r1', '--out', 'x', '--master', 'no.master'], 3],
    ['a file that is there', ['r1', '--out', 'swarm.yaml'], 2],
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

  test('--accept refuses what is no key of this swarm', async () => {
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

  test('--accept never takes the place of another key by itself', async () => {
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

  test("--accept never takes the place of the swarm's own key, --force or not", async () => {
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

  test("--out never takes the place of the swarm's own key or the master, --force or not", async () => {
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

  test("--accept knows the swarm's own key also where the master is elsewhere", async () => {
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

  test('--out --force takes the place of a link, and leaves alone where it leads', async () => {
    writeFileSync(at('open'), 'untouched', { mode: 0o644 });
    symlinkSync('open', at('link.key'));
    expect((await here('join', 'r1', '--out', 'link.key')).code).toBe(2);
    expect((await here('join', 'r1', '--out', 'link.key', '--force')).code).toBe(0);
    expect([modeOf('link.key'), keyIn('link.key').member]).toEqual([0o600, 'r1']);
    expect(textOf('open')).toBe('untouched');
  });
});

describe('a change of key over MQTT', { timeout: 2 * BUSY_MS }, () => {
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
      stations = indices.map((index) => new Station(medium, cwd, index));
    };
  }

  async function members(...ids: string[]): Promise<void> {
    const start = await joinMembers(...ids);
    start();
  }

  test('rotate and revoke', async () => {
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

  test('rotate without an answer of all changes nothing; with --without it goes on', async () => {
    await members('r1', 'r2', 'p1');
    const missing = await givingUpAfter('1s', 'rotate', '--without', 'r1,r2');
    expect(missing.code).toBe(0);
    expect(lastLine(missing.stderr)).toMatchInlineSnapshot(
      `"roost: the key did not reach r3; once all members are online, run: roost rotate --again"`,
    );
    const again = await here('rotate', '--again', '--without', 'r3', '--json');
    expect(again.code).toBe(0);
    expect(JSON.parse(again.stdout)).toMatchObject({ key: 2, switched: ['r1', 'r2', 'p1'] });
  });

  test('rotate tells who does not answer, and that too few are left', async () => {
    await members('r1', 'p1');
    const few = await givingUpAfter('1s', 'rotate');
    expect(few.code).toBe(5);
    expect(lastLine(few.stderr)).toMatchInlineSnapshot(
      `"roost: only 1 of 3 robots responded, too few to elect a leader, so the old key is still in use; start r2, r3"`,
    );
    expect(stations[0]!.codec.sendingId).toBe(1);
  });

  test('is done by one administrator at a time', async () => {
    const start = await joinMembers('r1', 'r2', 'r3', 'p1');
    // The first command holds the lock until the members start and answer.
    const first = beside('rotate');
    await until('it has begun', () => lockHolder() !== '', BUSY_MS);
    const { code, stderr } = await here('rotate');
    expect(code).toBe(3);
    expect(stderr.replaceAll(/\d+/g, 'PID')).toMatchInlineSnapshot(`
      "roost: another key change is in progress (process PID); wait for it to finish
      "
    `);
    start();
    expect((await first).code).toBe(0);
    expect(existsSync(at('change-of-key.pid'))).toBe(false);
  });

  test('begins with the key that there is when its turn has come', async () => {
    setUp();
    // It has read the key, and waits for the master meanwhile.
    execFileSync('mkfifo', ['-m', '600', at('slow.master')]);
    const late = beside('rotate', '--patience', '1s', '--master', 'slow.master');
    const master = await open(at('slow.master'), 'w');
    expect((await givingUpAfter('100ms', 'rotate')).code).toBe(5);
    const made = newestKey(keyIn('swarm.key').ring);
    expect(made.id).toBe(2);
    await master.writeFile(textOf('swarm.master'));
    await master.close();
    expect((await late).stderr).toContain('key 2');
    expect(newestKey(keyIn('swarm.key').ring)).toEqual(made);
  });

  test('keeps those out that were taken in again while it runs', async () => {
    const start = await joinMembers('r1', 'r2', 'p1');
    expect((await givingUpAfter('100ms', 'revoke', 'r3')).code).toBe(5);
    const running = beside('revoke', 'r3');
    await until('it has begun', () => lockHolder() !== '', BUSY_MS);
    const { code, stderr } = await here('join', 'r3', '--readmit', '--out', 'r3.key');
    expect([code, stderr]).toEqual([3, expect.stringContaining(lockHolder())]);
    expect(existsSync(at('r3.key'))).toBe(false);
    start();
    expect((await running).code).toBe(0);
    expect((await here('join', 'r3', '--readmit', '--out', 'r3.key')).code).toBe(0);
  });

  test('says whom it shuts out, also when it goes on with an earlier one', async () => {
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

  test('warns that a pad without its controller is of no use', async () => {
    setUp();
    const { stderr } = await givingUpAfter('100ms', 'revoke', 'p1');
    expect(stderr.split('\n')[0]).toMatchInlineSnapshot(
      `"roost: warning: robots cannot charge at p1 while the pad controller is revoked"`,
    );
  });

  test('needs a broker', async () => {
    setUp(`mqtt://127.0.0.1:${await freePort()}`);
    const { code, stderr } = await here('rotate', '--patience', '1s');
    expect(code).toBe(4);
    expect(stderr).toContain('127.0.0.1');
  });

  test.each<[string, string[], string, number]>([
    ['to revoke nobody we know', ['revoke', 'r7'], "'r7'", 3],
    ['to wait for nobody we know', ['rotate', '--without', 'r1,x'], "'x'", 3],
    ['without a master', ['rotate', '--master', 'no.master'], 'roost: no.master: ', 3],
    ['a patience that is none', ['rotate', '--patience', 'long'], "'long'", 2],
    ['an overlap of weeks', ['rotate', '--overlap', '1200h'], '24h', 2],
  ])('is refused: %s', async (_, args, message, exit) => {
    setUp();
    const { code, stderr } = await here(...args);
    expect(stderr).toContain(message);
    expect(code).toBe(exit);
    expect(textOf('swarm.key')).toMatch(/^[0-9a-f]{64}\n$/);
  });
});
