/** A compiled configuration is that of its swarm file, or it isn't used. */
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { compileSwarm } from '../../../firmware/config/compile.ts';
import { compiledPath, compiledText, readCompiled } from '../../../firmware/config/compiled.ts';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { loadMemberSwarm } from '../../../firmware/member/start-config.ts';
import { shippedBoardFile } from '../../../firmware/settings/default-boards.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';

const root = scratchFolder();
const folder = join(root, 'etc');
const file = join(folder, 'swarm.yaml');
const board = join(folder, 'boards/r1.yaml');
const RELEASE = '1.2.3-0123456789ab';

const SWARM = `swarm: orchard
zone: east
key: { file: ./%id.key }
radio: { mqtt: "mqtts://hub.local" }
telemetry: { mqtt: "mqtts://hub.local", homeAssistant: true, vda5050: "3.0" }
broker: { user: "%id", passwordFile: ../secrets/%id.password, caFile: ./ca.crt }
robots:
  - { id: r1, rank: 1, board: { johnny-five: firmata, port: /dev/ttyACM0, file: ./boards/%id.yaml } }
  - { id: r2, board: { johnny-five: gpio } }
  - { id: r3, board: { virtual: { speed: 600, battery: 40 } } }
pads:
  - { id: p1, board: { johnny-five: firmata, port: ./dev/%id } }
  - { id: p2, board: virtual, guard: robots }
`;

const SERIAL = `swarm: orchard
zone: east
key: { env: SWARM_KEY }
radio: { serial: { driver: reyax, path: ./port-%id, frequencyMhz: 869.525, dutyPercent: 5 } }
telemetry: { mqtt: "mqtt://hub.local", gateway: p1 }
timing: { profile: lora-sf9, leaseMs: 120000 }
robots: [{ id: r1, rank: 1, board: virtual }]
pads: [{ id: p1, board: virtual, relay: true }]
charging: { requestBelow: 30.5, approachMs: 90000, settleMs: 0 }
state: ../state
`;

beforeEach(() => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'boards'), { recursive: true });
  copyFileSync(shippedBoardFile('robot-uno.yaml'), board);
  writeFileSync(file, SWARM);
});

function compile(set: string[] = [], at = file): void {
  writeFileSync(compiledPath(at), compileSwarm({ path: file, at, set, release: RELEASE }));
}

function read(change: { set?: string[]; release?: string; env?: NodeJS.ProcessEnv } = {}) {
  const { set = [], release = RELEASE, env = {} } = change;
  return readCompiled(file, { set, release }, env);
}

test.each([
  ['boards, a broker with TLS, a feed for fleet tools', SWARM],
  ['a module at a serial port', SERIAL],
])('a compiled configuration matches the swarm file: %s', (_what, text) => {
  writeFileSync(file, text);
  compile(['zone=west']);
  const loaded = loadSwarm(file, { set: ['zone=west'], env: {} });
  const compiled = read({ set: ['zone=west'] });
  expect(compiled).toStrictEqual(loaded);
  expect(Object.isFrozen((compiled as SwarmConfig).roster.robots[0])).toBe(true);
});

test('environment variables are read at each start, and are not compiled in', () => {
  compile();
  const env = { ROOST_STATE: '/var/lib/roost', ROOST_KEY: 'ab' };
  expect(read({ env })).toStrictEqual(loadSwarm(file, { env }));
  expect(readFileSync(compiledPath(file), 'utf8')).not.toContain('ROOST_KEY');
});

test('a configuration can be compiled before its target folder exists', () => {
  const later = join(root, 'later');
  rmSync(later, { recursive: true, force: true });
  const at = join(later, 'swarm.yaml');
  const text = compileSwarm({ path: file, at, set: [], release: RELEASE });
  expect(text).not.toContain(folder);
  expect(existsSync(later)).toBe(false);
  mkdirSync(join(later, 'boards'), { recursive: true });
  for (const name of ['swarm.yaml', 'boards/r1.yaml'])
    copyFileSync(join(folder, name), join(later, name));
  writeFileSync(compiledPath(at), text);
  const compiled = readCompiled(at, { set: [], release: RELEASE }, {});
  expect(compiled).toStrictEqual(loadSwarm(at, { env: {} }));
});

