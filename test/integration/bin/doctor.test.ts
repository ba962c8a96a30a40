import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { architectureRow, clockRow, nodeRow } from '../../../tools/doctor/machine.ts';
import { portsRow } from '../../../tools/doctor/ports.ts';
import { stateRow } from '../../../tools/doctor/storage.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { type AedesBroker, startAedes } from '../../support/aedes-broker.ts';
import { freePort } from '../../support/free-port.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const elsewhere = scratchFolder();
let broker: AedesBroker;

beforeAll(async () => {
  broker = await startAedes();
  await roostHere(['init'], { cwd: folder });
});
afterAll(() => broker.kill());

const doctor = (...args: string[]) => roostHere(['doctor', ...args], { cwd: folder });
const at = (url: string) => ['--set', `radio.mqtt=${url}`, '--set', `telemetry.mqtt=${url}`];

interface Document {
  readonly schemaVersion: number;
  readonly ok: boolean;
  readonly rows: readonly { check: string; status: string; detail: string; mend: string | null }[];
}

async function rowsOf(...args: string[]) {
  const { code, stdout, stderr } = await doctor('--json', ...args);
  const document: Document = JSON.parse(stdout);
  const row = (check: string) => document.rows.find((candidate) => candidate.check === check);
  return { code, stderr, document, row };
}

describe('doctor', () => {
  test('finds all well', async () => {
    const { code, stdout, stderr } = await doctor(...at(broker.url));
    expect([code, stderr]).toEqual([0, '']);
    // Which of these there are is up to the machine.
    const onBoardsOnly = /^(board|release|member|power|temperature|root|gpio|i2c)$/;
    const checks = stdout
      .split('\n')
      .flatMap((line) => /^(?:ok|warn) +(\S+)/.exec(line)?.[1] ?? [])
      .filter((check) => !onBoardsOnly.test(check));
    expect(checks).toEqual([
      'node',
      'machine',
      'clock',
      'time',
      'disk',
      'ports',
      'swarm',
      'key',
      'state',
      'radio,',
    ]);
    expect(stdout).toContain(`radio, telemetry  ${broker.url}: `);
    expect(stdout).not.toContain('\u001b[');
    expect(stdout).toMatch(/docs\/run\/troubleshooting\.md\n$/);
    expect(readdirSync(folder).sort()).toEqual([
      '.gitignore',
      'swarm.key',
      'swarm.schema.json',
      'swarm.yaml',
    ]);
  });

  test('--json says the same', async () => {
    const { code, document, row } = await rowsOf(...at(broker.url));
    expect([code, document.schemaVersion, document.ok]).toEqual([0, 1, true]);
    expect(row('key')).toMatchInlineSnapshot(`
      {
        "check": "key",
        "detail": "swarm.key is valid",
        "mend": null,
        "status": "ok",
      }
    `);
  });

  test('a broker that is down ends it with 4', async () => {
    const port = await freePort();
    const { code, stderr, document, row } = await rowsOf(
      ...at(broker.url),
      '--set',
      `radio.mqtt=mqtt://me:secret@127.0.0.1:${port}`,
    );
    expect([code, document.ok]).toEqual([4, false]);
    expect(row('radio')).toEqual({
      check: 'radio',
      status: 'fail',
      detail: expect.stringContaining(`mqtt://127.0.0.1:${port}`),
      mend: expect.any(String),
    });
    expect(row('telemetry')?.status).toBe('ok');
    expect(stderr).toMatchInlineSnapshot(`
      "roost: a member cannot run on this machine; fix these checks: radio
      "
    `);
  });

  test('a broker that gives all connections of a user one id', async () => {
    const strict = await startMosquitto({ lines: ['use_username_as_clientid true'] });
    onTestFinished(() => strict.dispose());
    const url = strict.url.replace('//', '//r1@');
    const { code, row } = await rowsOf(...at(url));

    expect(code).toBe(4);
    expect(row('radio, telemetry')).toMatchObject({
      status: 'fail',
      mend: expect.stringContaining('use_username_as_clientid'),
    });
  });

  test('a server that never answers is waited for three seconds', async () => {
    const silent = createServer((socket) => socket.on('error', () => {}));
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void silent.close());
    const { port } = silent.address() as { port: number };
    const { code, row } = await rowsOf(...at(`mqtt://127.0.0.1:${port}`));
    expect(code).toBe(4);
    expect(row('radio, telemetry')?.detail.replace(`:${port}`, ':PORT')).toMatchInlineSnapshot(
      `"mqtt://127.0.0.1:PORT did not respond within 3 s"`,
    );
  });

  test('a bad configuration ends it with 3, and the machine is looked at all the same', async () => {
    const { code, document, row } = await rowsOf('--set', 'timing=lna');
    expect([code, document.ok, row('node')?.status]).toEqual([3, false, 'ok']);
    expect(row('swarm')).toMatchObject({
      status: 'fail',
      detail: expect.stringMatching(/^--set timing=lna: /),
      mend: expect.stringContaining("'lan'"),
    });
  });

  test('a key that others may read', async () => {
    const open = join(elsewhere, 'open.key');
    writeFileSync(open, readFileSync(join(folder, 'swarm.key')), { mode: 0o644 });
    const { code, row } = await rowsOf(...at(broker.url), '--set', `key.file=${open}`);
    expect([code, row('key')?.mend]).toEqual([3, expect.stringContaining(`chmod 600 ${open}`)]);
  });

  test('without a swarm file it looks at the machine', async () => {
    const { code, stdout } = await roostHere(['doctor'], { cwd: elsewhere });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^warn +swarm .*swarm\.yaml/m)]);
  });
});

