// A board has one address, from which SSH, UDP, the broker and its certificate follow.

import { X509Certificate } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isSshTemplate, loadSwarm, loadZones } from '../../../firmware/config/index.ts';
import { hostToDial } from '../../../firmware/mqtt/tcp.ts';
import { ExitError } from '../../../tools/cli/errors.ts';
import { guardWarnings } from '../../../tools/doctor/checked-swarm.ts';
import { etcOf } from '../../../tools/flash/run/load.ts';
import { parseAddresses } from '../../../tools/init/addresses.ts';
import { addToFile } from '../../../tools/members/add-to-file.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { stage } from '../broker/mosquitto/stage.ts';

const { path, read } = stage();
const LIST = 'r1=pi@10.0.0.3,r2=me@red.lan:2222,p1=pi@10.0.0.2';
const UDP = { r1: '10.0.0.3:7440', r2: 'red.lan:7440', p1: '10.0.0.2:7440' };

const init = (options: string) =>
  roostHere(`init --robots 2 --hub p1 ${options}`.trim().split(' '), { cwd: path() });
const load = (...set: string[]) => loadSwarm(path('swarm.yaml'), { set });
const edit = (from: string | RegExp, to: string) =>
  writeFileSync(path('swarm.yaml'), read('swarm.yaml').replace(from, to));

function onBoard(id: string, name: string, set: string[] = []): string {
  const { files } = etcOf({ config: path('swarm.yaml'), set, waitMs: 0 }, id);
  return String(files.find((file) => file.path === name)!.content);
}

