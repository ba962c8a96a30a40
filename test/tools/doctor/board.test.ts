import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { diskRow, rootRow } from '../../../tools/doctor/board/disk.ts';
import { installedMember, releaseRow, runningRow } from '../../../tools/doctor/board/installed.ts';
import { modelRow, timeRow } from '../../../tools/doctor/board/kernel.ts';
import { gpioRow, i2cRow } from '../../../tools/doctor/board/pins.ts';
import { powerRow, temperatureRow } from '../../../tools/doctor/board/power.ts';
import { boardRows } from '../../../tools/doctor/board/rows.ts';
import { isDebugPlug } from '../../../tools/doctor/radio-echo.ts';
import { writeTree } from '../../support/file-tree.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

/** A machine that has these files alone. */
const machine = (files: Record<string, string>) =>
  writeTree(mkdtempSync(join(scratch, 'pi-')), files);

const nobody = () => null;
const bare = machine({});

describe('board', () => {
  test('reports the model from the device tree', () => {
    const root = machine({ 'proc/device-tree/model': 'Raspberry Pi Zero 2 W Rev 1.0\0' });
    expect(modelRow(root)?.detail).toBe('Raspberry Pi Zero 2 W Rev 1.0');
    expect(modelRow(bare)).toBeNull();
    const pi5 = machine({ 'proc/device-tree/model': 'Raspberry Pi 5 Model B Rev 1.0\0' });
    expect(isDebugPlug('/dev/serial0', pi5)).toBe(true);
    expect([isDebugPlug('/dev/ttyAMA0', pi5), isDebugPlug('/dev/serial0', root)]).toEqual([
      false,
      false,
    ]);
  });
});

describe('power', () => {
  const rowFor = (flags: string) => powerRow(bare, () => `throttled=${flags}\n`);

  test.each([
    ['0x0', 'ok'],
    ['0x50005', 'warn'],
    ['0x50000', 'warn'],
    ['0x4', 'warn'],
    ['0x20000', 'warn'],
    ['0x80008', 'ok'],
  ])('flags %s', (flags, status) => {
    expect(rowFor(flags)?.status).toBe(status);
    expect(rowFor(flags)?.detail).toMatchSnapshot();
  });

  test("is read from the Pi's firmware", () => {
    const asked: string[][] = [];
    powerRow(bare, (...call) => {
      asked.push(call.flat());
      return null;
    });
    expect(asked).toEqual([['vcgencmd', 'get_throttled']]);
  });

  test('is read from the kernel if the user may not query the firmware', () => {
    const seen = (alarm: string) =>
      machine({
        'sys/class/hwmon/hwmon0/name': 'cpu_thermal\n',
        'sys/class/hwmon/hwmon1/name': 'rpi_volt\n',
        'sys/class/hwmon/hwmon1/in0_lcrit_alarm': alarm,
      });
    expect(powerRow(seen('1\n'), nobody)?.status).toBe('warn');
    expect(powerRow(seen('0\n'), nobody)?.status).toBe('ok');
    expect(powerRow(seen('?'), nobody)).toBeNull();
  });

  test('has no row if the machine does not measure it', () => {
    expect(powerRow(bare, nobody)).toBeNull();
    expect(powerRow(bare, () => 'VCHI initialization failed')).toBeNull();
  });
});

describe('temperature', () => {
  const at = (...zones: [type: string, millidegrees: string][]) =>
    temperatureRow(
      machine(
        Object.fromEntries(
          zones.flatMap(([type, temp], index) => [
            [`sys/class/thermal/thermal_zone${index}/type`, type],
            [`sys/class/thermal/thermal_zone${index}/temp`, temp],
          ]),
        ),
      ),
    );

  test("is that of the processor's hottest zone", () => {
    expect(at(['cpu-thermal', '48312'])).toMatchObject({ status: 'ok', detail: '48 °C' });
    expect(at(['cpu-thermal', '48312'], ['soc-thermal', '71000'])?.status).toBe('warn');
    expect(at(['cpu-thermal', '81000'])?.detail).toMatchInlineSnapshot(
      `"81 °C: hot enough to throttle the CPU"`,
    );
  });

  test('ignores other thermal zones', () => {
    expect(at(['battery', '90000'], ['cpu-thermal', '40000'])?.status).toBe('ok');
    expect(at(['battery', '90000'])).toBeNull();
    expect(at(['cpu-thermal', ''])).toBeNull();
  });
});