describe('rows', () => {
  const machine = {
    nodeVersion: '24.21.0',
    pinnedNode: '24.21.0',
    platform: 'linux',
    architecture: 'arm64',
  };

  test('node', () => {
    expect(nodeRow(machine).status).toBe('ok');
    expect(nodeRow({ ...machine, nodeVersion: '24.9.0' })).toMatchInlineSnapshot(`
      {
        "check": "node",
        "detail": "24.9.0 (tested version: 24.21.0)",
        "mend": "use the bundled Node.js: run bin/roost in a checkout after npm ci, or install the package built for this board",
        "status": "warn",
      }
    `);
    expect(nodeRow({ ...machine, nodeVersion: '20.20.2' }).status).toBe('fail');
  });

  test('machine', () => {
    expect(architectureRow(machine).status).toBe('ok');
    expect(architectureRow({ ...machine, architecture: 'arm' })).toMatchInlineSnapshot(`
      {
        "check": "machine",
        "detail": "linux on arm is not a tested platform",
        "mend": "use 64-bit Linux on robots, for example a Raspberry Pi 3 or later with a 64-bit OS",
        "status": "warn",
      }
    `);
  });

  test('clock', () => {
    const fine = { stepMicroseconds: 0.04, uptimeSeconds: 100, awakeSeconds: 99.99 };
    expect(clockRow(fine)).toMatchInlineSnapshot(`
      {
        "check": "clock",
        "detail": "resolution 0.0 us; suspend can be detected",
        "mend": null,
        "status": "ok",
      }
    `);
    expect(clockRow({ ...fine, awakeSeconds: 40 })).toMatchInlineSnapshot(`
      {
        "check": "clock",
        "detail": "resolution 0.0 us; detected 60 s of suspend since boot",
        "mend": null,
        "status": "ok",
      }
    `);
    expect(clockRow({ ...fine, uptimeSeconds: 50 }).status).toBe('warn');
    expect(clockRow({ ...fine, stepMicroseconds: 4000 }).status).toBe('warn');
  });

  test('ports', () => {
    const devices = join(folder, 'dev');
    expect(portsRow(devices)).toMatchInlineSnapshot(`
      {
        "check": "ports",
        "detail": "no serial ports",
        "mend": null,
        "status": "ok",
      }
    `);
    mkdirSync(join(devices, 'serial/by-id'), { recursive: true });
    for (const name of ['ttyUSB0', 'ttyACM1', 'tty1', 'null'])
      writeFileSync(join(devices, name), '');
    symlinkSync('../../ttyUSB0', join(devices, 'serial/by-id/usb-FTDI'));
    expect(portsRow(devices, () => true)).toEqual({
      check: 'ports',
      status: 'ok',
      detail: `${devices}/serial/by-id/usb-FTDI, ${devices}/ttyACM1`,
      mend: null,
    });
    const denied = portsRow(devices, (path) => !path.includes('ACM'));
    expect({ ...denied, detail: denied.detail.replace(folder, '') }).toMatchInlineSnapshot(`
      {
        "check": "ports",
        "detail": "permission denied for /dev/ttyACM1",
        "mend": "run sudo usermod -aG dialout $USER, then log in again",
        "status": "warn",
      }
    `);
  });

  test('state', () => {
    const state = join(folder, 'a/b/state');
    expect(stateRow(state, 1e6)).toMatchObject({
      status: expect.stringMatching(/ok|warn/),
      detail: expect.stringContaining(state),
    });
    expect(stateRow(folder, 0).status).toBe('warn');
    const blocked = join(folder, 'swarm.yaml/state');
    const { status, detail } = stateRow(blocked, 25);
    expect(status).toBe('fail');
    expect(detail.replace(`${folder}/`, '')).toMatchInlineSnapshot(
      `"cannot write to swarm.yaml/state (will be created): ENOTDIR"`,
    );
    expect(readdirSync(folder).filter((name) => name.startsWith('.roost'))).toEqual([]);
  });
});
