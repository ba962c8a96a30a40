// Real boards in swarm.yaml: what comes out, and all that is said of mistakes.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { defaultBoardFile } from '../../../../firmware/settings/default-boards.ts';
import { boardWarnings } from '../../../../tools/doctor/checked-swarm.ts';
import { complaints, transcript } from '../complaint.ts';
import { shippedText } from './complaints.ts';

const { about, errorOf, load, folder } = complaints();

const boards = join(folder, 'boards');

const put = (name: string, text: string) => writeFileSync(join(boards, name), text);

beforeEach(() => {
  mkdirSync(boards, { recursive: true });
  put('r1.yaml', shippedText('robot-uno').replace('ratio: 3.0', 'ratio: 3.1'));
  put('p1.yaml', shippedText('pad-uno'));
  put('pi.yaml', shippedText('robot-pi'));
});

const robots = (...entries: string[]) =>
  `robots: [${entries.map((entry, index) => `{ id: r${index + 1}, board: ${entry} }`).join(', ')}]`;
const pad = (entry: string) => `pads: [{ id: p1, board: ${entry} }]`;

const withFile = (name: string) => `{ johnny-five: firmata, port: /dev/x, file: ${name} }`;
const UNO = '{ johnny-five: firmata, port: /dev/ttyACM0 }';
const SHUTTLE = '{ johnny-five: firmata, port: /dev/roost-%id, file: boards/r1.yaml }';

describe('a loaded board', () => {
  test('uses the default wiring without a board file', () => {
    const config = load({ robots: robots(UNO, '{ johnny-five: gpio }'), pads: pad(UNO) });
    expect(config.boards.get('r1')).toMatchObject({
      kind: 'firmata',
      port: '/dev/ttyACM0',
      file: defaultBoardFile('firmata', 'robot'),
      board: { model: 'uno', drive: { leaveMs: 800 } },
    });
    expect(config.boards.get('r2')).toMatchObject({
      kind: 'gpio',
      file: defaultBoardFile('gpio', 'robot'),
      board: { model: 'pi', dock: { pin: 'GPIO22' } },
    });
    expect(config.boards.get('p1')).toMatchObject({
      kind: 'firmata',
      file: defaultBoardFile('firmata', 'pad'),
      board: { model: 'uno', relay: { pin: 'D8' } },
    });
  });

  test('has paths relative to the swarm file, with %id expanded to the member ID', () => {
    const config = load({
      robots: robots('{ johnny-five: firmata, port: ports/%id, file: ./boards/%id.yaml }'),
    });
    expect(config.boards.get('r1')).toMatchObject({
      port: join(folder, 'ports/r1'),
      file: join(boards, 'r1.yaml'),
      board: { battery: { volts: { ratio: 3.1 } } },
    });
  });

  test('is immutable', () => {
    const board = load({ pads: pad(UNO) }).boards.get('p1')!;
    expect(board.kind === 'firmata' && Object.isFrozen(board.board.led)).toBe(true);
  });

  test('can be modified or replaced with --set', () => {
    const config = load({ robots: robots(UNO, 'virtual') }, [
      'robots.r1.board.port=/tmp/x/%id',
      'robots.r1.board.file=./boards/r1.yaml',
      'robots.r2.board={ johnny-five: gpio, file: ./boards/pi.yaml }',
      'pads.p1.board={ johnny-five: firmata, port: /tmp/x/%id }',
    ]);
    expect([...config.boards.values()]).toMatchObject([
      { kind: 'firmata', port: '/tmp/x/r1', file: join(boards, 'r1.yaml') },
      { kind: 'gpio', file: join(boards, 'pi.yaml') },
      { kind: 'firmata', port: '/tmp/x/p1' },
    ]);
  });

  test('needs a lease that covers its time to leave the pad', () => {
    put('r1.yaml', shippedText('robot-uno').replace('leaveMs: 800', 'leaveMs: 999'));
    const entry = '{ johnny-five: firmata, port: /dev/x, file: ./boards/r1.yaml }';
    expect(load({ robots: robots(entry) }).timing.leaseMs).toBe(2000);
    put('r1.yaml', shippedText('robot-uno').replace('leaveMs: 800', 'leaveMs: 1000'));
    expect(load({ robots: robots(entry) }).timing.leaseMs).toBe(3000);
    expect(about(robots(UNO, entry), ['timing.leaseMs=2000'])).toMatchInlineSnapshot(
      `"--set timing.leaseMs=2000: leaseMs (2000) is too short for a robot that takes 1000 ms to leave the pad (drive.leaveMs in boards/r1.yaml); set leaseMs to more than 2000"`,
    );
    expect(
      errorOf({ robots: robots(entry), x: 'timing: { leaseMs: 1700 }' }),
    ).toMatchInlineSnapshot(
      `"swarm.yaml:8:20: leaseMs (1700) is too short for a robot that takes 1000 ms to leave the pad (drive.leaveMs in boards/r1.yaml); set leaseMs to more than 2000"`,
    );
    expect(about(robots(UNO), ['timing.leaseMs=1600'])).toMatchInlineSnapshot(
      `"--set timing.leaseMs=1600: leaseMs (1600) is too short for a robot that takes 800 ms to leave the pad (drive.leaveMs in the default board file); set leaseMs to more than 1600"`,
    );
  });
});

