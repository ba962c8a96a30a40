/** `roost member add` for a new id, and `roost check` on files that contradict stored state. */
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { withListedMembers } from '../../../firmware/config/stored-numbering.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { type Durable, freshDurable, memberIds } from '../../../src/protocol/index.ts';
import { encodeDurable } from '../../../src/runtime/durable-file.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

const COMMON = `swarm: farm # ours
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://localhost:1883" }
telemetry: { mqtt: "mqtt://localhost:1883" }
`;
const HEAD = `${COMMON}zone: east\n`;
const ROBOTS = 'robots:\n  - { ids: r1..3, board: { virtual: { speed: 2 } } } # the fleet\n';
const PADS = 'pads:\n  - { id: p1, board: virtual, place: [1, 2] }\n';
const FILE = HEAD + ROBOTS + PADS;

function swarmWith(text: string | Buffer) {
  const folder = mkdtempSync(join(scratch, 'my farm '));
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, text);
  writeNewKey(join(folder, 'swarm.key'));
  return {
    folder,
    file,
    text: () => readFileSync(file, 'utf8'),
    ids: (zone?: string) => memberIds(loadSwarm(file, { zone }).roster).join(' '),
    add: (...args: string[]) => roostHere(['member', 'add', ...args], { cwd: folder }),
    check: () => roostHere(['check'], { cwd: folder }),
    store(id: string, durable: Durable): void {
      mkdirSync(join(folder, 'state'), { recursive: true });
      writeFileSync(join(folder, 'state', `${id}.state`), encodeDurable(nodeCrypto, durable));
    },
  };
}

