/**
 * A card becomes a robot: the boot partition that roost flash --sd has written, and a Debian that starts from it with
 * cloud-init as Raspberry Pi OS Trixie has it, or with the script for one boot of Bookworm. The firmware is the real one.
 */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { readCard } from '../../../tools/flash/sd/card.ts';
import type { CardPackage } from '../../../tools/flash/sd/card-request.ts';
import { networkConfig, userData } from '../../../tools/flash/sd/cloud-init.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { thrownBy } from '../../support/messages.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { CMDLINES, fakeRequest, SSH_KEY } from '../../tools/flash/sd/fake-card.ts';
import { type Machine, makeMachine } from './machine.ts';
import { poll, TIMEOUT_MS } from './poll.ts';
import { BOARD, CLOUD_BOARD } from './root.ts';
import { type Flashed, flashCard, realPackage, WIFI, writeSwarm } from './sd-boards.ts';

const scratch = scratchFolder();
let deb: CardPackage;
let broker: Mosquitto;
let swarm: string;

beforeAll(async () => {
  [deb, broker] = await Promise.all([realPackage(), startMosquitto()]);
  swarm = writeSwarm(join(scratch, 'orchard'), broker.url);
  // Somebody for r3 to hear.
  const r1 = spawn(ROOST, ['robot', 'r1', '-c', swarm], { stdio: 'ignore' });
  return () => void r1.kill();
});
afterAll(() => broker?.dispose());

const tell = (line: string) => process.stderr.write(`${line}\n`);
const report = ({ folder }: Flashed) => {
  const path = join(folder, 'roost-first-boot.txt');
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
};
async function setUp(board: Machine, card: Flashed): Promise<void> {
  // The setup removes its files from the card, and then its unit, as its last steps.
  const unit = join(board.folder, 'etc/systemd/system/roost-first-boot.service');
  const isDone = () => !existsSync(join(card.folder, 'roost')) && !existsSync(unit);
  try {
    await poll('the board is set up', isDone);
  } catch (error) {
    const { stdout } = await board.exec(
      'journalctl -b --no-pager -n 60; ls -la /var/lib/roost-first-boot',
    );
    throw new Error(`${report(card)}${stdout}`, { cause: error });
  }
}
/** Files of a board, and of its boot partition, with this in them. */
async function holding(board: Machine, text: string): Promise<string[]> {
  const places = 'grep -rlFs --exclude-dir=proc --exclude-dir=sys --exclude-dir=dev';
  const { stdout } = await board.exec(`${places} -e '${text}' /`);
  return stdout
    .split('\n')
    .filter((line) => line !== '')
    .sort();
}

/** There may be one r3 on a network. */
function endWithTest(board: Machine): void {
  onTestFinished(() => board.dispose());
}

/** As Raspberry Pi OS has it, in its package rpi-cloud-init-mods. */
const DATA_SOURCE =
  'datasource_list: [ NoCloud, None ]\ndatasource:\n  NoCloud:\n    seedfrom: file:///boot/firmware\n';

async function trixie(name: string, diskMegabytes?: number): Promise<[Machine, Flashed]> {
  const card = await flashCard(join(scratch, name), 'trixie', swarm, deb);
  const disk = diskMegabytes === undefined ? {} : { diskMegabytes };
  const nspawn = [`--bind=${card.folder}:/boot/firmware`];
  const board = makeMachine({ root: CLOUD_BOARD, name: 'raspi', nspawn, ...disk });
  endWithTest(board);
  mkdirSync(join(board.folder, 'boot/firmware'), { recursive: true });
  writeFileSync(join(board.folder, 'etc/cloud/cloud.cfg.d/99_raspberry-pi.cfg'), DATA_SOURCE);
  return [board, card];
}

