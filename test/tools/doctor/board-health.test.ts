import { mkdtempSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { readEvidence, slowestSaveMs } from '../../../tools/doctor/board/evidence.ts';
import { boardRows, hardwareNeeds } from '../../../tools/doctor/board/rows.ts';
import { speedRow } from '../../../tools/doctor/storage.ts';
import { writeTree } from '../../support/file-tree.ts';
import { swarmText } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';

type Texts = Record<string, string>;
const scratch = scratchFolder();
const machine = (files: Texts) => writeTree(mkdtempSync(join(scratch, 'pi-')), files);

const WLAN = 'sys/class/net/wlan0';
const PI = {
  'proc/device-tree/model': 'Raspberry Pi Zero 2 W',
  'proc/sys/kernel/random/boot_id': 'bbbbbbbb-1234\n',
  'proc/meminfo': 'MemTotal:  427072 kB\nMemFree:  20000 kB\nMemAvailable:  204800 kB\n',
  'proc/cmdline': 'console=tty1 console=ttyS01 rootwait',
  'dev/ttyS0': '',
  'sys/class/watchdog/watchdog0/dev': '247:0',
  'sys/class/hwmon/hwmon0/name': 'rpi_volt',
  'sys/class/hwmon/hwmon0/in0_lcrit_alarm': '0',
  'sys/bus/i2c/devices/i2c-2/name': 'HDMI',
  [`${WLAN}/operstate`]: 'up',
  [`${WLAN}/phy80211/rfkill0/soft`]: '0',
  'sys/class/net/docker0/operstate': 'up',
};
const DOWN = { [`${WLAN}/operstate`]: 'dormant' };
const INA = { 'sys/class/hwmon/hwmon1/name': 'ina219' };
/** Each entry starts with a letter for its boot. The current boot is b. */
const evidence = (...entries: string[]) => ({
  'evidence.log': entries
    .map((one) => `2026-05-01T10:00:00Z ${one[0]!.repeat(8)}+9s${one.slice(1)}\n`)
    .join(''),
});

/** `answers` maps the last argument of a program to its output. */
const CASES: [
  check: string,
  when: string,
  status: string | undefined,
  files: Texts,
  answers?: Texts,
][] = [
  ['wifi', 'healthy', 'ok', {}, { link: '\tsignal: -52 dBm\n', power_save: 'Power save: off\n' }],
  ['wifi', 'saving power', 'warn', {}, { power_save: 'Power save: on\n' }],
  ['wifi', 'weak', 'warn', {}, { link: '\tsignal: -81 dBm\n' }],
  ['wifi', 'weak without iw', 'warn', { 'proc/net/wireless': ' wlan0: 0000   28.  -82.  -256  0' }],
  ['wifi', 'without a level', 'ok', { 'proc/net/wireless': ' wlan0: 0000   0  -256  -256  0' }],
  ['wifi', 'disconnected', 'warn', DOWN],
  ['wifi', 'blocked', 'warn', { ...DOWN, [`${WLAN}/phy80211/rfkill0/soft`]: '1' }],
  [
    'wifi',
    'on Ethernet',
    'ok',
    { ...DOWN, 'sys/class/net/eth0/operstate': 'up', 'sys/class/net/eth0/device': '' },
  ],
  ['memory', 'mostly cache', 'ok', { 'proc/vmstat': 'oom_kill 0' }],
  ['memory', 'low', 'warn', { 'proc/meminfo': 'MemTotal: 427072 kB\nMemAvailable: 30000 kB' }],
  ['memory', 'exhausted earlier', 'warn', { 'proc/vmstat': 'pgfault 7\noom_kill 2' }],
  ['watchdog', 'active', 'ok', { 'sys/class/watchdog/watchdog0/state': 'active' }],
  ['watchdog', 'inactive', 'warn', { 'sys/class/watchdog/watchdog0/state': 'inactive' }],
  ['watchdog', 'on in systemd', 'ok', {}, { '--value': '15s\n' }],
  ['watchdog', 'off in systemd', 'warn', {}, { '--value': '0\n' }],
  ['watchdog', 'on a laptop', undefined, { 'proc/device-tree/model': '' }, { '--value': '0\n' }],
  ['sensor', 'I2C is off', 'warn', {}],
  ['sensor', 'without a driver', 'warn', { 'sys/bus/i2c/devices/i2c-1/name': 'bcm2835' }],
  ['sensor', 'unplugged', 'warn', INA],
  ['sensor', 'working', 'ok', { ...INA, 'sys/class/hwmon/hwmon1/in1_input': '7412' }],
  [
    'console',
    'on other ports',
    undefined,
    { 'run/systemd/units/invocation:serial-getty@ttyGS0.service': '' },
  ],
  [
    'console',
    'in the command line',
    'warn',
    { 'proc/cmdline': 'console=ttyS0,115200 console=tty1' },
  ],
  ['console', 'active', 'warn', { 'sys/class/tty/console/active': 'ttyS0 tty1' }],
  [
    'console',
    'only a login',
    'warn',
    { 'run/systemd/units/invocation:serial-getty@ttyS0.service': '' },
  ],
  ['power', 'unknown', 'ok', {}],
  ['power', 'low in this boot', 'warn', evidence('b undervoltage', 'b stop', 'b start')],
  ['power', 'low in an earlier boot', 'ok', evidence('a undervoltage', 'b start')],
  ['evidence', 'rebooted', 'ok', evidence('a start', 'a stop', 'b start')],
  ['evidence', 'the battery ran out', 'warn', evidence('a alarm battery-critical', 'b start')],
  ['evidence', 'crashed', 'warn', evidence('b start', 'b start', 'b link-lost all')],
];

test.for(CASES)('%s, %s: %s', ([check, , status, files, answers]) => {
  const root = machine({ ...PI, ...files });
  symlinkSync('ttyS0', join(root, 'dev/serial0'));
  const row = boardRows({
    root,
    state: root,
    nowMs: 1.8e12,
    ask: (_, args) => answers?.[args.at(-1)!] ?? null,
    needs: { gpio: false, sensors: ['ina219'], ports: ['/dev/serial0'] },
  }).find((one) => one.check === check);
  expect(row?.status).toBe(status);
  if (row) expect(`${row.detail} | ${row.mend}`.replaceAll(root, 'STATE')).toMatchSnapshot();
});

test.each([
  [[1, 1, 300], 900, 'ok'],
  [[1, 1, 1, 3000], null, 'warn'],
  [[60, 60, 1], null, 'warn'],
  [[1, 1, 1], 3000, 'warn'],
])('saves of %j ms and a recorded one of %s ms: %s', (times, recordedMs, status) => {
  expect(speedRow('state', times, recordedMs, 25)).toMatchObject({
    status,
    detail: expect.stringContaining(`${Math.max(...times)}.0 ms`),
  });
});

test('the slowest recorded save is that of the latest run', () => {
  const files = evidence(
    'a slowest-save 9000 ms',
    'b start',
    'b slowest-save 5 ms',
    'b slowest-save 70 ms',
  );
  expect(slowestSaveMs(readEvidence(machine(files)))).toBe(70);
});

test("a member's needs come from its board and its radio", () => {
  const text = swarmText({
    radio: '{ serial: { path: /dev/serial0, driver: transparent, module: hc12 } }',
    robots: '[{ id: r1, board: { johnny-five: gpio } }]',
    pads: '[{ id: p1, board: { johnny-five: firmata, port: /dev/ttyACM0 } }]',
  });
  const config = loadSwarm(join(machine({ 'swarm.yaml': text }), 'swarm.yaml'));
  expect(['r1', 'p1'].map((id) => hardwareNeeds(config, id))).toEqual([
    { gpio: true, sensors: ['ina219'], ports: ['/dev/serial0'] },
    { gpio: false, sensors: [], ports: ['/dev/serial0', '/dev/ttyACM0'] },
  ]);
});
