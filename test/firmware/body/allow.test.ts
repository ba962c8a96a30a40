/** What the swarm file may grant, and what a board receives for it. */

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { PRIVILEGED_GROUPS, PROTECTED_FOLDERS } from '../../../firmware/body/allow.ts';
import { dataFolder } from '../../../firmware/body/program-environment.ts';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { accessFiles, assertDeployable } from '../../../tools/flash/etc/access.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';

const folder = scratchFolder();

function load(board: unknown, robots: unknown = [{ id: 'r1', board }]) {
  const file = join(folder, 'swarm.yaml');
  const swarm = { swarm: 'farm', zone: 'main', key: { env: 'KEY' }, radio: { mqtt: 'mqtt://hub' } };
  writeFileSync(file, JSON.stringify({ ...swarm, robots, pads: [{ id: 'p1', board: 'virtual' }] }));
  return loadSwarm(file, { env: {} });
}

const allowing = (allow: object) => load({ program: ['python3', './drive.py'], allow });

function textOf(config: ReturnType<typeof load>, name = 'roost-access.list', id = 'r1'): string {
  return String(accessFiles(config, id).find(({ path }) => path === name)?.content);
}

/** Seeded strings made of `parts`. */
function* randomStrings(parts: readonly string[], count: number): Generator<string> {
  let state = SEED;
  const below = (limit: number) => {
    state = (Math.imul(state, 1103515245) + 12345) >>> 0;
    return (state >>> 16) % limit;
  };
  for (let i = 0; i < count; i += 1)
    yield Array.from({ length: 1 + below(4) }, () => parts[below(parts.length)]).join('');
}

describe('allow', () => {
  test('becomes a list without duplicates, with the id filled in', () => {
    const config = allowing({
      devices: ['can', 'netlink', 'spi', 'i2c', '/dev/lidar-%id'],
      groups: ['lp'],
      folders: ['/srv//my maps/%id/'],
    });
    expect(textOf(config).split('\n')).toEqual([
      ...['body program', 'command python3', 'group lp', 'family AF_CAN', 'family AF_NETLINK'],
      ...['class 153', 'optional-group spi', 'device /dev/lidar-r1', 'folder /srv/my maps/r1', ''],
    ]);
  });

  test.each([
    [{ devices: ['webcam'] }, /swarm\.yaml:1:\d+.*one of audio, bluetooth, camera/],
    [{ devices: ['/dev/../etc/shadow'] }, /such as \/dev\/lidar/],
    [{ devices: ['/dev/mem'] }, /use gpiomem/],
    [{ groups: ['video\nUser=root'] }, /name of a Linux group/],
    [{ groups: ['0'] }, /name of a Linux group/],
    [{ groups: ['disk'] }, /full control of the board/],
    [{ folders: ['maps'] }, /absolute path/],
    [{ folders: ['/srv/a" "/opt'] }, /without quotes/],
    [{ folders: ['/srv/%h'] }, /percent signs/],
    [{ folders: ['/'] }, /is reserved for Roost or the system/],
    [{ folders: ['/opt'] }, /\/opt\/roost is reserved/],
    [{ folders: ['/srv/../etc/roost'] }, /\/etc is reserved/],
    [{ folders: ['/home/pi/maps'] }, /cannot access \/home/],
    [{ folders: ['/srv/a/b', '/srv/a'] }, /\/srv\/a already includes/],
    [{ device: ['camera'] }, /devices/],
  ])('refuses %j', (allow, message) => {
    expect(() => allowing(allow)).toThrow(message);
  });

  test('accepts the neighbours of protected folders', () => {
    expect(() => allowing({ folders: ['/opt/rooster', '/var/lib/maps'] })).not.toThrow();
  });

  test('an accepted folder is one plain line outside the protected folders', () => {
    const parts = [
      '/srv',
      '/a b',
      '/opt',
      '/roost',
      '/etc',
      '/..',
      '/.',
      '/',
      '\n',
      '"',
      '%',
      '\\',
    ];
    const accepted = [...randomStrings(parts, 300)].flatMap((path) => {
      try {
        return textOf(allowing({ folders: [path] })).replace(/^.*\n.*\n/, '');
      } catch {
        return [];
      }
    });
    expect(accepted.length).toBeGreaterThan(10);
    for (const line of accepted) {
      expect(line).toMatch(/^folder (\/[a-z ]+)+\n$/);
      expect(line).not.toMatch(/^folder \/(opt\n|(etc|opt\/roost)[/\n])/);
    }
  });

  test('the guard protects the same folders and groups', () => {
    const guard = readFileSync('firmware/system/guard/access.sh', 'utf8');
    expect(guard).toContain(`PROTECTED_FOLDERS='${PROTECTED_FOLDERS.join(' ')}'`);
    expect(guard).toContain(`PRIVILEGED_GROUPS='${PRIVILEGED_GROUPS.join(' ')}'`);
  });
});

describe('a board', () => {
  test('gets nothing for a built-in body', () => {
    expect(accessFiles(load('virtual'), 'r1')).toEqual([]);
  });

  test('for identical robots gets their permissions', () => {
    const board = { program: ['python3', '-u', '/opt/rover/drive.py'], allow: { groups: ['lp'] } };
    expect(textOf(load(null, { count: 2, board }), undefined, 'robot')).toBe(
      'body program\ncommand python3\nscript /opt/rover/drive.py\ngroup lp\n',
    );
  });

  test('finds a relative socket below /etc/roost', () => {
    expect(textOf(load({ socket: './run/%id.sock', group: 'rover' }))).toBe(
      'body socket\nsocket /etc/roost/run/r1.sock\nsocket-group rover\n',
    );
  });

  test('is the same for own with run as for program', () => {
    const [run, allow] = [['node', './rover.ts'], { groups: ['lp'] }];
    expect(accessFiles(load({ own: true, run, allow }), 'r1')).toEqual(
      accessFiles(load({ program: run, allow }), 'r1'),
    );
  });

  test('is refused for a socket path with a control character', () => {
    const config = load({ socket: 'a\nfolder /srv' });
    expect(() => assertDeployable(config, 'r1')).toThrow(/control character/);
  });
});

test('the data folder is below the state folder, unless ROOST_DATA names one', () => {
  const state = join(folder, 'state');
  expect(dataFolder({ state }, 'r1', {})).toBe(join(state, 'data/r1'));
  expect(statSync(state).mode & 0o777).toBe(0o700);
  expect(dataFolder({ state }, 'r1', { ROOST_DATA: folder })).toBe(folder);
});