describe('disk', () => {
  const mounts = '/dev/mmcblk0p2 / ext4 rw,noatime 0 0\n';
  const free = (freeMb: number) => () => ({ freeMb, totalMb: 30_000 });
  const row = (files: Record<string, string>, freeMb = 12_345) =>
    diskRow(machine({ 'proc/mounts': mounts, ...files }), '/var/lib/roost', free(freeMb));

  test('reports the free space', () => {
    expect(row({})).toMatchInlineSnapshot(`
      {
        "check": "disk",
        "detail": "12 of 30 GB free",
        "mend": null,
        "status": "ok",
      }
    `);
    expect(row({}, 299).status).toBe('warn');
    expect(row({}, 19)).toMatchInlineSnapshot(`
      {
        "check": "disk",
        "detail": "19 of 30000 MB free: the member will soon be unable to save its state",
        "mend": "free up space: run journalctl --vacuum-size=50M and apt-get clean, and delete old traces",
        "status": "fail",
      }
    `);
  });

  test("reports only the kernel's errors for this disk", () => {
    expect(row({ 'sys/fs/ext4/mmcblk0p2/errors_count': '3\n' })).toMatchInlineSnapshot(`
      {
        "check": "disk",
        "detail": "the kernel has recorded 3 file system errors on /dev/mmcblk0p2",
        "mend": "back up your data and replace the card; it is failing, or was damaged by power cuts",
        "status": "warn",
      }
    `);
    expect(row({ 'sys/fs/ext4/sda1/errors_count': '3\n' }).status).toBe('ok');
    expect(row({ 'sys/fs/ext4/mmcblk0p2/errors_count': '0\n' }).status).toBe('ok');
  });

  test('handles a root device that the kernel does not name', () => {
    const files = {
      'proc/mounts': '/dev/root / ext4 rw 0 0\n',
      'sys/fs/ext4/mmcblk0p2/errors_count': '1',
    };
    expect(row(files).status).toBe('warn');
  });

  test.each([
    ['0x01', '0x01 0x02', 'ok'],
    ['0x02', '0x01 0x01', 'warn'],
    ['0x01', '0x02 0x0a', 'warn'],
    ['0x01', '0x0b 0x01', 'warn'],
  ])('wear of an eMMC: %s, %s', (end, wearEstimates, status) => {
    const folder = 'sys/block/mmcblk0/device';
    const found = row({ [`${folder}/pre_eol_info`]: end, [`${folder}/life_time`]: wearEstimates });
    expect(found.status).toBe(status);
  });
});

describe('the root file system', () => {
  const row = (mounts: string, state = '/var/lib/roost') =>
    rootRow(machine({ 'proc/mounts': mounts }), state);
  const card = '/dev/mmcblk0p2 / ext4';

  test('has no row if it is writable', () => {
    expect(row(`${card} rw,noatime 0 0\n`)).toBeNull();
    expect(rootRow(bare, '/var/lib/roost')).toBeNull();
  });

  test('is reported if it is read-only and holds the state', () => {
    expect(row(`${card} ro,noatime 0 0\n`)).toMatchInlineSnapshot(`
      {
        "check": "root",
        "detail": "the state directory is on /, which is read-only",
        "mend": "check dmesg for disk errors, and replace the card if there are any; if the file system is read-only on purpose, set ROOST_STATE to a writable directory",
        "status": "fail",
      }
    `);
  });

  test('may be read-only if the state is elsewhere', () => {
    expect(
      row(`${card} ro 0 0\n/dev/mmcblk0p3 /var/lib/roost ext4 rw 0 0\n`),
    ).toMatchInlineSnapshot(`
      {
        "check": "root",
        "detail": "read-only; the state directory on /var/lib/roost is writable",
        "mend": null,
        "status": "ok",
      }
    `);
    // Only what begins like it.
    expect(row(`${card} ro 0 0\n/dev/mmcblk0p3 /var/lib/roo ext4 rw 0 0\n`)?.status).toBe('fail');
  });

  test('is reported if it is an overlay in memory', () => {
    const overlay =
      'overlayroot / overlay rw,lowerdir=/media/root-ro,upperdir=/media/root-rw/o 0 0';
    const memory = 'tmpfs-root /media/root-rw tmpfs rw 0 0';
    expect(row(`${memory}\n${overlay}\n`)).toMatchObject({ status: 'warn' });
    expect(row(`/dev/sda1 /media/root-rw ext4 rw 0 0\n${overlay}\n`)).toBeNull();
  });

  test("is not judged if an overlay's upper directory is unknown", () => {
    expect(row('overlay / overlay rw,upperdir=/x/y 0 0\n')).toBeNull();
  });

  test('is found among mount points with spaces', () => {
    expect(
      row(`${card} rw 0 0\ntmpfs /my\\040state tmpfs rw 0 0\n`, '/my state/x'),
    ).toMatchInlineSnapshot(`
      {
        "check": "root",
        "detail": "writes to /my state are kept only in memory, so the state will be lost in a power cut",
        "mend": "set ROOST_STATE to a directory on a separate partition, or disable the overlay: sudo raspi-config nonint disable_overlayfs",
        "status": "warn",
      }
    `);
  });
});

describe('time', () => {
  const now = Date.parse('2026-11-22T03:04:05Z');

  test.each([
    ['yes', 'ok'],
    ['no', 'warn'],
    [null, 'ok'],
  ])('confirmed: %s', (answer, status) => {
    const ask = () => (answer === null ? null : `${answer}\n`);
    expect(timeRow(now, ask).status).toBe(status);
    expect(timeRow(now, ask).detail).toMatchSnapshot();
  });

  test('a clock that is in the past is reported', () => {
    expect(timeRow(0, () => 'yes')).toMatchInlineSnapshot(`
      {
        "check": "time",
        "detail": "the system clock is set to 1970-01-01 00:00 UTC, which is in the past",
        "mend": "enable network time (timedatectl set-ntp true), or add a real-time clock (RTC) module",
        "status": "warn",
      }
    `);
  });
});

