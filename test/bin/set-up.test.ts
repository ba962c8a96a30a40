// init, check, keygen and schema: from an empty folder to a swarm that is fit for use.

import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { caseFolder, shown } from './case-folder.ts';
import { roostHere } from './roost-here.ts';

const { at, here, modeOf, textOf } = caseFolder();

describe('init', () => {
  test('writes a valid swarm, and prints the next steps', async () => {
    expect(shown(await here('init', 'orchard'))).toMatchInlineSnapshot(`
      "
      Next, start the swarm:
        roost up -c orchard/swarm.yaml
      The simulated robots run in real time. To see them charge within seconds, create the swarm with --speed 600.
      Validate the swarm file and diagnose setup problems:
        roost check -c orchard/swarm.yaml
        roost doctor -c orchard/swarm.yaml
      Simulate a day of operation:
        roost sim -c orchard/swarm.yaml --report day.html
      roost: wrote orchard/swarm.yaml, orchard/swarm.schema.json, orchard/swarm.key, orchard/.gitignore
      exit 0
      "
    `);
    expect(shown(await here('check', '-c', 'orchard/swarm.yaml'))).toMatchInlineSnapshot(`
      "
      orchard/swarm.yaml is valid: swarm orchard, zone main
        robots     r1, r2, r3
        pad p1     guarded by its controller
        boards     all simulated
        leader     elected by 2 of 3 robots; without a leader, each pad serves the robots that it can reach
        timing     lan: heartbeat 300 ms, slot 25 ms
        lease      2 s, including 500 ms to leave the pad; maximum clock drift 0.1 %
        docked     3 min lease, so charging continues through shorter outages
        recovery   at most 3 min 6 s to end the turn of a failed robot; its pad stays closed until that robot is out of the way
        charging   request at 30 %, charge to 90 %, critical at 10 %
        top-up     at or below 50 %, if no other robot needs the pad
        radio      mqtt://localhost:1883
        telemetry  mqtt://localhost:1883
        commands   repair must be signed
        key        orchard/swarm.key
        state      orchard/state
      exit 0
      "
    `);
    expect(modeOf('orchard/swarm.key')).toBe(0o600);
    const [first] = textOf('orchard/swarm.yaml').split('\n');
    expect(first).toBe('# yaml-language-server: $schema=./swarm.schema.json');
    const schema = textOf('orchard/swarm.schema.json');
    expect((await here('schema')).stdout).toBe(schema);
  });

  test('explains each setting in the swarm file', async () => {
    await here('init', 'orchard', '--robots', '2');
    expect(`\n${textOf('orchard/swarm.yaml')}`).toMatchInlineSnapshot(`
      "
      # yaml-language-server: $schema=./swarm.schema.json
      # To see all settings, run: roost check --settings

      swarm: orchard
      zone: main

      # To add a robot, copy a line and change its ID. To speed one up, use board: { virtual: { speed: 600 } }.
      robots:
        - { id: r1, board: virtual }
        - { id: r2, board: virtual }

      # A failed robot closes its pad.
      pads:
        - { id: p1, board: virtual, guard: controller }

      # Battery levels in percent. A robot tops up at a free pad, requests one, or parks when critical.
      charging: { requestBelow: 30, topUpBelow: 50, chargeTo: 90, criticalBelow: 10, offDock: cable }

      # Your battery's gauge (voltage or fuel), and its time from empty to full.
      #battery: { gauge: voltage, charge: 90m, measured: true }

      # Members communicate through this broker.
      radio: { mqtt: "mqtt://localhost:1883" }

      # The broker for roost monitor, roost top and commands such as roost hold.
      telemetry: { mqtt: "mqtt://localhost:1883" }

      timing: lan

      # Keep the key secret. Anyone who has it can act as any member.
      key: { file: ./swarm.key }
      "
    `);
  });

  test.each([
    ['hc12', 'transparent hc12 at /dev/ttyUSB0, 9600 baud', 'hc12: heartbeat'],
    ['reyax', 'reyax at /dev/ttyUSB0, 115200 baud', 'lora-sf9: heartbeat'],
    ['xbee', 'xbee at /dev/ttyUSB0, 115200 baud', 'xbee: heartbeat'],
  ])('makes a swarm without a network: %s', async (radio, port, timing) => {
    expect((await here('init', '--radio', radio)).code).toBe(0);
    const { code, stdout } = await here('check');
    expect([code, stdout]).toEqual([0, expect.stringContaining(port)]);
    expect(stdout).toContain(timing);
    expect(stdout).toContain('telemetry  none');
  });

  test('applies --robots, --pads, --guard, --swarm and --broker', async () => {
    const wishes = ['--robots', '5', '--pads', '2', '--guard', 'robots', '--swarm', 'plum'];
    expect(
      shown(await here('init', ...wishes, '--broker', 'mqtt://hub:1884')),
    ).toMatchInlineSnapshot(`
      "
      Next, start the swarm:
        roost up
      The simulated robots run in real time. To see them charge within seconds, create the swarm with --speed 600.
      Validate the swarm file and diagnose setup problems:
        roost check
        roost doctor
      Simulate a day of operation:
        roost sim -c swarm.yaml --report day.html
      roost: wrote swarm.yaml, swarm.schema.json, swarm.key, .gitignore
      exit 0
      "
    `);
    expect(shown(await here('check'))).toMatchInlineSnapshot(`
      "
      swarm.yaml is valid: swarm plum, zone main
        robots     r1, r2, r3, r4, r5
        pad p1     guarded by the robots (3 of 5 must agree)
        pad p2     guarded by the robots (3 of 5 must agree)
        boards     all simulated
        leader     elected by 3 of 5 robots, so 2 may fail; without a majority, no robot is admitted to p1, p2
        timing     lan: heartbeat 300 ms, slot 25 ms
        lease      2 s, including 500 ms to leave the pad; maximum clock drift 0.1 %
        docked     3 min lease, so charging continues through shorter outages
        recovery   at most 3 min 6 s to end the turn of a failed robot; its pad stays closed until that robot is out of the way
        charging   request at 30 %, charge to 90 %, critical at 10 %
        top-up     at or below 50 %, if no other robot needs the pad
        radio      mqtt://hub:1884
        telemetry  mqtt://hub:1884
        commands   repair must be signed
        key        swarm.key
        state      state
      exit 0
      "
    `);
  });

  test('shows the approach deadline and the settling time when they are set', async () => {
    expect((await here('init')).code).toBe(0);
    const set = ['--set', 'charging.approachMs=90000', '--set', 'charging.settleMs=0'];
    const { stdout } = await here('check', ...set);
    expect(stdout.match(/^ {2}(approach|settle) .*/gm)).toMatchInlineSnapshot(`
      [
        "  approach   1 min 30 s time limit to reach a pad",
        "  settle     0 s before a sudden change in a battery reading is accepted",
      ]
    `);
    const json = await here('check', '--json', ...set);
    expect(JSON.parse(json.stdout).charging).toMatchObject({ approachMs: 90_000, settleMs: 0 });
  });

  test('check lists the Home Assistant and VDA 5050 feeds', async () => {
    expect((await here('init')).code).toBe(0);
    const also = ['--set', 'telemetry.homeAssistant=true', '--set', 'telemetry.vda5050="3.0"'];
    const { stdout } = await here('check', ...also);
    expect(/^ +telemetry .*/m.exec(stdout)?.[0]).toMatchInlineSnapshot(
      `"  telemetry  mqtt://localhost:1883, with Home Assistant discovery, with a VDA 5050 3.0 feed"`,
    );
    const { telemetry } = JSON.parse((await here('check', ...also, '--json')).stdout);
    expect(telemetry).toMatchObject({ homeAssistant: true, vda5050: '3.0' });
  });

  test('derives a valid swarm name from the folder', async () => {
    const { stdout } = await here('init', 'Müller & Söhne');
    expect(stdout).toContain(" check -c 'Müller & Söhne/swarm.yaml'\n");
    expect(textOf('Müller & Söhne/swarm.yaml')).toContain('\nswarm: M-ller-S-hne\n');
    const bad = await here('init', 'b', '--swarm', 'a b');
    expect(shown(bad)).toMatchInlineSnapshot(`
      "
      roost: invalid swarm name 'a b'; use 1 to 32 letters, digits, - or _ for --swarm
      exit 2
      "
    `);
    expect(existsSync(at('b'))).toBe(false);
  });

  test('never overwrites existing files', async () => {
    writeFileSync(at('swarm.key'), 'precious');
    writeFileSync(at('swarm.yaml'), 'mine');
    expect(shown(await here('init'))).toMatchInlineSnapshot(`
      "
      roost: swarm.yaml, swarm.key already exist; choose a different directory, or move the existing files
      exit 2
      "
    `);
    expect(readdirSync(at()).sort()).toEqual(['swarm.key', 'swarm.yaml']);
    expect(textOf('swarm.key')).toBe('precious');
  });

  test('--speed applies only to simulated robots', async () => {
    expect((await here('init', 'fast', '--speed', '600')).stdout).not.toContain('--speed');
    const { robots } = JSON.parse((await here('check', '-c', 'fast/swarm.yaml', '--json')).stdout);
    expect(robots).toMatchObject(Array(3).fill({ board: { speed: 600 } }));
    const real = await here('init', 'real', '--speed', '600', '--board', 'uno');
    expect([real.code, existsSync(at('real'))]).toEqual([2, false]);
    expect(real.stderr).toMatchInlineSnapshot(`
      "roost: --speed applies only to simulated robots; remove --speed or --board
      "
    `);
    expect((await here('init', 'real', '--speed', '200000')).code).toBe(2);
  });

  test('--board program writes a program for every robot', async () => {
    const { code, stdout } = await here('init', 'mine', '--board', 'program');
    expect([code, stdout]).toEqual([0, expect.stringContaining('roost bench r1 --check -c')]);
    expect(textOf('mine/drive.py')).toContain('import motors');
    expect(existsSync(at('mine/motors.py'))).toBe(true);
    const { robots, timing } = JSON.parse(
      (await here('check', '-c', 'mine/swarm.yaml', '--json')).stdout,
    );
    expect(robots).toMatchObject(
      Array(3).fill({ board: { program: ['python3', './drive.py'], folder: at('mine') } }),
    );
    expect(timing).toMatchObject({ profile: 'wifi', leaseMs: 30_000, dockedLeaseMs: 180_000 });
  });

  test.each([
    ['--board program', false],
    ['--board typescript', false],
    ['--speed 600', false],
    ['--board program --speed 600 --robots 1', false],
    ['--board program --speed 600', true],
    ['--board typescript --speed 600', true],
  ])('after %s, check warns about simulated robots: %s', async (options, isMixed) => {
    const made = await here('init', ...options.split(' '));
    const { code, stdout } = await here('check');
    expect(code).toBe(0);
    expect(/^warning: r2, r3 are simulated .* r1 is real/m.test(stdout)).toBe(isMixed);
    expect(/^warning:.*simulated/m.test(stdout)).toBe(isMixed);
    expect(made.stdout.includes('do not run the program')).toBe(isMixed);
  });

  test('exits with 3 if the folder is a file', async () => {
    writeFileSync(at('orchard'), '');
    const { code, stderr } = await here('init', 'orchard');
    expect([code, stderr]).toEqual([3, expect.stringMatching(/^roost: orchard: .*EEXIST/)]);
  });
});

