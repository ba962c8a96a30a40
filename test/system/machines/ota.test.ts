// An update over MQTT in a whole machine: the real release, its units and its guard; then a bad build and a
// broken program, which are rolled back.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { newKeyText, writeNewSecret } from '../../../firmware/settings/key.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { PROGRAM_LIST, programList } from '../../../tools/flash/program/program-files.ts';
import { etcTar } from '../../../tools/shell/tar-stream.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { type RunningProcess, run } from '../../integration/processes/run.ts';
import { variantOf } from '../../support/fake-release.ts';
import { freePort } from '../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Machine, makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { realRelease } from './release.ts';
import { PYTHON_BOARD } from './root.ts';

const EXAMPLES = join(import.meta.dirname, '../../../examples');
const scratch = scratchFolder();
const file = join(scratch, 'swarm.yaml');
let mosquitto: Mosquitto;
let machine: Machine;
let others: RunningProcess[] = [];

const say = (line: string) => console.log(`ota: ${line}`);

beforeAll(async () => {
  machine = makeMachine({ root: PYTHON_BOARD, name: 'ota', network: 'own' });
  const port = await freePort();
  mosquitto = await startMosquitto({ lines: [`listener ${port} 0.0.0.0`] });
  const keygen = await roost(['keygen', '--release', join(scratch, 'release.key')]);
  const url = `mqtt://${machine.host}:${port}`;
  writeFileSync(
    file,
    `swarm: orchard\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "${url}" }\n` +
      `telemetry: { mqtt: "${url}" }\n${keygen.stdout}` +
      'robots: [{ id: r1, board: { program: [python3, ./drive.py] } }, { id: r2, board: virtual }]\n' +
      'pads: [{ id: p1, board: virtual }]\n',
  );
  for (const name of ['drive.py', 'motors.py', 'hardware.py'])
    cpSync(join(EXAMPLES, name), join(scratch, name));
  writeNewSecret(join(scratch, 'swarm.key'), newKeyText());
  await machine.boot();
  others = [
    run('r2', [ROOST, 'robot', 'r2', '-c', file]),
    run('p1', [ROOST, 'pad', 'p1', '-c', file]),
  ];
});

afterAll(async () => {
  for (const child of others) child.signal('SIGKILL');
  await mosquitto?.dispose();
});

/** As from a card: the package, then the configuration. */
async function install(deb: string, id: string): Promise<void> {
  machine.copyIn(deb, '/root/roost.deb');
  await machine.run('dpkg -i /root/roost.deb');
  const { files, program } = etcFilesOf({ config: file, set: [], id: 'r1' });
  const list = { path: PROGRAM_LIST, content: programList(program.files) };
  const programEtc = [list, ...program.files].map((one) => ({ ...one, isSecret: false }));
  writeFileSync(join(scratch, 'etc.tar'), etcTar([...files, ...programEtc]));
  machine.copyIn(join(scratch, 'etc.tar'), '/root/etc.tar');
  const slots = '/opt/roost/guard/slots';
  await machine.run(`${slots} try "$(${slots} deploy ${id} --etc </root/etc.tar)"`);
}

async function flash(...argv: string[]) {
  const beganMs = performance.now();
  const all = ['flash', 'r1', '--ota', '-c', file, '--json', ...argv];
  const { code, stdout, stderr } = await roost(all);
  const seconds = ((performance.now() - beganMs) / 1000).toFixed(1);
  return { code, stderr, seconds, document: JSON.parse(stdout || 'null') };
}

/** The member reports a verdict before it clears its folder. */
async function isClear(): Promise<boolean> {
  const left = await machine.run('ls -A /var/lib/roost/update /var/lib/roost/update/files');
  return !/order|ready|[0-9a-f]{64}/.test(left);
}

test('an update over MQTT is installed, and a build that exits is rolled back', async () => {
  const { tree, deb } = await realRelease();
  await install(deb, tree.id);
  expect(await machine.run('systemctl is-active roost-robot roost-update.path')).toMatch(
    /^active\nactive/,
  );

  // A trial requires of the new release only what the old one had reached.
  const health = () => machine.run('cat /run/roost/health');
  await poll('the member joins', async () => (await health()).includes('radio=joined'));

  const next = variantOf(tree.folder, join(scratch, 'next'), (at) =>
    writeFileSync(join(at, 'LICENSES'), `another text\n${'x'.repeat(700_000)}\n`),
  );
  const good = await flash('--image', next);
  const journal = good.code === 0 ? '' : await machine.run('journalctl -b -n 100 --no-pager');
  expect(good.code, good.stderr + journal).toBe(0);
  expect(good.document).toMatchObject({ id: 'r1', verdict: 'good' });
  expect(good.document.bytes).toBeGreaterThan(700_000);
  expect(good.document.bytes).toBeLessThan(800_000);
  say(`an update of one file, ${good.document.bytes} bytes: ${good.seconds} s`);
  expect(await machine.run('readlink -f /opt/roost/current/release')).toContain(
    good.document.release,
  );
  expect(await health()).toMatch(/radio=joined/);
  await poll('the update folder is clear', isClear);

  const bad = variantOf(tree.folder, join(scratch, 'bad'), (at) => {
    const whole = readFileSync(join(at, 'bin/roost'), 'utf8').replace(
      '\n',
      '\n[ "$1" != robot ] || { echo "no such pin" >&2; exit 7; }\n',
    );
    writeFileSync(join(at, 'bin/roost'), whole);
  });
  const taken = await flash('--image', bad);
  expect(taken.code, taken.stderr).toBe(5);
  expect(taken.document).toMatchObject({ verdict: 'rolled-back' });
  expect(taken.document.error).toMatch(/\b7\b/);
  say(
    `a build that ends at start was taken back in ${taken.seconds} s, and said: ${taken.document.error}`,
  );
  expect(await machine.run('readlink -f /opt/roost/current/release')).toContain(
    good.document.release,
  );
});

test('a changed program arrives, and a broken one is rolled back with its error', async () => {
  const image = ['--image', join(scratch, 'next')];
  const motors = join(scratch, 'motors.py');
  const working = readFileSync(motors, 'utf8').replace('LIMIT_S = 60', 'LIMIT_S = 50');
  const deployed = () => machine.run('cat /etc/roost/motors.py');
  await poll('the update folder is clear', isClear);
  writeFileSync(motors, working);
  const good = await flash(...image);
  expect(good.code, good.stderr).toBe(0);
  expect(good.document).toMatchObject({ verdict: 'good', bytes: Buffer.byteLength(working) });
  expect(good.document).not.toHaveProperty('outdated');
  expect(await deployed()).toContain('LIMIT_S = 50');

  writeFileSync(motors, `import no_such_motor\n${working}`);
  const broken = await flash(...image);
  expect(broken.code, broken.stderr).toBe(5);
  expect(broken.stderr).toContain("ModuleNotFoundError: No module named 'no_such_motor'");
  expect(await deployed()).not.toContain('no_such_motor');
  say(
    `a changed program: ${good.seconds} s; a broken one: ${broken.seconds} s, ${broken.document.error}`,
  );
});
