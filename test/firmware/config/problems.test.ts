// Each test is a transcript: what is wrong with a swarm file, and all that is said of it.

import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import type { ConfigError } from '../../../firmware/settings/config-error.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { complaints, withLines } from './complaint.ts';

const { about, aboutSet, complaint, errorOf, load, refusal, folder } = complaints();

const complaintAbout = (path: string) => refusal(() => loadSwarm(path, { env: {} }));

test('a valid file has no errors', () => {
  expect(errorOf({})).toBe('nothing');
});

test('every problem is reported, in file order', () => {
  const text = `swarm: or chard
zoen: east
key: { file: ./swarm.key, env: KEY }
radio: { serial: { driver: transparent, baud: 9600 } }
telemetry: { mqtt: "http://localhost", homeAssistant: 1, vda5050: "3.1" }
timing: { profile: lna, leaseMs: 3s, leasMs: 3, slotMs: -1, drift: 0.1 }
robots:
  - { id: r1, rank: 1, board: virtul }
  - { id: r2, rank: 1.5, board: { virtual: { speed: 0, batery: 40 } } }
  - { id: r1, board: { johnny-five: firmta, port: /dev/ttyACM0 } }
  - r3
  - { id: 7, rank: 1, board: 3 }
pads:
  - { id: r2, board: { virtual: { battery: 3 } }, guard: control }
charging: { requestBelow: 95, criticalBelow: 99, chargeTo: }
queue: 3
state: ''
`;
  expect(complaint(text)).toMatchInlineSnapshot(`
    "swarm.yaml has 29 problems
      swarm.yaml:1:8: invalid value for swarm: 'or chard'; use 1 to 32 letters, digits, - or _
      swarm.yaml:2:1: unknown setting 'zoen'; did you mean 'zone'?
      swarm.yaml:3:6: invalid value for key: { file: ./swarm.key, env: KEY }; use either { file: ./swarm.key } or { env: ROOST_KEY }
      swarm.yaml:4:18: radio.serial.path is required (the path of the serial port, in which %id is replaced with the member's ID); for example, add path: /dev/ttyUSB0
      swarm.yaml:5:20: telemetry.mqtt: unsupported broker URL scheme 'http:'; use the form mqtt://HOST:1883 (or mqtts://, ws:// or wss://)
      swarm.yaml:5:55: telemetry.homeAssistant must be true or false, but is the number 1; for example, use homeAssistant: true
      swarm.yaml:5:67: invalid value for telemetry.vda5050: '3.1'; did you mean '2.1'?
      swarm.yaml:6:20: invalid value for timing.profile: 'lna'; did you mean 'lan'?
      swarm.yaml:6:34: timing.leaseMs must be a number, but is the string '3s'; for example, use leaseMs: 2000
      swarm.yaml:6:38: unknown setting 'leasMs' in timing; did you mean 'leaseMs'?
      swarm.yaml:6:57: timing.slotMs must be greater than 0, but is -1; use a higher value
      swarm.yaml:6:68: timing.drift must be at most 0.05, but is 0.1; use a lower value
      swarm.yaml:8:31: invalid value for robots.0.board: 'virtul'; did you mean 'virtual'?
      swarm.yaml:9:21: robots.1.rank must be a whole number, but is the number 1.5; for example, use rank: 2
      swarm.yaml:9:53: robots.1.board.virtual.speed must be greater than 0, but is 0; use a higher value
      swarm.yaml:9:56: unknown setting 'batery' in robots.1.board.virtual; did you mean 'battery'?
      swarm.yaml:10:11: the ID 'r1' is already used by robots.0; give each robot, pad and corridor a unique ID
      swarm.yaml:10:37: invalid value for robots.2.board.johnny-five: 'firmta'; did you mean 'firmata'?
      swarm.yaml:11:5: robots.3 must be a mapping, but is the string 'r3'; for example, use { id: r1, rank: 1, board: virtual }
      swarm.yaml:12:11: robots.4.id must be a string, but is the number 7; put the value in quotes: id: "7"
      swarm.yaml:12:20: rank 1 is already used by robots.0; remove the rank, or give each robot a unique one
      swarm.yaml:12:30: robots.4.board must be a string or a mapping, but is the number 3; for example, use board: virtual
      swarm.yaml:14:11: the ID 'r2' is already used by robots.1; give each robot, pad and corridor a unique ID
      swarm.yaml:14:35: unknown setting 'battery' in pads.0.board.virtual; use one of: speed
      swarm.yaml:14:58: invalid value for pads.0.guard: 'control'; did you mean 'controller'?
      swarm.yaml:15:46: criticalBelow (99) must be less than requestBelow (95); lower criticalBelow, or a robot would already be critical when it requests a pad
      swarm.yaml:15:50: charging.chargeTo must be a number, but is empty; for example, use chargeTo: 90
      swarm.yaml:16:8: queue must be a mapping, but is the number 3; for example, use queue: { maxOvertakes: 4 }
      swarm.yaml:17:8: state must not be empty; for example, use state: ./state"
  `);
});

