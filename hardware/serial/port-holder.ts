/**
 * Finds another process that has a serial port open, by searching /proc. Only root can see the
 * processes of other users.
 *
 * Paths cannot be compared, because a container has its own /dev. Device numbers are compared
 * instead, and for ptys, which each container numbers separately, also the file system.
 */

import type { BigIntStats } from 'node:fs';
import { readdir, readFile, readlink, stat } from 'node:fs/promises';

export interface PortHolder {
  readonly pid: number;
  /** The process's command line. */
  readonly command: string;
}

const SHOWN = 100;
/** The major device numbers of ptys (Linux, devices.txt). */
const FIRST_PTY = 136n;
const LAST_PTY = 143n;

/** Null if no holder is found. */
export async function holderOf(path: string): Promise<PortHolder | null> {
  const device = await deviceAt(path);
  if (device === null) return null;
  const pids = (await listed('/proc')).filter((name) => /^\d+$/.test(name));
  for (const pid of pids) {
    if (Number(pid) === process.pid || !(await holds(pid, device))) continue;
    const commandLine = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    const command = commandLine.replaceAll('\0', ' ').trim().slice(0, SHOWN);
    return { pid: Number(pid), command: command || 'unknown program' };
  }
  return null;
}

async function holds(pid: string, device: BigIntStats): Promise<boolean> {
  const folder = `/proc/${pid}/fd`;
  let isHolder = false;
  for (const fd of await listed(folder)) {
    const fdPath = `${folder}/${fd}`;
    const target = await readlink(fdPath).catch(() => '');
    // A process that has ptmx open is the pty's other end, not a competitor.
    if (target.endsWith('/ptmx') && isPty(device)) return false;
    if (isHolder || !target.startsWith('/dev/')) continue;
    const other = await deviceAt(fdPath);
    isHolder = other !== null && isSame(device, other);
  }
  return isHolder;
}

function isPty({ rdev }: BigIntStats): boolean {
  const major = (rdev >> 8n) & 0xfffn;
  return major >= FIRST_PTY && major <= LAST_PTY;
}

function isSame(one: BigIntStats, other: BigIntStats): boolean {
  return one.rdev === other.rdev && (!isPty(one) || one.dev === other.dev);
}

/** Null if the path is missing or not a character device. */
async function deviceAt(path: string): Promise<BigIntStats | null> {
  const found = await stat(path, { bigint: true }).catch(() => null);
  return found?.isCharacterDevice() ? found : null;
}

/** Ignores errors: processes exit during the search, and those of other users are unreadable. */
async function listed(folder: string): Promise<string[]> {
  return readdir(folder).catch(() => []);
}