describe('it is not used', () => {
  const damaged = (change: (text: string) => string): void => {
    const path = compiledPath(file);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
  };

  test.each<[string, () => void, Parameters<typeof read>[0]]>([
    ['when there is none', () => rmSync(compiledPath(file)), {}],
    ['when the swarm file has changed', () => writeFileSync(file, SWARM.replace('r3', 'r4')), {}],
    [
      'when a board file has changed',
      () => writeFileSync(board, `${readFileSync(board, 'utf8')}\n`),
      {},
    ],
    ['when a board file is gone', () => rmSync(board), {}],
    ['by another release', () => {}, { release: '1.2.4-0' }],
    ['with another setting', () => {}, { set: ['zone=west'] }],
    ['when it is empty', () => damaged(() => ''), {}],
    ['when it was torn', () => damaged((text) => text.slice(0, -20)), {}],
    [
      'when a bit of it has changed',
      () => damaged((text) => text.replace('"requestBelow":35', '"requestBelow":34')),
      {},
    ],
    ['when it is something else', () => damaged(() => 'null'), {}],
    [
      'when it was made for another place',
      () => {
        const at = join(root, 'swarm.yaml');
        const text = compileSwarm({ path: file, at, set: [], release: RELEASE });
        writeFileSync(compiledPath(file), text);
      },
      {},
    ],
  ])('%s', (_what, spoil, asked) => {
    compile();
    spoil();
    expect(normalize(read(asked))).toMatchSnapshot();
  });
});

describe('a member', () => {
  const load = async (release: string | null) => {
    const stale: string[] = [];
    const onStale = (message: string) => void stale.push(message);
    const config = await loadMemberSwarm(file, {
      member: 'r1',
      set: [],
      release,
      onStale,
      env: {},
    });
    return { config, stale };
  };

  test('starts with the compiled configuration, not with the swarm file', async () => {
    compile();
    // Only the compiled one can say this: its own hash is right.
    const text = compileSwarm({ path: file, at: file, set: ['zone=compiled'], release: RELEASE });
    writeFileSync(compiledPath(file), text.replace('"set":["zone=compiled"]', '"set":[]'));
    expect(await load(RELEASE)).toMatchObject({ config: { zone: 'compiled' }, stale: [] });
  });

  test('falls back to the swarm file with a warning if the compiled one is stale', async () => {
    compile();
    writeFileSync(file, SWARM.replace('zone: east', 'zone: north'));
    const { config, stale } = await load(RELEASE);
    expect(config.zone).toBe('north');
    expect(normalize(stale)).toMatchInlineSnapshot(`
      [
        "<scratch>/etc/swarm.yaml.compiled.json: this cached configuration is out of date, because <scratch>/etc/swarm.yaml has changed; loading the swarm file instead, which is slower",
      ]
    `);
  });

  test('gets the default docked lease with a file compiled by an earlier release', async () => {
    const { timing, ...config } = loadSwarm(file, { env: {} });
    const { dockedLeaseMs: _, ...earlier } = timing;
    const scope = { release: '0.1.0-1e9ddf7', set: [] };
    writeFileSync(compiledPath(file), compiledText({ ...config, timing: earlier }, [], scope));
    expect((await load(RELEASE)).config.timing.dockedLeaseMs).toBe(180_000);
  });

  test('reads the swarm file when it runs from a checkout', async () => {
    compile();
    writeFileSync(file, SWARM.replace('zone: east', 'zone: north'));
    expect(await load(null)).toMatchObject({ config: { zone: 'north' }, stale: [] });
  });
});

test('an invalid swarm file is not compiled', () => {
  writeFileSync(file, SWARM.replace('vda5050: "3.0"', 'vda5050: "4.0"'));
  expect(() => compile()).toThrow('vda5050');
});
