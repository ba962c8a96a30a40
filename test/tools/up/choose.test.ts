// Which members of a swarm file can live on a machine, with machines that are only pretended.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones } from '../../../firmware/config/load.ts';
import { chooseMembers, type Machine } from '../../../tools/up/choose.ts';
import { normalize, rejectionOf } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
const COMMON = 'key: { file: ./swarm.key }\nradio: { mqtt: "mqtt://localhost" }\n';
const ONE_ZONE = `swarm: orchard\nzone: main\n${COMMON}`;
const PC: Machine = {
  exists: () => false,
  mayOpen: () => true,
  hasPins: false,
  whoRuns: async () => null,
  bindError: async () => null,
};

async function choose(
  text: string,
  { ids = [], ...machine }: Partial<Machine> & { ids?: string[] } = {},
) {
  writeFileSync(file, text);
  const asked = { zones: loadZones(file, { env: {} }), file, set: ['queue.maxOvertakes=3'], ids };
  const { here, leftOut, lostLinks, needBroker } = await chooseMembers(asked, {
    ...PC,
    ...machine,
  });
  return {
    here,
    lostLinks: [...lostLinks],
    needsBroker: needBroker.size > 0,
    ids: here.map(({ id }) => id),
    leftOut: Object.fromEntries(leftOut),
  };
}

test('virtual members run on any machine, and a pad without a controller has no process', async () => {
  const text = `${ONE_ZONE}robots: [{ id: r1, board: virtual }, { id: r2, board: virtual }]
pads: [{ id: p1, board: virtual }, { id: p2, board: virtual, guard: robots }]\n`;
  const { ids, here, leftOut } = await choose(text);
  expect([ids, leftOut]).toEqual([['r1', 'r2', 'p1'], {}]);
  expect(here[2]).toMatchObject({
    ...{ role: 'pad', args: ['p1', '-c', file, '--set', 'queue.maxOvertakes=3'] },
  });
  expect((await choose(text, { ids: ['p1', 'r2', 'p1'] })).ids).toEqual(['p1', 'r2']);
  expect(normalize(await rejectionOf(choose(text, { ids: ['r3'] })))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/swarm.yaml: unknown member 'r3'; did you mean 'r1'? (robots: r1, r2; pads: p1, p2)"`,
  );
  expect(normalize(await rejectionOf(choose(text, { ids: ['p2'] })))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/swarm.yaml: pad p2 has no controller to run (guard: robots); start only the robots, or set guard: controller in the swarm file"`,
  );
});

test('a member with a real board runs only where its port exists', async () => {
  const text = `${ONE_ZONE}robots:
  - { id: r1, board: { johnny-five: firmata, port: /dev/one } }
  - { id: r2, board: { johnny-five: firmata, port: /dev/two } }
  - { id: r3, board: { johnny-five: gpio } }
pads: [{ id: p1, board: { johnny-five: firmata, port: /dev/three } }]\n`;
  const exists = (path: string) => path !== '/dev/one';
  const mayOpen = (path: string) => path !== '/dev/two';
  const { ids, leftOut } = await choose(text, { exists, mayOpen });
  expect(normalize([ids, leftOut])).toMatchInlineSnapshot(`
    [
      [
        "p1",
      ],
      {
        "r1": "board not found at /dev/one; to simulate it, first run: roost board -c <scratch>/swarm.yaml",
        "r2": "permission denied for /dev/two; run sudo usermod -aG dialout $USER, then log in again",
        "r3": "the board setting requires the GPIO pins of a Raspberry Pi, which this machine does not have",
      },
    ]
  `);
  expect((await choose(text, { exists, mayOpen, hasPins: true })).ids).toEqual(['r3', 'p1']);
});

test('a port that all members share goes to the named member', async () => {
  const board = '{ johnny-five: firmata, port: /dev/ttyACM0 }';
  const text = `${ONE_ZONE}robots: [{ id: r1, board: ${board} }, { id: r2, board: ${board} }]
pads: [{ id: p1, board: virtual }]\n`;
  const exists = () => true;
  const { ids, leftOut } = await choose(text, { exists });
  expect(ids).toEqual(['p1']);
  expect(normalize(leftOut.r2)).toMatchInlineSnapshot(
    `"only one member can use /dev/ttyACM0; specify the member that runs on this machine, for example: roost up r1 -c <scratch>/swarm.yaml"`,
  );
  expect((await choose(text, { exists, ids: ['r2'] })).ids).toEqual(['r2']);
});