describe('mistakes', () => {
  test('an invalid board setting is rejected', () => {
    const entries = [
      '{}',
      '{ virtual: {}, johnny-five: gpio }',
      '{ virtual: {}, port: /dev/x }',
      '{ virtual: {}, file: x.yaml }',
      '{ port: /dev/x }',
      '{ johnny-five: firmata }',
      '{ johnny-five: gpio, port: /dev/x }',
      '{ johnny-five: arduino }',
      '{ johnny-fve: firmata, port: /dev/x }',
      '{ johnny-five: firmata, port: 3, file: [a] }',
      '{ johnny-five: firmata, port: "" }',
      'firmata',
    ];
    expect(transcript(entries, (entry) => about(pad(entry)))).toMatchInlineSnapshot(`
      "
      {}
      swarm.yaml:8:25: invalid value for pads.0.board: {}; use virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
      { virtual: {}, johnny-five: gpio }
      swarm.yaml:8:53: pads.0.board.johnny-five: johnny-five cannot be combined with virtual; remove one of them
      { virtual: {}, port: /dev/x }
      swarm.yaml:8:46: pads.0.board.port: port does not apply to a virtual board; remove it
      { virtual: {}, file: x.yaml }
      swarm.yaml:8:46: pads.0.board.file: file does not apply to a virtual board; remove it
      { port: /dev/x }
      swarm.yaml:8:25: invalid value for pads.0.board: { port: /dev/x }; use virtual, { johnny-five: firmata, port: /dev/ttyACM0 } or { program: [python3, ./drive.py] }
      { johnny-five: firmata }
      swarm.yaml:8:25: pads.0.board.port: a serial port is required for an Arduino; for example, add port: /dev/ttyACM0
      { johnny-five: gpio, port: /dev/x }
      swarm.yaml:8:52: pads.0.board.port: johnny-five: gpio does not use a serial port; remove port
      { johnny-five: arduino }
      swarm.yaml:8:40: invalid value for pads.0.board.johnny-five: 'arduino'; use one of: firmata, gpio
      { johnny-fve: firmata, port: /dev/x }
      swarm.yaml:8:27: unknown setting 'johnny-fve' in pads.0.board; did you mean 'johnny-five'?
      { johnny-five: firmata, port: 3, file: [a] }
      swarm.yaml has 2 problems
        swarm.yaml:8:55: pads.0.board.port must be a string, but is the number 3; for example, use port: /dev/ttyACM0
        swarm.yaml:8:64: pads.0.board.file must be a string, but is a list; for example, use file: ./boards/r1.yaml
      { johnny-five: firmata, port: "" }
      swarm.yaml:8:55: pads.0.board.port must not be empty; for example, use port: /dev/ttyACM0
      firmata
      swarm.yaml:8:25: invalid value for pads.0.board: 'firmata'; use one of: virtual
      "
    `);
  });

  test.each<[string, string, ...string[]]>([
    ['a port for a virtual board', pad('virtual'), 'pads.p1.board.port=/dev/x'],
    ['pins for a virtual board', pad('virtual'), 'pads.p1.board.johnny-five=gpio'],
    ['a missing board file in --set', pad(UNO), 'pads.p1.board.file=nowhere.yaml'],
    ['an unreadable board file', robots(withFile('./boards/%id.yml'), withFile('./boards'))],
    [
      "a robot with a pad's or a Pi's file",
      robots(withFile('./boards/p1.yaml'), withFile('./boards/pi.yaml')),
    ],
    ["a pad with a robot's file", pad(withFile('./boards/r1.yaml'))],
    ["a Pi with an Arduino's file", pad('{ johnny-five: gpio, file: ./boards/p1.yaml }')],
    ['a board for a pad without a controller', `pads: [{ id: p1, guard: robots, board: ${UNO} }]`],
  ])('%s is refused', (_, line, ...set) => {
    expect(about(line, set)).toMatchSnapshot();
  });

  test('errors in all files are reported together, and only once for a shared file', () => {
    put('r1.yaml', shippedText('robot-uno').replace('pin: D2', 'pin: D0').replace('2.2', '0'));
    put('p1.yaml', shippedText('pad-uno').replace('deadMan: {', 'deadman: {'));
    const entry = '{ johnny-five: firmata, port: /dev/x, file: ./boards/r1.yaml }';
    const pads = pad('{ johnny-five: firmata, prt: /dev/x, file: ./boards/p1.yaml }');
    expect(errorOf({ robots: robots(entry, entry), pads, zone: 'zone: 3' })).toMatchInlineSnapshot(`
      "swarm.yaml with boards/r1.yaml and boards/p1.yaml has 5 problems
        swarm.yaml:2:7: zone must be a string, but is the number 3; put the value in quotes: zone: "3"
        swarm.yaml:6:49: unknown setting 'prt' in pads.0.board; did you mean 'port'?
        boards/r1.yaml:17:15: battery.capacityAh must be greater than 0, but is 0; use a higher value
        boards/r1.yaml:20:14: dock.pin is D0, the serial connection to the computer; use one of D2, D3, D8, D9, D10, D11, D12, A1, A2, A3, A4, A5
        boards/p1.yaml:30:1: unknown setting 'deadman'; did you mean 'deadMan'?"
    `);
  });

  test('an error in a board file is reported with its location in that file', () => {
    put('r1.yaml', shippedText('robot-uno').replace('model: uno', 'model: due'));
    expect(
      about(robots('{ johnny-five: firmata, port: /dev/x, file: ./boards/r1.yaml }')),
    ).toMatchInlineSnapshot(
      `"boards/r1.yaml:9:8: invalid value for model: 'due'; use one of: uno, nano, pi"`,
    );
  });

  test('a radio and a board on the same port are rejected', () => {
    const radio = 'radio: { serial: { driver: transparent, path: ./ports/%id } }';
    const entry = '{ johnny-five: firmata, port: ./ports/r1 }';
    expect(
      errorOf({ radio, robots: robots(entry, entry) }).replaceAll(folder, ''),
    ).toMatchInlineSnapshot(
      `"swarm.yaml:5:57: ports/r1 is also the port of the radio module; use the port that the Arduino is plugged into (roost doctor lists the serial ports)"`,
    );
  });
});