describe('check', () => {
  beforeEach(() => here('init', '--swarm', 'grove'));

  test('lists the problems of the swarm file', async () => {
    const outcome = await here('check', '--set', 'timing.leaseMs=300', '--set', 'zone=a b');
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: swarm.yaml has 3 problems
        --set zone=a b: invalid value for zone: 'a b'; use 1 to 32 letters, digits, - or _
        --set timing.leaseMs=300: leaseMs (300) is too short for a robot that takes 500 ms to leave the pad; set leaseMs to more than 1000
        --set timing.leaseMs=300: leaseMs (300) must be greater than the heartbeat interval beatMs (300); set leaseMs to several times beatMs
      exit 3
      "
    `);
  });

  test('reports an invalid key', async () => {
    const outcome = await roostHere(['check'], { cwd: at(), env: { ROOST_KEY: 'short' } });
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: environment variable ROOST_KEY: not a valid key (5 characters); use 32 bytes in base64 or as 64 hex digits, which is what "roost keygen -" prints
      exit 3
      "
    `);
  });

  test.each(['FU2', 'FU4'])('refuses an HC-12 in mode %s', async (mode) => {
    const module = 'driver: transparent, module: hc12, lines: { set: rts }, path: /dev/ttyUSB0';
    const run = await here('check', '--set', `radio={ serial: { ${module}, mode: ${mode} } }`);
    expect(run).toMatchObject({ code: 3, stderr: expect.stringMatching(/serial.mode.*FU1/) });
  });

  test('--json describes a valid swarm, without passwords', async () => {
    const set = ['--set', 'radio.mqtt=mqtt://me:secret@hub', '--set', 'timing.leaseMs=2500'];
    const { code, stdout, stderr } = await here('check', '--json', ...set);
    expect([code, stderr]).toEqual([0, '']);
    const document = JSON.parse(stdout);
    expect(document).toMatchObject({
      schemaVersion: 1,
      ok: true,
      problems: [],
      file: at('swarm.yaml'),
      robots: [
        { id: 'r1', rank: expect.any(Number), board: { kind: 'virtual', speed: 1 } },
        {},
        {},
      ],
      pads: [{ id: 'p1', guard: 'controller', quorum: 1 }],
      leaderQuorum: 2,
      timing: { profile: 'lan', leaseMs: 2500, beatMs: 300 },
      state: at('state'),
    });
    expect(stdout).not.toContain('secret');
  });

  test('--json lists the problems of an invalid swarm, and so does stderr', async () => {
    writeFileSync(at('bad.yaml'), 'swarm: 3\n');
    const { code, stdout, stderr } = await here('check', '--json', '-c', 'bad.yaml');
    expect(code).toBe(3);
    const document = JSON.parse(stdout);
    expect(document).toMatchObject({ schemaVersion: 1, ok: false, file: 'bad.yaml' });
    expect(document.problems).toHaveLength(6);
    expect(document.problems).toContainEqual({
      where: 'bad.yaml:1:8',
      line: 1,
      column: 8,
      path: 'swarm',
      what: expect.stringContaining('3'),
      mend: expect.stringContaining('swarm: "3"'),
    });
    for (const { where, what } of document.problems) expect(stderr).toContain(`${where}: ${what}`);
  });
});