test('a running member is not started again', async () => {
  const text = `${ONE_ZONE}robots: [{ id: r1, board: virtual }]\npads: [{ id: p1, board: virtual }]\n`;
  const whoRuns = async (_state: string, id: string) => (id === 'p1' ? 'process 7' : null);
  const { ids, leftOut } = await choose(text, { whoRuns });
  expect(normalize([ids, leftOut])).toMatchInlineSnapshot(`
    [
      [
        "r1",
      ],
      {
        "p1": "already running as process 7",
      },
    ]
  `);
});

test('each identical robot has a separate state directory and radio port', async () => {
  const radio = '{ serial: { driver: transparent, path: ./ports/%id } }';
  const text = `${ONE_ZONE}robots: 2\npads: [{ id: p1, board: virtual }]\n`.replace(
    /radio: .*/,
    `radio: ${radio}`,
  );
  const { ids, here } = await choose(text, { exists: () => true });
  expect(ids).toEqual(['board-1', 'board-2', 'p1']);
  expect(here[1]).toMatchObject({
    ...{ role: 'robot', env: { ROOST_STATE: join(folder, 'state/board-2') } },
    args: ['-c', file, '--set', 'queue.maxOvertakes=3', '--set'].concat(
      `radio.serial.path=${join(folder, 'ports/robot-2')}`,
    ),
  });
  expect(normalize(await rejectionOf(choose(text, { ids: ['robot-2'] })))).toMatchInlineSnapshot(
    `"ConfigError: <scratch>/swarm.yaml: cannot start a robot as robot-2, because identical robots get their IDs automatically; use the names board-1 to board-2 instead"`,
  );
});

test('a visitor of many zones is started once', async () => {
  const text = `swarm: halls\n${COMMON}robots:
  - { id: "%zone-r1", board: virtual }
  - { id: courier, visitor: true, board: virtual }
pads: [{ id: "%zone-p1", board: virtual }]\nzones:\n  east:\n  west:\n`;
  expect((await choose(text)).ids.toSorted()).toEqual([
    'courier',
    'east-p1',
    'east-r1',
    'west-p1',
    'west-r1',
  ]);
});

const SERIAL = '{ serial: { driver: transparent, path: /ports/%id } }';
const LOOPBACK = '{ udp: { r1: "127.0.0.1:7441", p1: "127.0.0.1:7442" } }';

function withRadio(radio: string): string {
  const members = 'robots: [{ id: r1, board: virtual }]\npads: [{ id: p1, board: virtual }]\n';
  return ONE_ZONE.replace(/radio: .*/, `radio: ${radio}`) + members;
}

test('a member starts while one of its links is usable', async () => {
  const lostLinks = [[expect.stringContaining('radio not found at /ports/%id'), ['r1', 'p1']]];
  const ids = ['r1', 'p1'];
  const withBroker = withRadio(`[{ mqtt: "mqtt://localhost" }, ${SERIAL}]`);
  expect(await choose(withBroker)).toMatchObject({ ids, lostLinks, needsBroker: true });
  const plugged = await choose(withBroker, { exists: () => true });
  expect(plugged).toMatchObject({ ids, lostLinks: [], needsBroker: false });
  const withUdp = withRadio(`[${SERIAL}, ${LOOPBACK}]`);
  expect(await choose(withUdp)).toMatchObject({ ids, lostLinks, needsBroker: false });
  const bindError = async (_: unknown, __: unknown, port: number) =>
    port === 7442 ? 'EADDRINUSE' : null;
  expect(await choose(withUdp, { bindError })).toMatchObject({
    ids: ['r1'],
    leftOut: { p1: expect.stringMatching(/radio not found at .*127.0.0.1:7442 is in use/) },
  });
});

test('only one member can use the UDP port of a swarm of boards', async () => {
  const text = withRadio('{ udp: "%id.local:7440" }');
  expect((await choose(text)).leftOut.r1).toContain('only one member can use UDP port 7440');
  expect((await choose(text, { ids: ['r1', 'p1'] })).ids).toEqual([]);
  expect((await choose(text, { ids: ['p1'] })).ids).toEqual(['p1']);
});