describe('roost member add with a new id', () => {
  test('appends the member and prints the next commands', async () => {
    const swarm = swarmWith(`\uFEFF${FILE}`.replaceAll('\n', '\r\n'));
    expect((await swarm.add('r4')).stdout).toMatchInlineSnapshot(`
      "Added robot r4 to swarm.yaml, with the settings of r3:
        { id: r4, added: true, board: { virtual: { speed: 2 } } }

      Next:
      1. Flash r4, which also installs its key, or start it on this machine.
            roost flash r4 --ssh pi@r4.local
         or roost robot r4
      2. Only if you started r4 without roost flash or roost up, add it to the running swarm.
            roost member add r4

      The other members can keep running. They get the new swarm file with their next update.
      "
    `);
    expect((await swarm.add('p2', '--pad')).stdout).toMatchInlineSnapshot(`
      "Added pad p2 to swarm.yaml, with the settings of p1:
        { id: p2, addedAfter: r4, board: virtual }

      Next:
      1. Flash all members, which also installs the key on p2, or restart them on this machine. They keep their state.
            roost flash --all --ssh pi@%id.local
         or roost pad p2   # and restart the others

      You can restart the members one at a time. A robot can use p2 once it has the new swarm file.
      After its first start, p2 may wait up to 1 min 30 s before it admits a robot.
      "
    `);
    const robot = '  - { id: r4, added: true, board: { virtual: { speed: 2 } } }\n';
    const pad = '  - { id: p2, addedAfter: r4, board: virtual }\n';
    expect(swarm.text()).toBe(
      `\uFEFF${HEAD}${ROBOTS}${robot}${PADS}${pad}`.replaceAll('\n', '\r\n'),
    );
    expect(readdirSync(swarm.folder).sort()).toEqual(['swarm.key', 'swarm.yaml']);
  });

  test('never moves a member, whatever is added in which order', async () => {
    const visitor = '  - { id: v1, visitor: true, board: { program: [./drive] } }\n';
    const pads = 'pads: [{ id: p1, board: virtual, through: [way] }]\ncorridors: [{ id: way }]\n';
    const swarm = swarmWith(HEAD + ROBOTS + visitor + pads);
    let expected = 'r1 r2 r3 p1 way v1';
    for (const id of ['p2', 'r4', 'r5', 'p3', 'p4', 'r6']) {
      expect((await swarm.add(id, ...(id.startsWith('p') ? ['--pad'] : []))).stderr).toBe('');
      expected += ` ${id}`;
      expect(swarm.ids()).toBe(expected);
    }
    const { roster, boards } = loadSwarm(swarm.file);
    expect(roster.pads.map(({ id }) => id)).toEqual(['p1', 'way', 'p2', 'p3', 'p4']);
    expect(roster.pads[2]!.through).toEqual(['way']);
    expect(boards.get('r4')).toEqual(boards.get('r3'));
  });

  test('copies a real board before a virtual one, and points out an id in it', async () => {
    const real = 'robots:\n  - { id: r0, board: { socket: ./r0.sock } }\n';
    const { stdout, stderr } = await swarmWith(FILE.replace('robots:\n', real)).add('r4');
    expect(stdout).toContain('{ id: r4, added: true, board: { socket: ./r0.sock } }');
    expect(stderr).toMatch(/the board setting of r4 mentions r0/);
  });

  test('writes through a link, and only once for a pad', async () => {
    const swarm = swarmWith(FILE);
    symlinkSync('swarm.yaml', join(swarm.folder, 'my link.yaml'));
    for (const _ of [1, 2]) {
      const { stdout } = await swarm.add('p2', '--pad', '-c', 'my link.yaml');
      expect(stdout).toContain("flash --all --ssh pi@%id.local -c 'my link.yaml'");
    }
    expect(lstatSync(join(swarm.folder, 'my link.yaml')).isSymbolicLink()).toBe(true);
    expect(swarm.ids()).toBe('r1 r2 r3 p1 p2');
  });

  test('names the broker user and the key file of the newcomer', async () => {
    const broker = 'broker: { user: "%id", passwordFile: ./broker/passwords/%id.password }\n';
    const swarm = swarmWith(FILE.replace('./swarm.key', './%id.key') + broker);
    expect((await swarm.add('r4')).stdout).toContain(
      'Create the user r4 on your broker, and save its password in broker/passwords/r4.password',
    );
    mkdirSync(join(swarm.folder, 'broker'));
    writeFileSync(join(swarm.folder, 'broker/roost.acl'), '');
    const { steps } = JSON.parse((await swarm.add('r5', '--json')).stdout);
    expect(steps.flatMap(({ commands }: { commands: string[] }) => commands)).toEqual([
      'roost init -c swarm.yaml --mosquitto broker',
      'roost flash r5 --ssh pi@r5.local',
      'roost join r5 --out r5.key && roost robot r5',
      'roost member add r5',
    ]);
  });

  const ZONES = `${COMMON}robots: [{ ids: "%zone-r1..2", board: virtual }]
zones:
  east:
    pads: [{ id: e1, board: virtual }]
  west:
    robots: [{ id: w1, rank: 7, board: { program: [./drive] } }]
    pads: [{ id: wp1, board: virtual }]
`;

  test('edits only the chosen zone', async () => {
    const swarm = swarmWith(ZONES);
    await swarm.add('e2', '--pad', '--set', 'zone=east');
    expect((await swarm.add('w2', '--like', 'w1')).stdout).toContain('rank: 8, added: true');
    expect([swarm.ids('east'), swarm.ids('west')]).toEqual(['east-r1 east-r2 e1 e2', 'w1 wp1 w2']);
  });

  const PLUG = `${HEAD}${ROBOTS}pads: [{ id: p1, board: { plug: tasmota, topic: barn, broker: "mqtt://me:secret@localhost" } }]\n`;

  test('takes another board, and prints no password', async () => {
    const swarm = swarmWith(PLUG);
    const board = '{ plug: tasmota, topic: shed, broker: "mqtt://me:secret@localhost" }';
    expect((await swarm.add('p2', '--pad', '--board', board)).stdout).not.toContain('secret');
    expect(swarm.text()).toContain(`board: ${board}`);
  });

  test.each<[string, string | Buffer, string[], RegExp]>([
    ['an invalid id', FILE, ['r4: x'], /not a valid ID/],
    ['a forgotten --pad', FILE, ['p2'], /looks like the ID of a pad.*member add p2 --pad/],
    ['a robot as a pad', FILE, ['r1', '--pad'], /r1 is a robot/],
    ['an initial pad', FILE, ['p1', '--pad'], /already listed in swarm.yaml/],
    ['a rank for a pad', FILE, ['p2', '3', '--pad'], /do not have a rank/],
    ['an unknown sibling', FILE, ['r4', '--like', 'p1'], /use one of: r1, r2, r3/],
    ['an invalid board', FILE, ['r4', '--board', 'virtal'], /unchanged.*virtual/],
    [
      'a thirteenth pad',
      `${HEAD}${ROBOTS}pads: [{ ids: p1..12, board: virtual }]`,
      ['p13', '--pad'],
      /at most 12 pads.*has 13/,
    ],
    ['identical robots', `${HEAD}robots: 3\n${PADS}`, ['r4'], /takes a free slot/],
    ['a copied plug', PLUG, ['p2', '--pad'], /same plug as p1.*--board/],
    ['an ambiguous zone', ZONES, ['r9'], /--set zone=east/],
    ['a shared list', ZONES, ['r9', '--set', 'zone=east'], /copy that list to zones.east.robots/],
    [
      'an id of another zone',
      ZONES,
      ['e1', '--set', 'zone=west'],
      /used in both zone east and zone west/,
    ],
    [
      'a merged list',
      `${HEAD}${PADS}<<: { robots: [{ id: r1, board: { program: [./drive] } }] }`,
      ['r2'],
      /manually/,
    ],
    ['UTF-16', Buffer.from(`\uFEFF${FILE}`, 'utf16le'), ['r4'], /UTF-8/],
  ])('refuses %s, and leaves the file as it was', async (_, text, args, message) => {
    const swarm = swarmWith(text);
    const { code, stderr } = await swarm.add(...args);
    expect(stderr).toMatch(message);
    expect(code).not.toBe(0);
    expect(readFileSync(swarm.file)).toEqual(Buffer.from(text));
    expect(readdirSync(swarm.folder).sort()).toEqual(['swarm.key', 'swarm.yaml']);
  });
});