describe('warnings', () => {
  test('virtual and correctly configured boards get no warning', () => {
    expect(boardWarnings(load({}))).toEqual([]);
    expect(boardWarnings(load({ pads: pad(UNO) }))).toEqual([]);
  });

  test('members that use the same port get a warning', () => {
    put('r1.yaml', shippedText('robot-uno-ina219'));
    const entry = '{ johnny-five: firmata, port: /dev/ttyACM0, file: boards/r1.yaml }';
    const [first, ...others] = boardWarnings(
      load({ robots: robots(entry, entry), pads: pad(UNO) }),
    );
    expect([first]).toMatchInlineSnapshot(`
      [
        "r1, r2 and p1 use the same port /dev/ttyACM0, which works only if they run on separate computers; on one computer, give each a different port, using %id in the path or a name from /dev/serial/by-id",
      ]
    `);
    const separate = boardWarnings(load({ robots: robots(SHUTTLE, SHUTTLE), pads: pad(UNO) }));
    expect(separate).toEqual(others);
  });

  test.each([
    ['another shuttle', SHUTTLE, 'r1 and r2'],
    ['a program', '{ socket: ./r2.sock, leaveMs: 800 }', 'r1'],
  ])('a shuttle that shares its pad with %s gets a warning', (_, other, names) => {
    put('r1.yaml', shippedText('robot-uno-ina219'));
    expect(boardWarnings(load({ robots: robots(SHUTTLE, other) }))).toEqual([
      expect.stringMatching(`^${names} will not start`),
    ]);
  });

  test('a shuttle with a pad of its own gets no warning', () => {
    put('r1.yaml', shippedText('robot-uno-ina219'));
    const lines = {
      robots: `robots: [{ id: r1, pads: [p1], board: ${SHUTTLE} }, { id: r2, pads: [p2], board: ${SHUTTLE} }]`,
      pads: 'pads: [{ id: p1, board: virtual }, { id: p2, board: virtual }]',
    };
    expect(boardWarnings(load(lines))).toEqual([]);
  });

  test('unprotected motors and unmonitored relays get a warning', () => {
    put('p1.yaml', 'board: pad\nmodel: uno\nrelay: { pin: D8 }\ndeadMan: firmware\n');
    const pads = pad('{ johnny-five: firmata, port: /dev/x, file: boards/p1.yaml }');
    put('r1.yaml', shippedText('robot-uno').replace('deadMan: firmware', 'deadMan: none'));
    const unguarded = robots('{ johnny-five: firmata, port: /dev/y, file: boards/r1.yaml }');
    expect(boardWarnings(load({ robots: unguarded, pads }))).toMatchInlineSnapshot(`
      [
        "the motors of r1 will keep running if the process crashes or freezes; install Roost's firmware on the Arduino, and set deadMan: firmware in the board file",
        "a welded relay on p1 cannot be detected; wire the relay's second contact to a pin and set relay.feedback, or add a current sensor",
      ]
    `);
    put(
      'p1.yaml',
      'board: pad\nmodel: uno\nrelay: { pin: D8 }\ndeadMan: firmware\ncurrent: { ina219: {} }\n',
    );
    expect(boardWarnings(load({ pads }))).toEqual([]);
  });
});