test.each([
  ['', 'p1.local', '%id.local:7440'],
  ['--ssh pi@%id.lan:2222', 'p1.lan', '%id.lan:7440'],
  [`--ssh ${LIST}`, '10.0.0.2', UDP],
  [`--ssh ${LIST} --board turtlebot4`, '10.0.0.2', UDP],
  ['--ssh 10.0.0.3 --ssh red.lan --ssh 10.0.0.2', '10.0.0.2', UDP],
  ['--ssh pi@10.0.0.2', '10.0.0.2', { ...UDP, r1: 'r1.local:7440', r2: 'r2.local:7440' }],
  [
    '--ssh %id.lan,p1=pi@fd00::2',
    '[fd00::2]',
    { r1: 'r1.lan:7440', r2: 'r2.lan:7440', p1: '[fd00::2]:7440' },
  ],
  ['--ssh old.lan --ssh pi@%id.lan', 'p1.lan', '%id.lan:7440'],
  ['--ssh a,b --ssh pi@%id.lan', 'p1.lan', '%id.lan:7440'],
  ['--ssh p1=10.0.0.2 --ssh %id.lan', '10.0.0.2', { ...UDP, r1: 'r1.lan:7440', r2: 'r2.lan:7440' }],
  ['--ssh r1=gate:2201,r2=gate:2202', 'p1.local', '%id.local:7440'],
])('init %s gives the boards the broker %s', async (options, host, udp) => {
  expect(await init(options)).toMatchObject({ code: 0 });
  // A TurtleBot 4 is flashed only after its dock pose has been recorded.
  edit(/p1: \{ x: 0,/g, 'p1: { x: 4,');
  const mqtt = `mqtts://${host}:8883`;
  expect(load().links).toEqual([{ mqtt }, { udp }]);
  expect(parse(onBoard('r1', 'swarm.yaml'))).toMatchObject({
    radio: [{ mqtt }, { udp }],
    telemetry: { mqtt },
  });
  const certificate = new X509Certificate(read('broker/server.crt'));
  const bare = host.replace(/[[\]]/g, '');
  expect(certificate.checkHost(bare) ?? certificate.checkIP(bare)).toBe(bare);
});

test.each(['r9=10.0.0.3', 'a,b', 'r1=a,r1=b', 'r1=a,r2=a', 'r1=-oX', 'a,'])(
  'init rejects --ssh %s, and shows a list',
  async (ssh) => {
    expect(await init(`--ssh ${ssh}`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('r1=pi@'),
    });
  },
);

test('every accepted list gives each board a valid address', async () => {
  const unit = fc.constantFrom('r1=', 'p1=', 'pi@', '%id', '10.0.0.2', ':22', ...'a,,- "\n');
  const check = (typed: string): boolean => {
    try {
      const { ssh = '', ownSsh } = parseAddresses(typed, ['r1', 'p1'], 'p1');
      return ['r1', 'p1'].every((id) => isSshTemplate(ownSsh!.get(id) ?? ssh));
    } catch (error) {
      return error instanceof ExitError;
    }
  };
  await fc.assert(fc.property(fc.string({ unit, maxLength: 6 }), check), {
    seed: 1,
    numRuns: 2000,
  });
});

test('one edit or override changes every use of an address', async () => {
  await init(`--ssh ${LIST}`);
  const links = [{ mqtt: 'mqtts://10.0.0.9:8883' }, { udp: { ...UDP, p1: '10.0.0.9:7440' } }];
  expect(parse(onBoard('r1', 'swarm.yaml', ['pads.p1.ssh=10.0.0.9'])).radio).toEqual(links);
  edit('10.0.0.2', '10.0.0.9');
  expect(load().links).toEqual(links);
});

test('a written address does not follow ssh', async () => {
  await init(`--ssh ${LIST}`);
  const links = [{ mqtt: 'mqtts://[fe80::1%hub]:8883' }, { udp: '%id.local:7440' }];
  expect(load(`radio=${JSON.stringify(links)}`).links).toEqual(links);
});

test('the placeholder for the hub requires a hub', async () => {
  await init('');
  edit(/^hub: p1/m, 'key: { file: swarm.key }\nradio: { mqtt: "mqtts://%hub" }');
  expect(() => load()).toThrow(/swarm.yaml:\d+:\d+.*names no hub/);
});

test('every zone finds a hub in the last one', async () => {
  await init(`--ssh ${LIST}`);
  const east = '{ robots: [{ id: e1, board: virtual }], pads: [{ id: e2, board: virtual }] }';
  edit('zone: main', `zones: { east: ${east}, west: {} }`);
  expect(loadZones(path('swarm.yaml')).map(({ links }) => links)).toEqual(
    ['%id.local:7440', UDP].map((udp) => [{ mqtt: 'mqtts://10.0.0.2:8883' }, { udp }]),
  );
});

test('member add needs no UDP address', async () => {
  await init(`--ssh ${LIST}`);
  const { after } = addToFile(path('swarm.yaml'), [], { id: 'r3', role: 'robot' });
  expect(after.links[1]).toEqual({ udp: { ...UDP, r3: 'r3.local:7440' } });
});

test('only the hub uses loopback, and only for its installed broker', async () => {
  await init(`--ssh ${LIST}`);
  const dial = (id: string, port: number) => {
    const variables = onBoard(id, 'member.env')
      .split('\n')
      .map((line) => line.split('='));
    return hostToDial('10.0.0.2', port, { ...Object.fromEntries(variables), ROOST_ROOT: path() });
  };
  expect(dial('p1', 8883)).toBe('10.0.0.2');
  mkdirSync(path('etc/roost-broker'), { recursive: true });
  expect([dial('p1', 8883), dial('p1', 1883), dial('r1', 8883)]).toEqual([
    '127.0.0.1',
    '10.0.0.2',
    '10.0.0.2',
  ]);
});

test.each([
  ['', 'p2 p3'],
  ['--ssh pi@10.0.0.2', 'p2 p3'],
  [`--ssh ${LIST}`, 'p2 p3'],
  ['--ssh a,b,c', 'p2 p3'],
  ['--ssh a,b,c,d,e', ''],
  [`--ssh ${LIST},p2=pi@10.0.0.2,p3=pi@10.0.0.9`, 'p2'],
  ['--ssh pi@%id.lan --board turtlebot4', 'p2 p3'],
  ['--board pi', ''],
  ['--hub r1', ''],
])("init --pads 3 %s puts '%s' on the board of p1", async (options, hosted) => {
  expect(await init(`--pads 3 ${options}`)).toMatchObject({ code: 0 });
  const pads = hosted.split(' ').filter(Boolean);
  expect(load().hostedPads ?? []).toEqual(pads.map((id) => [id, 'p1']));
  expect(onBoard('p1', 'member.env').match(/^ROOST_PADS=(.*)$/m)?.[1] ?? '').toBe(pads.join());
});

test("the hub gets the key and password of each of its pads, and no robot's", async () => {
  await init(`--pads 2 --ssh ${LIST}`);
  const secrets = (id: string) =>
    etcOf({ config: path('swarm.yaml'), set: [], waitMs: 0 }, id)
      .files.filter((file) => /\.(key|password)$/.test(file.path))
      .map((file) => file.path.split('/').at(-1));
  expect(secrets('p1')).toEqual([
    ...['monitor.password', 'p1.password', 'p2.password'],
    ...['p2.swarm.key', 'swarm.key'],
  ]);
  expect(secrets('r1')).toEqual(['r1.password', 'swarm.key']);
  expect(parse(onBoard('r1', 'swarm.yaml')).radio[1].udp).toEqual({ ...UDP, p2: '10.0.0.2:7441' });
});

test.each([
  ['', 'hub'],
  ['--board program', 'hub'],
  ['--radio hc12', 'hub'],
  ['--board uno --guard hub', 'hub'],
  ['--guard controller', 'controller'],
  ['--board uno', 'controller'],
  ['--hub r1', 'controller'],
])('init --hub p1 %s gives the pads guard: %s, without a warning', async (options, guard) => {
  expect(await init(`--pads 2 ${options}`)).toMatchObject({ code: 0 });
  expect(load().roster.pads).toMatchObject([{ guard }, { guard }]);
  expect(guardWarnings(load())).toEqual([]);
});
