/** What `roost flash` checks and protects in a swarm with several links or UDP. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Guard } from '../../../tools/flash/board/guard.ts';
import { runTrial } from '../../../tools/flash/board/trial.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { addressWarnings, hostNameWarnings } from '../../../tools/shell/host-names.ts';
import { shellSaying } from '../../support/board-shell.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { linkSwarm, loopbackUdp } from '../link-swarm.ts';
import { fakeCard, SSH_KEY } from './sd/fake-card.ts';

const scratch = scratchFolder();
const HUB = { mqtt: 'mqtt://hub' };
const UDP = { udp: '%id.local:7440' };
const SECRET = 'mqtt://me:secret@spare';

function etcOf(radio: unknown, more: object = {}) {
  return etcFilesOf({ config: linkSwarm(scratch, radio, more).file, set: [], id: 'r1', env: {} });
}

test.each([
  ['no URL', [HUB, UDP], {}, false],
  ['a later link', [UDP, HUB, { mqtt: SECRET }], {}, true],
  ['a later node', UDP, { telemetry: { mqtt: ['mqtt://hub', SECRET] } }, true],
  [
    'a plug',
    UDP,
    { pads: [{ id: 'p1', board: { plug: 'tasmota', topic: 'a', broker: SECRET } }] },
    true,
  ],
])('a password in %s decides who may read the swarm file', (_, radio, more, isSecret) => {
  const { files } = etcOf(radio, more);
  expect(files.find(({ path }) => path === 'swarm.yaml')).toMatchObject({ isSecret });
});

test('loopback is flagged in any link and node', async () => {
  const local = (radio: unknown, more?: object) =>
    etcOf(radio, more).warnings.flatMap(
      (text) => /(radio|telemetry)\.\w+(?= is localhost| gives)/.exec(text)?.[0] ?? [],
    );
  expect(local([HUB, UDP])).toEqual([]);
  expect(local([HUB, { mqtt: 'mqtt://[::1]' }, (await loopbackUdp()).link])).toEqual([
    'radio.mqtt',
    'radio.udp',
  ]);
  const telemetry = { mqtt: ['mqtt://hub', 'mqtt://localhost'] };
  expect(local(UDP, { telemetry })).toEqual(['telemetry.mqtt']);
});

test('the board needs the port of a serial link in a list', () => {
  const serial = { driver: 'transparent', path: '/dev/ttyUSB0' };
  expect(etcOf([HUB, { serial }]).devices).toEqual(['/dev/ttyUSB0']);
});

test('a board that is alone on a new link is told to use --all', async () => {
  const reason = 'no other swarm member is reachable';
  const guard = {
    try: async () => ({ isCut: false }),
    result: async () => ({ end: 'rolled-back', reason }),
  } as unknown as Guard;
  const trial = runTrial(
    { shell: shellSaying(''), id: 'r1', waitMs: 0, log() {}, detail() {} },
    guard,
    {
      ...{ release: 'a', deployment: 2, before: 'a', role: 'robot', need: null, formerPid: '7' },
    },
  );
  await expect(trial).rejects.toThrow('--all');
});

describe('host names', () => {
  async function warnings(radio: unknown, stdout: string): Promise<string[]> {
    return hostNameWarnings(shellSaying(stdout), etcOf(radio));
  }

  test('a board must have its name, and mDNS', async () => {
    expect(await warnings([HUB, UDP], 'R1.lan\n')).toEqual([]);
    expect(await warnings([HUB, UDP], 'raspberrypi\navahi-daemon\n')).toMatchInlineSnapshot(`
      [
        "other members expect r1 at r1.local, but its board has the hostname raspberrypi; put the board's address in its ssh setting and use udp: "%host:7440" in radio, or run sudo hostnamectl set-hostname r1 and reboot the board",
        "pi@r1 has no working avahi-daemon, which is required for the .local names in radio; run sudo apt install avahi-daemon, or use IP addresses",
      ]
    `);
  });

  test('only .local names need them', async () => {
    const bare = 'raspberrypi\navahi-daemon\n';
    expect(await warnings(HUB, bare)).toEqual([]);
    expect(await warnings({ udp: '%id.farm.example:7440' }, bare)).toEqual([]);
    const udp = { r1: '10.0.0.1:7440', r2: 'r2.local:7440', p1: '10.0.0.3:7440' };
    expect(await warnings({ udp }, bare)).toEqual([expect.stringContaining('avahi-daemon')]);
  });

  test('a card gets the name in radio.udp, and another --host is a warning', async () => {
    const { folder, roost } = linkSwarm(scratch, { udp: 'farm-%id.local:7440' });
    writeFileSync(join(folder, 'id.pub'), `${SSH_KEY}\n`);
    makeRelease(join(folder, 'release'), { arch: 'arm64' });
    const card = fakeCard(join(folder, 'card'), 'trixie');
    const flash = (...args: string[]) =>
      roost('flash', 'r1', '--sd', card, '--ssh-key', 'id.pub', '--image', 'release', ...args);
    expect((await flash()).stderr).not.toContain('hostname');
    expect(readFileSync(join(card, 'user-data'), 'utf8')).toContain('hostname: "farm-r1"');
    expect((await flash('--host', 'rover')).stderr).toContain('expect r1 at farm-r1.local');
  });
});

test.each([
  ['its own IP address', '10.0.0.4', '10.0.0.4', 0],
  ['a former IP address', '10.0.0.40', '10.0.0.40', 1],
  ['a name that DNS knows', 'red.lan', 'fd00::4', 0],
  ['an SSH alias', 'red', '', 1],
])(
  'a board whose UDP host is %s (%s) is warned about only if that is wrong',
  async (_, host, resolved, warnings) => {
    const shell = shellSaying(`10.0.0.4 fd00::4\n${resolved}\n`);
    const lines = await addressWarnings(shell, { id: 'r1', address: { host, usesMdns: false } });
    expect(lines).toHaveLength(warnings);
  },
);
