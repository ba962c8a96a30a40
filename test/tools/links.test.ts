/** `init`, `check`, `ether` and `member add` with UDP, lists of links and the charging rules. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../firmware/config/load.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/levels.ts';
import { roostHere } from '../bin/roost-here.ts';
import { scratchFolder } from '../support/scratch.ts';
import { linkSwarm } from './link-swarm.ts';

const scratch = scratchFolder();
const HUB = { mqtt: 'mqtt://hub:1883' };
const UDP = { udp: '%id.local:7440' };
const LOOPBACK = { udp: { r1: '127.0.0.1:7441', r2: '127.0.0.1:7442', p1: '127.0.0.1:7443' } };

describe('init', () => {
  async function init(...args: string[]) {
    const cwd = mkdtempSync(join(scratch, 'init-'));
    const { code, stdout } = await roostHere(['init', '--robots', '2', ...args], { cwd });
    expect(code).toBe(0);
    return { stdout, config: loadSwarm(join(cwd, 'swarm.yaml'), { env: {} }) };
  }

  test.each([
    [[], [LOOPBACK], 'lan'],
    [['--board', 'program'], [LOOPBACK], 'wifi'],
    [['--board', 'uno'], [UDP], 'wifi'],
    [['--guard', 'robots'], [{ udp: { ...LOOPBACK.udp, p1: undefined } }], 'lan'],
    [['--broker', HUB.mqtt], [HUB, LOOPBACK], 'lan'],
    [['--broker', HUB.mqtt, '--board', 'pi'], [HUB, UDP], 'wifi'],
  ])('--radio udp %j', async (args, links, timingProfile) => {
    const { config } = await init('--radio', 'udp', ...args);
    expect([config.links, config.timingProfile]).toEqual([links, timingProfile]);
    expect(config.telemetry?.urls).toEqual(links.length > 1 ? [HUB.mqtt] : undefined);
    expect(config.warnings).toBeUndefined();
  });

  test('writes the largest swarm over UDP', async () => {
    const { config } = await init('--radio', 'udp', '--robots', '64', '--pads', '12');
    expect(Object.keys(config.links[0]!.udp!)).toHaveLength(76);
  });

  test('says what to replace before a program is deployed', async () => {
    const { stdout } = await init('--radio', 'udp', '--board', 'program');
    expect(stdout).toContain('replace the UDP addresses with udp: "%id.local:7440". Then run:');
  });

  test('writes the recommended charging levels', async () => {
    expect((await init()).config.charging).toEqual({ ...RECOMMENDED_CHARGING, offDock: 'cable' });
  });
});

describe('check', () => {
  const rowsOf = (stdout: string, names: string) =>
    stdout.match(new RegExp(`^ {2}(${names}) .*`, 'gm'));
  const serial = { serial: { driver: 'transparent', path: '/dev/ttyUSB0' } };
  const radio = [{ mqtt: 'mqtt://me:secret@hub' }, UDP, serial];

  test('describes every link and node, without passwords', async () => {
    const { roost } = linkSwarm(scratch, radio, {
      telemetry: { mqtt: ['mqtt://a', 'mqtt://me:secret@b'] },
      pads: [{ id: 'p1', board: 'virtual', relay: true }],
    });
    const [text, json] = [await roost('check'), await roost('check', '--json')];
    expect(rowsOf(text.stdout, 'radio|redundancy|telemetry')).toMatchInlineSnapshot(`
      [
        "  radio       mqtt://hub:1883",
        "  radio       UDP at %id.local:7440",
        "  radio       transparent plain at /dev/ttyUSB0, 9600 baud, repeated by p1",
        "  redundancy  every frame is sent on all 3 links, and one working link is enough",
        "  telemetry   mqtt://a:1883 or mqtt://b:1883",
      ]
    `);
    expect(JSON.parse(json.stdout)).toMatchObject({
      radio: HUB,
      links: [HUB, UDP, serial],
      telemetry: { mqtt: 'mqtt://a:1883', urls: ['mqtt://a:1883', 'mqtt://b:1883'] },
    });
    expect(text.stdout + json.stdout).not.toContain('secret');
  });

  test('promises no redundancy for a smart plug', async () => {
    const pads = [{ id: 'p1', board: { plug: 'shelly', topic: 'barn' } }];
    const { stdout } = await linkSwarm(scratch, [HUB, UDP], { pads }).roost('check');
    expect(stdout).toContain('one working link is enough, but smart plugs (p1) need their broker');
  });

  test('describes the links of each zone', async () => {
    const { roost } = linkSwarm(scratch, HUB, {
      zone: undefined,
      robots: [{ id: '%zone-r1', board: 'virtual' }],
      pads: [{ id: '%zone-p1', board: 'virtual' }],
      zones: { east: {}, west: { radio: [HUB, UDP] } },
    });
    expect(rowsOf((await roost('check')).stdout, 'east|west')).toMatchInlineSnapshot(`
      [
        "  east  east-r1  east-p1  mqtt://hub:1883",
        "  west  west-r1  west-p1  mqtt://hub:1883 + UDP at %id.local:7440",
      ]
    `);
  });

  test('describes the charging rules', async () => {
    const small = { board: 'virtual', charging: { requestBelow: 45 }, pads: ['p1'] };
    const { roost } = linkSwarm(scratch, HUB, {
      robots: [
        { id: 'r1', ...small },
        { id: 'r2', ...small },
        { id: 'r3', board: 'virtual' },
        { id: 'r4', board: 'virtual', charging: { offDock: 'onboard' } },
      ],
      charging: {
        topUpBelow: 55,
        timeZone: 'Europe/Berlin',
        schedule: [{ from: '22:00', to: '06:00', days: ['sun', 'mon'], chargeTo: 100 }],
      },
    });
    const { stdout } = await roost('check');
    expect(rowsOf(stdout, 'top-up|schedule|per robot')).toMatchInlineSnapshot(`
      [
        "  top-up     at or below 55 %, if no other robot needs the pad",
        "  schedule   sun, mon 22:00 to 06:00 (Europe/Berlin): chargeTo 100 %",
        "  per robot  r1, r2: requestBelow 45 %, uses only p1",
        "  per robot  r4: offDock onboard",
      ]
    `);
  });
});

test('ether explains that a swarm has no serial link', async () => {
  const { code, stderr } = await linkSwarm(scratch, [HUB, UDP]).roost('ether');
  expect([code, stderr]).toEqual([3, expect.stringContaining('only MQTT and UDP')]);
});

describe('member add', () => {
  const FIXED = { udp: { r1: '10.0.0.1:7440', r2: '10.0.0.2:7440', p1: '10.0.0.3:7440' } };
  const NAMED = { udp: { r1: 'r1.lan:7440', r2: 'r2.lan:7440', p1: 'p1.lan:7440' } };
  const telemetry = { telemetry: HUB };

  test.each([
    [LOOPBACK, [], '127.0.0.1:7444', 'roost robot r3'],
    [[HUB, NAMED], [], 'r3.lan:7440', '--ssh pi@r3.lan'],
    [FIXED, ['--address', '10.0.0.9:7440'], '10.0.0.9:7440', '--ssh pi@10.0.0.9'],
  ])('gives the robot an address in %j', async (radio, args, address, step) => {
    const { roost, config } = linkSwarm(scratch, radio, telemetry);
    const { code, stdout } = await roost('member', 'add', 'r3', ...args);
    expect([code, stdout]).toEqual([0, expect.stringContaining(step)]);
    expect(config().links.at(-1)!.udp).toMatchObject({ r3: address });
  });

  test.each([
    [FIXED, [], 'add --address HOST:7440'],
    [FIXED, ['--address', '10.0.0.1:7440'], 'the same UDP address'],
    [FIXED, ['--address', '10.0.0.9'], 'the port is missing'],
    [UDP, ['--address', '10.0.0.9:7440'], 'omit --address'],
    [HUB, ['--address', '10.0.0.9:7440'], 'no link with addresses'],
  ])('leaves %j unchanged for %j', async (radio, args, message) => {
    const { roost, file } = linkSwarm(scratch, radio);
    const before = readFileSync(file, 'utf8');
    const { code, stderr } = await roost('member', 'add', 'r3', ...args);
    expect([code, stderr]).toEqual([3, expect.stringContaining(message)]);
    expect(readFileSync(file, 'utf8')).toBe(before);
  });

  test('keeps the layout of the addresses, also in a zone', async () => {
    const { roost, file } = linkSwarm(scratch, HUB);
    const text = (added: string, pad: string) => `swarm: farm
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://hub" }
zones:
  west: { robots: [{ id: r9, board: virtual }], pads: [{ id: p9, board: virtual }] }
  east:
    radio:
      - udp:
          r1: 127.0.0.1:7441
          p1: 127.0.0.1:7442 # the pad${added}
      - mqtt: mqtt://hub
    robots: [{ id: r1, board: virtual }]
    pads: [{ id: p1, board: virtual }${pad}]
`;
    writeFileSync(file, text('', ''));
    const { stdout } = await roost('member', 'add', 'p2', '--pad', '--like', 'p1', '--json');
    expect(JSON.parse(stdout).address).toBe('127.0.0.1:7443');
    expect(readFileSync(file, 'utf8')).toBe(
      text('\n          p2: "127.0.0.1:7443"', ', { id: p2, addedAfter: p1, board: virtual }'),
    );
  });

  test('a pad without a controller needs no address', async () => {
    const udp = { ...FIXED.udp, p1: undefined };
    const pads = [{ id: 'p1', board: 'virtual', guard: 'robots' }];
    const { roost, config } = linkSwarm(scratch, { udp }, { pads });
    expect((await roost('member', 'add', 'p2', '--pad')).code).toBe(0);
    expect(config().links).toEqual([{ udp }]);
  });

  test('copies the levels and pads of a robot, and warns of a pad that none fits', async () => {
    const own = { charging: { requestBelow: 45 }, pads: ['p1'] };
    const robots = [{ id: 'r1', board: 'virtual', ...own }];
    const { roost, config } = linkSwarm(scratch, HUB, { robots });
    await roost('member', 'add', 'r2');
    expect(config().charging.robots?.[1]).toEqual({ id: 'r2', requestBelow: 45, pads: ['p1'] });
    expect((await roost('member', 'add', 'p2', '--pad')).stderr).toContain(
      'no robot is allowed to use p2',
    );
  });
});
