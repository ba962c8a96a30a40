import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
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
  test('lists every check of a healthy machine, and leaves no files', async () => {
    const { code, stdout, stderr } = await doctor(...at(broker.url));
    expect([code, stderr]).toEqual([0, '']);
    // Which of these there are is up to the machine.
    const onBoardsOnly =
      /^(board|release|member|power|temperature|memory|watchdog|wifi|root|gpio|i2c)$/;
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

  test('--json reports the checks as rows', async () => {
    const { code, document, row } = await rowsOf(...at(broker.url));
    expect([code, document.schemaVersion, document.ok]).toEqual([0, 1, true]);
    expect(row('key')).toEqual({
      check: 'key',
      status: 'ok',
      detail: expect.stringContaining('swarm.key'),
      mend: null,
    });
  });

  test('exits with 4 if a broker is down', async () => {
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
    expect(stderr).toMatch(/^roost: .*\bradio\b/);
  });

  test('fails a broker that uses the user name as the client ID', async () => {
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

  test('exits with 3 for an invalid swarm file, and still checks the machine', async () => {
    const { code, document, row } = await rowsOf('--set', 'timing=lna');
    expect([code, document.ok, row('node')?.status]).toEqual([3, false, 'ok']);
    expect(row('swarm')).toMatchObject({
      status: 'fail',
      detail: expect.stringMatching(/^--set timing=lna: /),
      mend: expect.stringContaining("'lan'"),
    });
  });

  test('exits with 3 if other users can read the key', async () => {
    const open = join(elsewhere, 'open.key');
    writeFileSync(open, readFileSync(join(folder, 'swarm.key')), { mode: 0o644 });
    const { code, row } = await rowsOf(...at(broker.url), '--set', `key.file=${open}`);
    expect([code, row('key')?.mend]).toEqual([3, expect.stringContaining(`chmod 600 ${open}`)]);
  });

  test('warns and checks only the machine if there is no swarm file', async () => {
    const { code, stdout } = await roostHere(['doctor'], { cwd: elsewhere });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^warn +swarm .*swarm\.yaml/m)]);
  });
});