describe('keygen', () => {
  test('writes a key once', async () => {
    expect(shown(await here('keygen', 'a.key'))).toMatchInlineSnapshot(`
      "
      roost: wrote a new key to a.key; copy it to every member, and keep it secret
      exit 0
      "
    `);
    expect(modeOf('a.key')).toBe(0o600);
    const key = textOf('a.key');
    expect(key).toMatch(/^[0-9a-f]{64}\n$/);
    expect(shown(await here('keygen', 'a.key'))).toMatchInlineSnapshot(`
      "
      roost: a.key already exists; specify another file, or delete it if no member uses it
      exit 2
      "
    `);
    expect(textOf('a.key')).toBe(key);
  });

  test('- prints one and writes nothing', async () => {
    const { code, stdout, stderr } = await here('keygen', '-');
    expect([code, stdout, stderr]).toEqual([0, expect.stringMatching(/^[0-9a-f]{64}\n$/), '']);
    expect(readdirSync(at())).toEqual([]);
  });

  test('exits with 3 if the folder does not exist', async () => {
    expect(shown(await here('keygen', 'no/a.key'))).toMatchInlineSnapshot(`
      "
      roost: no/a.key: no such file or directory (ENOENT); check the path and its permissions
      exit 3
      "
    `);
  });
});