describe('text that is not YAML', () => {
  test.each<[string, string]>([
    ['a duplicate key', 'swarm: a\nzone: b\nswarm: c\n'],
    ['a tab', 'robots:\n\t- id: r1\n'],
    ['an unterminated quote', 'swarm: "orchard\nzone: east\n'],
    ['an unclosed bracket', 'key: { file: a\nzone: east\n'],
    ['inconsistent indentation', 'robots:\n  - id: r1\n    rank: 1\n   board: virtual\n'],
    ['multiple documents', 'swarm: a\n---\nswarm: b\n'],
    ['a tag', 'swarm: !important a\n'],
    ['an undefined anchor', 'swarm: *a\n'],
    ['a recursive anchor', 'swarm: &a [*a]\n'],
    ['an empty file', ''],
    ['a file with only a comment', '# later\n'],
    ['a file that is not a mapping', '- swarm\n'],
  ])('reports %s', (_, text) => {
    expect(complaint(text)).toMatchSnapshot();
  });

  test('reports binary data', () => {
    const file = join(folder, 'binary.yaml');
    writeFileSync(file, Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 0xff, 0xfe, 0x0a]));
    expect(complaintAbout(file)).toContain('binary.yaml:1:1: ');
  });
});

describe('a file that cannot be read', () => {
  test('reports a missing file', () => {
    expect(complaintAbout(join(folder, 'none.yaml'))).toMatchInlineSnapshot(
      `"none.yaml: file not found; check the path given with -c, or create a swarm file with roost init"`,
    );
  });
  test('reports a directory', () => {
    expect(complaintAbout(`${folder}/.`)).toMatchInlineSnapshot(
      `".: expected a file, but found a directory; specify the swarm file in it, for example swarm.yaml"`,
    );
  });
  test('reports missing read permission', () => {
    const file = join(folder, 'shut.yaml');
    writeFileSync(file, '');
    chmodSync(file, 0);
    chmodSync(folder, 0o755);
    // Root may read anything, so it looks with the eyes of another user.
    const root = process.getuid?.() === 0;
    if (root) process.seteuid?.(65534);
    try {
      expect(complaintAbout(file)).toMatchInlineSnapshot(
        `"shut.yaml: cannot read the file: permission denied; run: chmod u+r shut.yaml"`,
      );
    } finally {
      if (root) process.seteuid?.(0);
    }
  });
});

describe('names', () => {
  test.each<[string, string]>([
    ['a misspelled key', 'pads: [{ id: p1, bord: virtual }]'],
    ['a key without a close match', 'pads: [{ id: p1, board: virtual, colour: red }]'],
    ['a misspelled section', 'chargign: { chargeTo: 80 }'],
    ['a key in the wrong case', 'timing: { LeaseMS: 3000 }'],
    ['the key __proto__', '__proto__: { zone: x }'],
    ['the key constructor', 'constructor: 1'],
    ['a misspelled profile', 'timing: lora-sf8'],
    ['an unknown profile', 'timing: bluetooth'],
    ['the profile toString', 'timing: toString'],
    ['a list of profiles', 'timing: [lan]'],
  ])('%s is refused', (_, line) => {
    expect(errorOf({ [line.startsWith('pads') ? 'pads' : 'x']: line })).toMatchSnapshot();
  });

  test('--set cannot change the prototype of objects', () => {
    expect(aboutSet('__proto__.polluted=1')).toMatchInlineSnapshot(
      `"--set __proto__.polluted=1: unknown setting '__proto__'; use one of: swarm, zone, key, ssh, hub, bridge, radio, telemetry, signedCommands, broker, update, notify, timing, robots, pads, corridors, charging, battery, queue, state"`,
    );
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });
  test('ids that cannot stand in a topic', () => {
    const ids = ['r/1', 'r+', '#', '', 'r 1', 'ü', 'x'.repeat(33), '../x'];
    for (const id of ids) {
      const line = `pads: [{ id: ${JSON.stringify(id)}, board: virtual }]`;
      expect(about(line), id).toMatchSnapshot();
    }
  });
});

