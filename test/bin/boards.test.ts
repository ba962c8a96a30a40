// Boards on the command line: init writes them, check shows them, schema describes them.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { shippedBoardFile } from '../../firmware/settings/default-boards.ts';
import { caseFolder, shown } from './case-folder.ts';

const { at, here, textOf } = caseFolder();

describe('init', () => {
  test('writes a separate board file for each member', async () => {
    const outcome = await here('init', 'orchard', '--board', 'uno', '--robots', '2');
    expect(outcome.stderr).toMatchInlineSnapshot(`
      "roost: wrote orchard/swarm.yaml, orchard/swarm.schema.json, orchard/swarm.key, orchard/boards/r1.yaml, orchard/boards/r2.yaml, orchard/boards/board-robot.schema.json, orchard/boards/p1.yaml, orchard/boards/p2.yaml, orchard/boards/board-pad.schema.json, orchard/.gitignore
      "
    `);
    const boards = at('orchard/boards');
    expect(readdirSync(boards).sort()).toEqual([
      'board-pad.schema.json',
      'board-robot.schema.json',
      'p1.yaml',
      'p2.yaml',
      'r1.yaml',
      'r2.yaml',
    ]);
    const robot = readFileSync(join(boards, 'r2.yaml'), 'utf8');
    expect(robot).toBe(readFileSync(shippedBoardFile('robot-uno.yaml'), 'utf8'));
    expect(shown(await here('check', '-c', 'orchard/swarm.yaml'))).toMatchInlineSnapshot(`
      "
      orchard/swarm.yaml is valid: swarm orchard, zone main
        robots     r1, r2
        pad p1     guarded by its controller
        pad p2     guarded by its controller
        board r1   an Arduino Uno at /dev/ttyACM0, orchard/boards/r1.yaml
        board r2   an Arduino Uno at /dev/ttyACM0, orchard/boards/r2.yaml
        board p1   an Arduino Uno at /dev/ttyACM0, orchard/boards/p1.yaml
        board p2   an Arduino Uno at /dev/ttyACM0, orchard/boards/p2.yaml
        leader     elected by 2 of 2 robots; without a leader, each pad serves the robots that it can reach
        timing     wifi: heartbeat 300 ms, slot 25 ms
        lease      30 s, including 800 ms to leave the pad; maximum clock drift 0.1 %
        docked     3 min lease, so charging continues through shorter outages
        recovery   at most 3 min 6 s to end the turn of a failed robot; its pad stays closed until that robot is out of the way
        charging   request at 30 %, charge to 90 %, critical at 10 %
        top-up     at or below 50 %, if no other robot needs the pad
        per robot  r1: uses only p1
        per robot  r2: uses only p2
        radio      mqtt://localhost:1883
        telemetry  mqtt://localhost:1883
        commands   repair must be signed
        key        orchard/swarm.key
        state      orchard/state
      warning: r1, r2, p1 and p2 use the same port /dev/ttyACM0, which works only if they run on separate computers; on one computer, give each a different port, using %id in the path or a name from /dev/serial/by-id
      exit 0
      "
    `);
  });

  test.each([
    [[], { r1: ['p1'] }],
    [['--pads', '2'], { r1: ['p1'], r2: ['p2'] }],
    [['--robots', '2'], { r1: ['p1'], r2: ['p2'] }],
  ])('with %j, each shuttle gets its own pad', async (options, pads) => {
    await here('init', '--board', 'pi', ...options);
    const { robots } = parse(textOf('swarm.yaml'));
    expect(robots).toMatchObject(Object.entries(pads).map(([id, pads]) => ({ id, pads })));
  });

  test('refuses more shuttles than pads, and writes nothing', async () => {
    const outcome = await here('init', '--board', 'uno', '--robots', '3', '--pads', '2');
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: --board uno builds shuttles, which cannot steer, so each needs its own pad; use as many --pads as --robots, or --board johnny-five for rovers that share one
      exit 2
      "
    `);
    expect(readdirSync(at())).toEqual([]);
  });

  test('--board pi writes Raspberry Pi board files', async () => {
    await here('init', '.', '--swarm', 'grove', '--board', 'pi', '--robots', '1');
    expect(shown(await here('check'))).toMatchInlineSnapshot(`
      "
      swarm.yaml is valid: swarm grove, zone main
        robots     r1
        pad p1     guarded by its controller
        board r1   a Raspberry Pi, boards/r1.yaml
        board p1   a Raspberry Pi, boards/p1.yaml
        leader     elected by 1 of 1 robots; without a leader, each pad serves the robots that it can reach
        timing     wifi: heartbeat 300 ms, slot 25 ms
        lease      30 s, including 800 ms to leave the pad; maximum clock drift 0.1 %
        docked     3 min lease, so charging continues through shorter outages
        recovery   at most 3 min 6 s to end the turn of a failed robot; its pad stays closed until that robot is out of the way
        charging   request at 30 %, charge to 90 %, critical at 10 %
        top-up     at or below 50 %, if no other robot needs the pad
        per robot  r1: uses only p1
        radio      mqtt://localhost:1883
        telemetry  mqtt://localhost:1883
        commands   repair must be signed
        key        swarm.key
        state      state
      exit 0
      "
    `);
  });

  test('writes no board file for a pad without a controller', async () => {
    await here('init', '.', '--swarm', 'grove', '--board', 'uno-ina219', '--guard', 'robots');
    expect(readdirSync(at('boards')).sort()).toEqual(['board-robot.schema.json', 'r1.yaml']);
    const { code, stdout } = await here('check');
    expect(code).toBe(0);
    expect(stdout).toContain('  board p1   nothing is wired to it\n');
  });

  test('writes nothing if a board file already exists', async () => {
    mkdirSync(at('boards'));
    writeFileSync(at('boards/r1.yaml'), 'mine');
    const outcome = await here('init', '.', '--swarm', 'grove', '--board', 'uno');
    expect(shown(outcome)).toMatchInlineSnapshot(`
      "
      roost: boards/r1.yaml already exists; choose a different directory, or move the existing files
      exit 2
      "
    `);
    expect(existsSync(at('swarm.yaml'))).toBe(false);
    expect(textOf('boards/r1.yaml')).toBe('mine');
  });
});

describe('check', () => {
  beforeEach(() => here('init', '.', '--swarm', 'grove', '--robots', '1'));
  const usual = 'robots.r1.board={ johnny-five: firmata, port: /dev/roost-%id }';

  test('names the default wiring of a board without a file', async () => {
    const { stdout } = await here('check', '--set', usual);
    expect(stdout.match(/^ +board .*/gm)).toMatchInlineSnapshot(`
      [
        "  board r1   an Arduino Uno at /dev/roost-r1, default wiring (robot-uno.yaml)",
        "  board p1   nothing is wired to it",
      ]
    `);
  });

  test('--json includes the resolved board and the warnings', async () => {
    const text = readFileSync(shippedBoardFile('robot-uno.yaml'), 'utf8');
    const file = at('unguarded.yaml');
    writeFileSync(file, text.replace('deadMan: firmware', 'deadMan: none'));
    const set = ['--set', usual, '--set', `robots.r1.board.file=${file}`];
    const { code, stdout } = await here('check', '--json', ...set);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      ok: true,
      robots: [
        {
          id: 'r1',
          board: {
            kind: 'firmata',
            port: '/dev/roost-r1',
            board: { model: 'uno', dock: { pin: 'D2', closed: 'low' } },
          },
        },
      ],
      warnings: [expect.stringMatching(/\br1\b.*deadMan: firmware/)],
    });
  });

  test('reports the location of an error in a board file', async () => {
    const text = readFileSync(shippedBoardFile('robot-uno.yaml'), 'utf8');
    writeFileSync(at('r1.yaml'), text.replace('pwm: D5', 'pwm: D8'));
    const set = 'robots.r1.board={ johnny-five: firmata, port: /dev/x, file: r1.yaml }';
    expect(shown(await here('check', '--set', set))).toMatchInlineSnapshot(`
      "
      roost: r1.yaml:24:16: drive.left.pwm is D8, which does not support PWM; use one of D3, D5, D9, D10, D11
      exit 3
      "
    `);
  });
});

test('schema describes board files', async () => {
  for (const role of ['robot', 'pad']) {
    const { code, stdout } = await here('schema', `board-${role}`);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ $id: `urn:roost:schema:board-${role}:1` });
  }
});