/** Lines in short: `r4+` was added, and `p2>r4` was added after r4. */
function fileOf(members: string): string {
  const lines = (letter: string) =>
    members
      .split(' ')
      .filter((id) => id.startsWith(letter))
      .map((id) => id.replace('+', ', added: true').replace('>', ', addedAfter: '))
      .map((id) => `  - { id: ${id}, board: virtual }\n`)
      .join('');
  return `${HEAD}robots:\n${lines('r')}pads:\n${lines('p')}`;
}

describe('roost check', () => {
  const ADDED: Durable = {
    ...freshDurable(1),
    changes: [{ epoch: 2, change: { do: 'add', place: 4, id: 'r4', rank: 4, disk: 9 } }],
  };

  async function checkAfter(before: string, after: string) {
    const swarm = swarmWith(fileOf(before));
    const durable = before.includes('r4+') ? ADDED : freshDurable(1);
    swarm.store('r1', withListedMembers(durable, loadSwarm(swarm.file).roster));
    writeFileSync(swarm.file, fileOf(after));
    return swarm.check();
  }

  test.each([
    ['r1 r2 r3 p1', 'r1 r2 r3 r4+ p1 p2>r4'],
    ['r1 r2 r3 p1', 'r1 r2 r3 p1 p2'],
    ['r1 r2 r3 r9+ p1', 'r1 r2 r3 p1'],
    ['r1 r2 r3 r4+ p1', 'r1 r2 r3 r4+ r5+ p1 p2>r4'],
  ])('accepts %s changed to %s', async (before, after) => {
    const { code, stdout } = await checkAfter(before, after);
    expect(code).toBe(0);
    expect(stdout).not.toContain('warning');
  });

  test.each([
    ['r1 r2 r3 p1', 'r1 r2 r3 r4 p1', /set added: true on its line.*member add r4/],
    ['r1 r2 r3 p1', 'r2 r1 r3 p1', /restore the order.*r1, r2, r3, p1/],
    ['r1 r2 r3 p1', 'r1 r3 p1', /r2 is missing; restore the line for r2/],
  ])('warns about %s changed to %s, which releases accepted', async (before, after, fix) => {
    const { code, stdout } = await checkAfter(before, after);
    expect(code).toBe(0);
    expect(stdout).toMatch(fix);
  });

  test.each(['r1 r2 r3 r4+ p1 p2', 'r1 r2 r3 r4 p1', 'r1 r2 r3 r5+ r4+ p1', 'r1 r2 r3 p1'])(
    'takes the numbers for %s from a state in which r4 was added',
    async (after) => {
      const { code, stdout } = await checkAfter('r1 r2 r3 r4+ p1', after);
      expect(code).toBe(0);
      expect(stdout).not.toContain('conflicts');
    },
  );

  test('finds contradictions in the state of a release that stored no list', async () => {
    const swarm = swarmWith(fileOf('r1 r2 r3 r4 p1'));
    const peers = { 3: { boot: 1, disk: 7, bootDisk: 7, otherBoot: 0 } };
    swarm.store('r1', { ...freshDurable(1), peers });
    swarm.store('p1', freshDurable(7));
    expect((await swarm.check()).stdout).toMatch(/warning.*set added: true on its line/);
    swarm.store('r1', ADDED);
    writeFileSync(swarm.file, fileOf('r1 r2 r3 p1'));
    expect((await swarm.check()).stdout).not.toContain('warning');
    writeFileSync(swarm.file, fileOf('r1 r2 r3 r4+ p1 p2'));
    expect((await swarm.check()).stderr).toMatch(/member add p2 --pad/);
  });

  test.each([
    ['r1 p1 p2>r9', /'r9' is not a robot, a corridor or an earlier pad/],
    ['r1 p1 p2>p3 p3>p2', /'p3' is not a robot/],
    ['r1 p1>r1', /no initial pads/],
    ['r1 p1 p2>p1,guard:robots', /started without such a pad/],
  ])('refuses addedAfter in %s', async (members, message) => {
    const text = fileOf(members).replace(',guard:', ', guard: ');
    expect((await swarmWith(text).check()).stderr).toMatch(message);
  });
});

