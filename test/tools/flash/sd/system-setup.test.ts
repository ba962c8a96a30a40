import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import { planCard } from '../../../../tools/flash/sd/plan.ts';
import { systemScript } from '../../../../tools/flash/sd/system-setup.ts';
import { type SystemNeeds, systemWarnings } from '../../../../tools/shell/system-needs.ts';
import { folderShell } from '../../../support/board-shell.ts';
import { writeTree } from '../../../support/file-tree.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { fakeCard, fakeRequest } from './fake-card.ts';

const scratch = scratchFolder();
const { needs: NOTHING, settings } = fakeRequest();
const ALL: SystemNeeds = { i2c: true, spi: true, sensor: 'ina219', uart: '/dev/serial0' };

const folderWith = (files: Record<string, string | Buffer>) =>
  writeTree(mkdtempSync(join(scratch, 'root-')), files);

function planned(folder: string, needs: SystemNeeds, path: string): string | undefined {
  const request = fakeRequest({ needs, settings: { ...settings, wifi: null } });
  const { files } = planCard(readCard(folder, 'auto'), request, false);
  return files.find((file) => file.path === path)?.content.toString();
}

test.each([
  ['{ johnny-five: gpio }', { i2c: true, sensor: 'ina219' }],
  ['{ johnny-five: firmata, port: /dev/ttyACM0 }', {}],
  ['{ johnny-five: firmata, port: /dev/serial0 }', { uart: '/dev/serial0' }],
  ['{ program: [/opt/drive], allow: { devices: [i2c, spi] } }', { i2c: true, spi: true }],
])('the board %s needs %j', (board, needs) => {
  const folder = folderWith({
    'swarm.key': Buffer.from(Array.from({ length: 32 }, (_, i) => i + 1)),
    'swarm.yaml': `swarm: farm\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://127.0.0.1" }\nrobots: [{ id: r1, board: ${board} }]\npads: [{ id: p1, board: virtual }]`,
  });
  const etc = etcFilesOf({ config: join(folder, 'swarm.yaml'), set: [], id: 'r1' });
  expect(etc.needs).toEqual({ ...NOTHING, ...needs });
});

test("config.txt keeps the owner's lines, and gets the buses once for all models", () => {
  const folder = fakeCard(folderWith({}), 'trixie');
  const own = '# Küche\r\ndtparam=i2c_arm=off\r\n[cm4]\r\notg_mode=1';
  writeFileSync(join(folder, 'config.txt'), own);
  expect(planned(folder, NOTHING, 'config.txt')).toBeUndefined();
  const text = planned(folder, ALL, 'config.txt')!;
  expect(text.replace(own, '')).toMatch(
    /^\n#.*\n\[all]\ndtparam=i2c_arm=on\ndtparam=spi=on\nenable_uart=1\n$/,
  );
  writeFileSync(join(folder, 'config.txt'), text.replace(/\r?\n/g, '\r\n'));
  expect(planned(folder, ALL, 'config.txt')).toBeUndefined();
  expect(planned(folder, { ...NOTHING, uart: '/dev/ttyAMA0' }, 'config.txt')).toMatch(
    /\[pi4]\ndtoverlay=disable-bt\n\[pi5]\ndtparam=uart0=on\n\[all]\n$/,
  );
});

test.each(['trixie', 'bookworm'] as const)('a radio replaces the serial console on %s', (os) => {
  expect(planned(fakeCard(folderWith({}), os), ALL, 'cmdline.txt')).toMatch(/^console=tty1 root=/);
});

function firstBoot(zone: string, files: Record<string, string>) {
  const root = folderWith({
    'usr/share/zoneinfo/Europe/Berlin': '',
    'etc/timezone': zone,
    ...files,
  });
  symlinkSync(`/usr/share/zoneinfo/${zone}`, join(root, 'etc/localtime'));
  execFileSync('sh', ['-uc', `${systemScript(fakeRequest({ needs: ALL }))}set_up_system`], {
    env: { PATH: process.env.PATH, ROOT: root, BOOT: root },
  });
  const read = (path: string) =>
    existsSync(join(root, path)) && readFileSync(join(root, path), 'utf8');
  return {
    zone: readlinkSync(join(root, 'etc/localtime')),
    sensor: read('etc/udev/rules.d/60-roost-sensor.rules'),
    watchdog: read('etc/systemd/system.conf.d/10-roost.conf'),
  };
}

test('the first boot sets up the sensor, the watchdog and the time zone', () => {
  expect(
    firstBoot('Europe/London', { 'etc/systemd/system.conf': '#RuntimeWatchdogSec=off' }),
  ).toEqual({
    zone: '/usr/share/zoneinfo/Europe/Berlin',
    sensor: expect.stringContaining('"ina219 0x40"'),
    watchdog: '[Manager]\nRuntimeWatchdogSec=15\n',
  });
});

test("the first boot keeps the owner's overlay, calibration, watchdog and time zone", () => {
  const own = {
    'config.txt': 'dtoverlay=ina219',
    'etc/systemd/system.conf': 'RuntimeWatchdogSec=off',
  };
  expect(firstBoot('Asia/Tokyo', own)).toEqual({
    zone: '/usr/share/zoneinfo/Asia/Tokyo',
    sensor: false,
    watchdog: false,
  });
  expect(firstBoot('UTC', { 'etc/udev/rules.d/60-roost-sensor.rules': 'own' }).sensor).toBe('own');
});

async function warnings(needs: SystemNeeds, files: Record<string, string>): Promise<string[]> {
  const root = folderWith({
    'proc/device-tree/model': 'Raspberry Pi 4\0',
    'dev/ttyS0': '',
    ...files,
  });
  symlinkSync('ttyS0', join(root, 'dev/serial0'));
  const shell = { ...folderShell(root), shown: 'r1' };
  return systemWarnings(shell, needs);
}

test('over SSH, flash names only what the member needs and the Pi lacks', async () => {
  const stock = {
    'proc/consoles': 'ttyS0  -W- (E  p a)  4:64',
    'sys/class/watchdog/watchdog0/state': 'inactive',
  };
  expect(await warnings(ALL, stock)).toEqual(
    ['I2C', 'SPI', 'ina219', '/dev/serial0', 'watchdog'].map((word) =>
      expect.stringContaining(word),
    ),
  );
  expect(await warnings(NOTHING, {})).toEqual([]);
  const ready = {
    'sys/bus/i2c/devices/i2c-1': '',
    'dev/spidev0.0': '',
    'sys/class/hwmon/hwmon2/name': 'ina219\n',
  };
  expect(await warnings(ALL, ready)).toEqual([]);
});
