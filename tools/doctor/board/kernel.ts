/** Checks what the kernel reports: memory, watchdog, serial consoles, the model and the time. */

import { basename, join } from 'node:path';
import { realPath } from '../../../firmware/index.ts';
import { formatCount } from '../../../src/common/format.ts';
import { ok, type Row, warn } from '../row.ts';
import { namesIn, type QueryProgram, textOf } from './files.ts';

/** About what a second Roost process needs, as during an update. */
const LOW_MEMORY_MB = 80;

/** Null if the machine does not report its memory. */
export function memoryRow(root: string): Row | null {
  const field = (file: string, name: string): number =>
    Number(new RegExp(`^${name}:? +(\\d+)`, 'm').exec(textOf(root, file) ?? '')?.[1]);
  const freeMb = Math.floor(field('proc/meminfo', 'MemAvailable') / 1024);
  const totalMb = Math.floor(field('proc/meminfo', 'MemTotal') / 1024);
  if (Number.isNaN(freeMb + totalMb)) return null;
  const detail = `${formatCount(freeMb)} of ${formatCount(totalMb)} MB available`;
  const kills = field('proc/vmstat', 'oom_kill');
  if (kills > 0)
    return warn(
      'memory',
      `${detail}; processes killed for lack of memory since boot: ${kills}`,
      'find them with: sudo journalctl -k -g "Killed process"',
    );
  if (freeMb >= LOW_MEMORY_MB) return ok('memory', detail);
  return warn(
    'memory',
    detail,
    'stop other programs; list the largest with: ps -eo rss,comm --sort -rss',
  );
}

/** Null if the machine has no watchdog, or if its state is unknown. */
export function watchdogRow(root: string, ask: QueryProgram): Row | null {
  const devices = namesIn(root, 'sys/class/watchdog');
  if (devices.length === 0) return null;
  // Only kernels with CONFIG_WATCHDOG_SYSFS report the state.
  const states = devices.flatMap((name) => textOf(root, `sys/class/watchdog/${name}/state`) ?? []);
  const isArmed = states.length > 0 ? states.includes('active') : isArmedBySystemd(ask);
  if (isArmed === null) return null;
  if (isArmed)
    return ok('watchdog', 'the hardware watchdog restarts the board if the kernel hangs');
  return warn(
    'watchdog',
    'the hardware watchdog is off, so the board will not restart if the kernel hangs',
    'set RuntimeWatchdogSec=15 in /etc/systemd/system.conf, and reboot',
  );
}

function isArmedBySystemd(ask: QueryProgram): boolean | null {
  const timeout = ask('systemctl', ['show', '--property=RuntimeWatchdogUSec', '--value'])?.trim();
  return timeout ? timeout !== '0' : null;
}

/** Null unless the kernel or a login prompt uses the port. */
export function consoleRow(root: string, port: string): Row | null {
  const device = (path: string): string => basename(realPath(join(root, path)));
  const isPort = (name = ''): boolean => device(`dev/${name}`) === device(port);
  const consoles = [
    ...(textOf(root, 'sys/class/tty/console/active')?.split(' ') ?? []),
    ...(textOf(root, 'proc/cmdline')?.match(/(?<=(?:^| )console=)\w+/g) ?? []),
  ];
  if (consoles.some(isPort))
    return warn(
      'console',
      `the kernel's console uses ${port}, and corrupts its data`,
      `remove console=serial0 or console=${device(port)}, with its baud rate, from /boot/firmware/cmdline.txt, and reboot`,
    );
  const getty = namesIn(root, 'run/systemd/units')
    .map((name) => /^invocation:(serial-getty@(\w+)\.service)$/.exec(name))
    .find((match) => match !== null && isPort(match[2]));
  if (!getty) return null;
  const hint = `run: sudo systemctl mask --now ${getty[1]}`;
  return warn('console', `a login prompt uses ${port}, and corrupts its data`, hint);
}

/** Null on machines without a device tree. */
export function modelRow(root: string): Row | null {
  const model = textOf(root, 'proc/device-tree/model');
  return model === null || model === '' ? null : ok('board', model);
}

/** This code is newer than this date, so an earlier clock is wrong. */
const EARLIEST = Date.parse('2026-01-01');
const HINT =
  'enable network time (timedatectl set-ntp true), or add a real-time clock (RTC) module';

/**
 * Checks the wall clock. The protocol does not need it, but certificates, signed updates and logs
 * do, and a Raspberry Pi without a network boots with a date in the past.
 */
export function timeRow(nowMs: number, ask: QueryProgram): Row {
  const shown = `${new Date(nowMs).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  if (nowMs < EARLIEST)
    return warn('time', `the system clock is set to ${shown}, which is in the past`, HINT);
  const synchronized = ask('timedatectl', [
    'show',
    '--property=NTPSynchronized',
    '--value',
  ])?.trim();
  if (synchronized === 'no')
    return warn('time', `${shown}, not synchronized with a time server`, HINT);
  return ok('time', synchronized === 'yes' ? `${shown}, synchronized with a time server` : shown);
}