async function expectRobot(board: Machine, card: Flashed): Promise<void> {
  await poll(
    'r3 has joined the others',
    async () => (await board.exec('grep radio /run/roost/health')).stdout === 'radio=joined\n',
  );
  expect(await board.run('hostname; systemctl is-active roost-robot')).toBe('r3\nactive');
  expect(await board.run('cat /run/roost/health')).toMatch(/^id=r3$/m);
  expect(await board.run('readlink -f /opt/roost/current/release')).toContain(deb.release);
  expect(await board.run('stat -L -c "%a %U" /etc/roost/swarm.key')).toBe('600 roost');
  expect(await holding(board, card.key)).toEqual(['/opt/roost/deployments/1/etc/swarm.key']);
  expect(await board.run('cat /home/roost-admin/.ssh/authorized_keys')).toBe(SSH_KEY);
  expect(await board.run('getent shadow roost-admin | cut -d: -f2')).toMatch(/^!/);
  expect(await board.run('su roost-admin -c "sudo -n id -u"')).toBe('0');
  expect(await board.run('systemctl is-enabled ssh')).toBe('enabled');
  expect(await board.run('systemd-analyze cat-config systemd/system.conf')).toMatch(
    /^RuntimeWatchdogSec=15$/m,
  );
  expect(readdirSync(card.folder)).not.toContain('roost');
  expect(await board.run('systemctl list-unit-files roost-first-boot.service || true')).toMatch(
    /0 unit files/,
  );
}

describe('Trixie', () => {
  test('sets up the robot from the card, and keeps no copy of a secret', async () => {
    const [board, card] = await trixie('trixie');
    expect(await holding(board, card.key)).toEqual(['/boot/firmware/roost/etc.tar']);
    const startMs = performance.now();
    await board.boot();
    await setUp(board, card);
    tell(`Trixie: set up ${Math.round((performance.now() - startMs) / 1000)} s after its start`);
    await expectRobot(board, card);
    // Where it is used; netplan makes the others of it at each boot.
    const used = await holding(board, WIFI.key!);
    expect(used.filter((path) => !path.startsWith('/run/'))).toEqual([
      '/etc/netplan/50-cloud-init.yaml',
    ]);
    expect(await board.run('stat -c %a /etc/netplan/50-cloud-init.yaml')).toBe('600');
    expect(await board.run('cloud-init status --wait; netplan get wifis.wlan0')).toContain(
      'the \\"barn\\"',
    );
    expect(await board.run('/opt/roost/guard/slots result')).toBe('good 1');
    expect(report(card)).toContain(await board.run('tail -n 1 /run/roost-trial.progress'));
    tell(report(card).trim());

    await board.reboot();
    await expectRobot(board, card);
    expect(await board.run('cloud-init status --wait')).toBe('status: done');
  });

  test('accepts the cloud-init files for unusual SSIDs and SSH key comments', async () => {
    const board = makeMachine({ root: CLOUD_BOARD, name: 'schema' });
    const put = (name: string, text: string) =>
      writeFileSync(join(board.folder, 'root', name), text);
    const ssids = ['"', "a 'b' \\\\", ': {x}', '#1', ' yes ', 'Müller 🤖', '65;66;'];
    for (const [index, ssid] of ssids.entries())
      put(`wifi-${index}`, networkConfig({ ...WIFI, ssid }));
    put('wifi-open', networkConfig({ ...WIFI, key: null }));
    const sshKeys = ['"', "'; reboot #", ': {'].map((comment) => `${SSH_KEY} ${comment}`);
    const settings = { host: 'r3', user: 'roost-admin', sshKeys, wifi: null, timeZone: 'UTC' };
    const request = {
      id: 'r3',
      settings,
      package: deb,
      etcTar: Buffer.from(''),
      needs: fakeRequest().needs,
      job: 'x',
      waitMs: 1,
    };
    put('user-data', userData(request));
    const schema =
      'cd /root; for file in wifi-*; do cloud-init schema -t network-config -c $file; done';
    const said = await board.run(`${schema}; cloud-init schema -c user-data`);
    expect(said.split('\n').filter((line) => !line.startsWith('Valid schema'))).toEqual([]);
    expect(said.split('\n')).toHaveLength(ssids.length + 2);
  });

  test('finishes the setup after a power cut at each stage', async () => {
    const [board, card] = await trixie('cut', 1500);
    const moments: [string, () => boolean][] = [
      ['the key was taken', () => !existsSync(join(card.folder, 'roost/etc.tar'))],
      ['the package comes', () => existsSync(join(board.folder, 'usr/lib/roost/release'))],
      ['the trial runs', () => existsSync(join(board.folder, 'opt/roost/trial'))],
    ];
    for (const [moment, isNow] of moments) {
      const booting = board.boot().catch(() => {});
      await until(moment, isNow, TIMEOUT_MS);
      await Promise.all([board.powerCut(), booting]);
      tell(`Trixie: power cut when ${moment}`);
    }
    await board.boot();
    await setUp(board, card);
    const isActive = async () => (await board.exec('systemctl is-active roost-robot')).code === 0;
    await poll('the member runs', isActive);
    expect(
      await board.run('systemctl is-active roost-robot; stat -L -c "%a %U" /etc/roost/swarm.key'),
    ).toBe('active\n600 roost');
    expect(
      (await holding(board, card.key)).filter(
        (path) => !/^\/opt\/roost\/deployments\/\d+\/etc\/swarm.key$/.test(path),
      ),
    ).toEqual([]);
  });
});