describe('pins', () => {
  const pi = machine({ 'dev/gpiochip0': '', 'dev/gpiochip1': '', 'dev/i2c-1': '', 'dev/null': '' });
  const all = () => true;
  const none = () => false;

  test('access to the GPIO header is checked', () => {
    expect(gpioRow(pi, true, all)).toMatchObject({
      status: 'ok',
      detail: '/dev/gpiochip0, /dev/gpiochip1',
    });
    expect(gpioRow(pi, true, none)).toMatchInlineSnapshot(`
      {
        "check": "gpio",
        "detail": "permission denied for /dev/gpiochip0",
        "mend": "run sudo usermod -aG gpio $USER, then log in again",
        "status": "fail",
      }
    `);
    expect(gpioRow(pi, false, none)?.status).toBe('warn');
    expect(gpioRow(bare, true, all)?.status).toBe('fail');
    expect(gpioRow(bare, false, all)).toBeNull();
  });

  test('access to I2C is checked', () => {
    expect(i2cRow(pi, all)).toMatchObject({ status: 'ok', detail: '/dev/i2c-1' });
    expect(i2cRow(pi, none)?.mend).toContain('usermod -aG i2c');
    expect(i2cRow(bare, all)).toBeNull();
    const measured = machine({ 'dev/i2c-1': '', 'sys/class/hwmon/hwmon2/name': 'ina219' });
    expect(i2cRow(measured, none)).toMatchInlineSnapshot(`
      {
        "check": "i2c",
        "detail": "/dev/i2c-1; sensors with a kernel driver: ina219",
        "mend": null,
        "status": "ok",
      }
    `);
  });
});

describe("the installation's rows", () => {
  const env = 'ROOST_ROLE=robot\nROOST_ID=r3\nROOST_MONITOR=no\n';
  const health = 'pid=12\nrole=robot\nid=r3\nradio=joined\nstore=ok\nbody=ok\n';

  function board(files: Record<string, string> = {}): string {
    const root = machine({
      'opt/roost/deployments/2/etc/member.env': env,
      'opt/roost/deployments/1/etc/member.env': env,
      ...files,
    });
    const link = (to: string, path: string) => symlinkSync(to, join(root, path));
    link('../../releases/0.2.0-0123456789ab', 'opt/roost/deployments/2/release');
    link('../../releases/0.1.0-ba9876543210', 'opt/roost/deployments/1/release');
    link('deployments/2', 'opt/roost/current');
    mkdirSync(join(root, 'etc'));
    link('../opt/roost/current/etc', 'etc/roost');
    return root;
  }

  test('name the member', () => {
    expect(installedMember(board())).toEqual({ role: 'robot', id: 'r3' });
    expect(installedMember(bare)).toBeNull();
    expect(installedMember(machine({ 'etc/roost/member.env': 'ROOST_ID=r3\n' }))).toBeNull();
  });

  test('name the release', () => {
    const root = board();
    expect(releaseRow(root)).toMatchInlineSnapshot(`
      {
        "check": "release",
        "detail": "0.2.0-0123456789ab; no previous release",
        "mend": null,
        "status": "ok",
      }
    `);
    symlinkSync('deployments/1', join(root, 'opt/roost/previous'));
    expect(releaseRow(root)?.detail).toMatchInlineSnapshot(
      `"0.2.0-0123456789ab; previous release: 0.1.0-ba9876543210"`,
    );
    writeFileSync(join(root, 'opt/roost/trial'), '2\n');
    expect(releaseRow(root)?.status).toBe('warn');
    expect(releaseRow(bare)).toBeNull();
  });

  test.each([
    ['', 'ok'],
    ['radio=up', 'warn'],
    ['radio=down', 'warn'],
    ['body=lost', 'warn'],
    ['store=trouble', 'warn'],
  ])('describe the running member: %s', (line, status) => {
    const root = board({ 'run/roost/health': `${health}${line}\n`, 'proc/12/stat': '12 (node)' });
    expect(runningRow(root)?.status).toBe(status);
    expect(runningRow(root)?.detail).toMatchSnapshot();
  });

  test('ignore the health of a member that has exited', () => {
    expect(runningRow(board({ 'run/roost/health': health }))).toBeNull();
    expect(runningRow(board({ 'run/roost/health': 'garbage' }))).toBeNull();
    expect(runningRow(bare)).toBeNull();
  });
});

test('a machine without board information gets only the standard rows', () => {
  const needs = { gpio: false, sensors: [], ports: [] };
  const context = { root: bare, ask: nobody, nowMs: 1.8e12, state: scratch, needs };
  expect(boardRows(context).map(({ check }) => check)).toEqual(['time', 'disk']);
  expect(
    boardRows({ ...context, needs: { ...needs, gpio: true } }).map(({ check }) => check),
  ).toContain('gpio');
});