describe('members', () => {
  test('an empty list of robots or pads is rejected', () => {
    expect(errorOf({ robots: 'robots: []', pads: 'pads: []' })).toMatchInlineSnapshot(`
      "swarm.yaml has 2 problems
        swarm.yaml:5:9: robots must not be empty; for example, use robots: [{ id: r1, rank: 1, board: virtual }]
        swarm.yaml:6:7: pads must not be empty; for example, use pads: [{ id: p1, board: virtual, guard: controller }]"
    `);
    expect(errorOf({ robots: 'robots:', pads: '' })).toMatchInlineSnapshot(`
      "swarm.yaml has 2 problems
        swarm.yaml:1:1: pads is required (the charging pads of the zone, listed in the same order on every member); for example, add pads: [{ id: p1, board: virtual, guard: controller }]
        swarm.yaml:5:1: robots must be a list, a whole number or a mapping, but is empty; for example, use robots: [{ id: r1, rank: 1, board: virtual }]"
    `);
  });
  test('a robot without a rank is accepted', () => {
    expect(about('robots: [{ id: r1, board: virtual }]')).toBe('nothing');
  });
  test('duplicate IDs and ranks are rejected', () => {
    const text = withLines({
      robots: `robots:
  - { id: r1, rank: 2, board: virtual }
  - { id: r2, rank: 2, board: virtual }`,
      pads: `pads:
  - { id: p1, board: virtual }
  - { id: p1, board: virtual }
  - { id: r1, board: virtual }`,
    });
    expect(complaint(text)).toMatchInlineSnapshot(`
      "swarm.yaml has 3 problems
        swarm.yaml:7:21: rank 2 is already used by robots.0; remove the rank, or give each robot a unique one
        swarm.yaml:10:11: the ID 'p1' is already used by pads.0; give each robot, pad and corridor a unique ID
        swarm.yaml:11:11: the ID 'r1' is already used by robots.0; give each robot, pad and corridor a unique ID"
    `);
  });
  test('too many members are rejected', () => {
    const robots = Array.from(
      { length: 65 },
      (_, n) => `  - { id: r${n}, rank: ${n}, board: virtual }`,
    );
    const pads = Array.from({ length: 13 }, (_, n) => `  - { id: p${n}, board: virtual }`);
    const list = (name: string, lines: string[]) => `${name}:\n${lines.join('\n')}`;
    expect(about(list('robots', robots))).toMatchInlineSnapshot(
      `"swarm.yaml:6:3: a zone can have at most 64 robots, but this one has 65; split it into several zones"`,
    );
    const full = { robots: list('robots', robots.slice(1)), pads: list('pads', pads.slice(1)) };
    expect(errorOf(full)).toBe('nothing');
    expect(errorOf({ ...full, pads: list('pads', pads) })).toMatchInlineSnapshot(
      `"swarm.yaml:71:3: a zone can have at most 12 pads, but this one has 13; split it into two zones"`,
    );
  });
});