describe('Bookworm', () => {
  test('runs the setup script in the first boot, and the robot in the second', async () => {
    const card = await flashCard(join(scratch, 'bookworm'), 'bookworm', swarm, deb);
    const bind = `--bind=${card.folder}:/boot/firmware`;
    const board = makeMachine({ root: BOARD, name: 'raspi', nspawn: [bind] });
    endWithTest(board);
    mkdirSync(join(board.folder, 'boot/firmware'), { recursive: true });
    mkdirSync(join(board.folder, 'var/lib/NetworkManager'), { recursive: true });
    writeFileSync(
      join(board.folder, 'var/lib/NetworkManager/NetworkManager.state'),
      '[main]\nWirelessEnabled=false\n',
    );
    // What the kernel is told there, the init of a container is; and a boot of it ends in place of a second one.
    const argv = card.cmdline.split(' ').filter((word) => word.startsWith('systemd.'));
    expect(argv).toHaveLength(4);
    const init = argv.map((word) => word.replace('=reboot', '=exit'));
    const ended = spawnSync(...board.command('--boot', init), {
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
    });
    expect(ended, ended.stdout).toMatchObject({ status: 0 });
    expect(readFileSync(join(card.folder, 'cmdline.txt'), 'utf8').trim()).toBe(
      `${CMDLINES.bookworm} cfg80211.ieee80211_regdom=DE`,
    );
    // A failed step is reported by the name of its function.
    expect(report(card)).toMatch(/\S/);
    expect(report(card)).not.toMatch(/\bset_(host|user|ssh|wifi)\b|enable_installer/);
    expect(await holding(board, card.key)).toEqual(['/var/lib/roost-first-boot/etc.tar']);
    expect(await holding(board, WIFI.key!)).toEqual([
      '/etc/NetworkManager/system-connections/roost-wifi.nmconnection',
    ]);
    expect(await board.run('cat /var/lib/NetworkManager/NetworkManager.state')).toContain(
      'WirelessEnabled=true',
    );

    await board.boot();
    await setUp(board, card);
    await expectRobot(board, card);
    tell(report(card).trim());
  });
});

describe('a card that cannot be written', () => {
  const mounted = (name: string, size: string): string => {
    const folder = join(scratch, name);
    mkdirSync(folder);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'none', folder]);
    onTestFinished(() => {
      execFileSync('umount', [folder]);
    });
    return folder;
  };

  const errorAt = (where: string) => ({ name: 'ConfigError', problems: [{ where }] });

  test('is refused if it is full or read-only, and stays unchanged', async () => {
    const full = mounted('full', '20M');
    await expect(flashCard(full, 'trixie', swarm, deb)).rejects.toMatchObject(errorAt(full));
    expect(readdirSync(full).sort()).toEqual([
      'cmdline.txt',
      'config.txt',
      'issue.txt',
      'kernel8.img',
      'meta-data',
      'network-config',
      'user-data',
    ]);
    const locked = mounted('locked', '1M');
    await expect(
      flashCard(locked, 'bookworm', swarm, { ...deb, content: Buffer.alloc(10) }),
    ).resolves.toBeDefined();
    execFileSync('mount', ['-o', 'remount,ro', locked]);
    expect(thrownBy(() => readCard(locked, 'auto'))).toMatchObject(errorAt(locked));
  });
});
