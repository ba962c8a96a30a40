import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones } from '../../../../firmware/config/index.ts';
import type { FlashOptions } from '../../../../tools/flash/context.ts';
import { etcOf } from '../../../../tools/flash/run/load.ts';
import { brokerFiles } from '../../../../tools/hub/broker-files.ts';
import { NewSecrets } from '../../../../tools/hub/secrets.ts';
import { roost, run } from '../../../bin/run-roost.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const HUB = ['--hub', 'p1', '--ssh', 'pi@%id.local'];

async function init(...options: string[]) {
  const cwd = mkdtempSync(join(scratch, 'lab-'));
  const file = join(cwd, 'swarm.yaml');
  const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
  const list = () => readdirSync(cwd, { recursive: true, encoding: 'utf8' }).sort();
  const command: FlashOptions = { config: file, set: [], waitMs: 0, os: 'auto' };
  return {
    ...(await roost(['init', '--robots', '2', ...options], { cwd })),
    cwd,
    file,
    read,
    list,
    secrets: () => list().filter((name) => statSync(join(cwd, name)).mode === 0o100600),
    edit: (from: string | RegExp, to: string) =>
      writeFileSync(file, read('swarm.yaml').replace(from, to)),
    etc: (id: string) => etcOf(command, id),
  };
}

test.each([
  '--board virtual',
  '--board uno',
  '--board turtlebot4',
  '--board program --pads 2',
  '--board pi --radio hc12',
  '--board program --robots 3 --guard robots --hub r1',
])('init --hub with %s writes files that can be flashed without a warning', async (options) => {
  const lab = await init(...HUB, ...options.split(' '));
  expect(lab.code, lab.stderr).toBe(0);
  // A TurtleBot 4 is flashed only after its dock pose has been recorded.
  lab.edit(/p1: \{ x: 0,/g, 'p1: { x: 4,');
  const [config] = loadZones(lab.file);
  expect(config!.warnings).toBeUndefined();
  expect(['r2', config!.hub!].flatMap((id) => lab.etc(id).warnings)).toEqual([]);
});

test.each([
  '--hub p2',
  '--guard robots',
  '--ssh p2=pi@p2.local',
  '--broker mqtt://p1.local',
  '--mosquitto broker',
])('init --hub with %s is a usage error, and writes nothing', async (options) => {
  const lab = await init(...HUB, ...options.split(' '));
  expect([lab.code, lab.list()]).toEqual([2, []]);
});

test('each board gets only the secrets that it needs, and Git gets none', async () => {
  const lab = await init(...HUB, '--board', 'program');
  lab.edit(/^#(?=\s*notify)/m, '');
  const secretsIn = (files: readonly { content: Buffer }[]) =>
    lab
      .secrets()
      .filter((name) => files.some(({ content }) => content.includes(lab.read(name).trim())));
  const onBoard = (id: string) => secretsIn([...lab.etc(id).files, ...lab.etc(id).program.files]);
  expect(onBoard('r1')).toEqual(['broker/passwords/r1.password']);
  expect(onBoard('p1')).toEqual([
    'broker/passwords/monitor.password',
    'broker/passwords/p1.password',
    'monitor.tokens',
    'notify.url',
  ]);
  expect(secretsIn(brokerFiles(loadZones(lab.file), []))).toEqual(['broker/server.key']);
  expect(lab.secrets()).toEqual(
    expect.arrayContaining(['broker/ca.key', 'release.key', 'swarm.master']),
  );
  await run('git', ['init', '-q'], { cwd: lab.cwd });
  const ignored = await run('git', ['check-ignore', ...lab.secrets()], { cwd: lab.cwd });
  expect(ignored.stdout.trim().split('\n')).toEqual(lab.secrets());
});

test('a program with its whole folder takes no secret along, even before notify is set', async () => {
  const lab = await init(...HUB, '--board', 'program');
  lab.edit('leaveMs: 10000', 'leaveMs: 10000, files: [.]');
  const paths = lab.etc('r1').program.files.map(({ path }) => path);
  expect(paths).toContain('motors.py');
  expect(paths.filter((path) => lab.secrets().includes(path))).toEqual([]);
});

test('a folder without the passwords can replace them only together with the broker', async () => {
  const lab = await init(...HUB);
  rmSync(join(lab.cwd, 'broker/passwords'), { recursive: true });
  const before = lab.list();
  // Exit code 4 shows that the command got as far as connecting.
  for (const [args, code] of [
    ['r1', 3],
    ['--all --without p1', 3],
    ['--all', 4],
  ] as const) {
    const result = await roost(['flash', ...args.split(' ')], {
      cwd: lab.cwd,
      env: { ROOST_SSH: 'false' },
    });
    expect([result.code, lab.list()], result.stderr).toEqual([code, before]);
  }
});

test('a robot behind a gateway gets an account only if it also has an MQTT link', async () => {
  const lab = await init(...HUB, '--board', 'pi', '--radio', 'hc12');
  const accounts = () =>
    String(
      brokerFiles(loadZones(lab.file), []).find(({ path }) => path === 'roost.passwd')!.content,
    );
  expect(accounts()).not.toMatch(/^r1:/m);
  lab.edit(/^radio: (.*)/m, 'radio: [$1, { mqtt: "mqtts://p1.local:8883" }]');
  expect(accounts()).toMatch(/^r1:/m);
});

test("a new robot's password is deleted again unless it is kept", async () => {
  const lab = await init(...HUB);
  lab.edit('robots:\n', 'robots:\n  - { id: r3, board: virtual }\n');
  const before = lab.list();
  {
    using secrets = new NewSecrets();
    secrets.complete(loadZones(lab.file));
    expect(lab.secrets()).toContain('broker/passwords/r3.password');
  }
  expect(lab.list()).toEqual(before);
});

test('every board can load its copy of a file whose hub is in another zone', async () => {
  const lab = await init(...HUB);
  lab.edit(
    'zone: main',
    `zones:
  main: {}
  shed:
    robots: [{ id: r3, board: virtual }, { id: r1, board: virtual, visitor: true }]
    pads: [{ id: p2, board: virtual }]`,
  );
  new NewSecrets().complete(loadZones(lab.file));
  const hubs = ['p1', 'r1', 'r3'].map((id) => {
    const copy = join(lab.cwd, `${id}.yaml`);
    writeFileSync(copy, lab.etc(id).files.find(({ path }) => path === 'swarm.yaml')!.content);
    return loadZones(copy)[0]!.hub;
  });
  expect(hubs).toEqual(['p1', 'p1', undefined]);
});