describe('numbers that contradict each other', () => {
  test.each([
    'charging: { requestBelow: 90, chargeTo: 90, criticalBelow: 90 }',
    'charging: { requestBelow: 5 }',
    'charging: { chargeTo: 101 }',
    'timing: { leaseMs: 90 }',
    'timing: { slotMs: 400 }',
  ])('%s is refused', (line) => {
    expect(about(line)).toMatchSnapshot();
  });

  test('a lease that is too short for a slow robot is rejected', () => {
    const slow = 'robots: [{ id: r1, rank: 1, board: { virtual: { speed: 0.25 } } }]';
    expect(about(slow)).toBe('nothing');
    expect(about(slow, ['timing.leaseMs=2000'])).toMatchInlineSnapshot(
      `"--set timing.leaseMs=2000: leaseMs (2000) is too short for a robot that takes 2000 ms to leave the pad; set leaseMs to more than 4000"`,
    );
    expect(about(slow, ['timing.leaseMs=4001'])).toBe('nothing');
  });
  test.each(['drift: -0.001', 'drift: 0.051', 'idleFactor: 0', 'beatMs: 0', 'stableMs: .nan'])(
    '%s',
    (pair) => {
      expect(errorOf({ x: `timing: { ${pair} }` })).toMatchSnapshot();
    },
  );
  test('an invalid number causes no additional comparison error', () => {
    expect(errorOf({ x: 'timing: { slotMs: -4000 }' })).toMatchInlineSnapshot(
      `"swarm.yaml:10:19: timing.slotMs must be greater than 0, but is -4000; use a higher value"`,
    );
  });
});

test.each<[string, string]>([
  ['a VDA 5050 version without quotes, which makes 3.0 into 3', 'vda5050: 3.0'],
  ['an unknown VDA 5050 version', 'vda5050: "2.0"'],
  ['a homeAssistant that is no boolean', 'homeAssistant: localhost'],
  ['a misspelled key', 'homeassistant: true'],
])('telemetry with %s is refused', (_, keys) => {
  expect(about(`telemetry: { mqtt: mqtt://h, ${keys} }`)).toMatchSnapshot();
});

describe('URLs of brokers', () => {
  test.each(['localhost:1883', 'http://h', 'mqtt://', 'mqtt://h/path', 'x'])('%s', (url) => {
    expect(about(`radio: { mqtt: "${url}" }`)).toMatch(/swarm\.yaml:4:16: radio\.mqtt: .*; .*/);
  });
  test('a password is not shown', () => {
    expect(about('radio: { mqtt: "http://me:secret@h" }')).not.toContain('secret');
  });
});

describe('--set', () => {
  test.each<[string, ...string[]]>([
    ['invalid values', 'timing.leaseMs=300', 'robots.1.rank=1', 'zone=a b'],
    ['a level that contradicts a default', 'charging.requestBelow=95'],
    ['malformed options', 'zone', '=x', 'a..b=1', 'zone={'],
    [
      'paths that do not exist',
      'robots.r3.rank=1',
      'robots.2.rank=1',
      'robots.x=1',
      'zone.east=1',
      'timng.beatMs=1',
    ],
    ['an unknown setting', 'timng.beatMs=1'],
    ['a conflict with the file', 'key.env=KEY'],
    ['an unknown board', 'robots.0.board.virtul.speed=2'],
  ])('the error about %s names the option', (_, ...set) => {
    expect(aboutSet(...set)).toMatchSnapshot();
  });

  test('an error names the last of several options for the same setting', () => {
    expect(aboutSet('zone=a b', 'zone=c', 'zone=d e')).toContain('--set zone=d e: ');
  });
});

test('problems are machine-readable', () => {
  const error = thrownBy(() => load({ zone: 'zone: 3' }, ['swarm=4'])) as ConfigError;
  expect(normalize(error.problems)).toMatchInlineSnapshot(`
      [
        {
          "column": 7,
          "line": 2,
          "mend": "put the value in quotes: zone: "3"",
          "path": "zone",
          "what": "zone must be a string, but is the number 3",
          "where": "<scratch>/swarm.yaml:2:7",
        },
        {
          "column": null,
          "line": null,
          "mend": "put the value in quotes: swarm: "4"",
          "path": "swarm",
          "what": "swarm must be a string, but is the number 4",
          "where": "--set swarm=4",
        },
      ]
    `);
});

test('waitUntilClear can be stated, but not turned off', () => {
  const pads = (value: boolean) =>
    withLines({ pads: `pads: [{ id: p1, board: virtual, waitUntilClear: ${value} }]` });
  expect(complaint(pads(true))).toBe('nothing');
  expect(complaint(pads(false))).toMatchInlineSnapshot(
    `"swarm.yaml:8:50: pads.0.waitUntilClear: every pad waits until a failed robot is out of the way, and this cannot be turned off; remove the setting"`,
  );
});