test('a pad that is copied from a hosted one runs on the same board, at the next port', async () => {
  const udp = '{ udp: { r1: "10.0.0.1:7440", p1: "10.0.0.9:7440" } }';
  const pads = ['p1', 'p2'].map((id) => `  - { id: ${id}, ssh: pi@10.0.0.9, board: virtual }\n`);
  const swarm = swarmWith(
    `${HEAD.replace(/radio: .*/, `radio: ${udp}`)}robots: [{ id: r1, board: virtual }]\npads:\n${pads.join('')}`,
  );
  expect(await swarm.add('p3', '--pad')).toMatchObject({ code: 0 });
  expect(loadSwarm(swarm.file).links[0]!.udp).toMatchObject({ p3: '10.0.0.9:7442' });
});

test('a pad that is copied from one with guard: hub runs on the hub, unless it has hardware', async () => {
  const udp = '{ udp: { r1: "10.0.0.1:7440", p1: "10.0.0.9:7440" } }';
  const swarm = swarmWith(
    `${HEAD.replace(/radio: .*/, `radio: ${udp}`)}hub: p1\nrobots: [{ id: r1, board: virtual }]\npads:\n  - { id: p1, ssh: pi@10.0.0.9, guard: hub }\n`,
  );
  expect(await swarm.add('p2', '--pad')).toMatchObject({ code: 0 });
  const wired = ['--board', '{ socket: ./pad.sock }', '--address', '10.0.0.3:7440'];
  expect(await swarm.add('p3', '--pad', ...wired)).toMatchObject({ code: 0 });
  const { roster, hostedPads } = loadSwarm(swarm.file);
  expect(roster.pads.map(({ guard }) => guard)).toEqual(['hub', 'hub', 'controller']);
  expect(hostedPads).toEqual([['p2', 'p1']]);
});
