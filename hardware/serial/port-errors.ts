/** Error messages for unusable serial ports, each with a suggested fix. */

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { holderOf, type PortHolder } from './port-holder.ts';

/** The system queries behind the messages. Tests replace them. */
export interface PortEnvironment {
  /** The paths of the available serial ports. */
  ports(): Promise<string[]>;
  /** The name of the port's group; null if unknown. */
  groupOf(path: string): Promise<string | null>;
  /** The process that has the port open; null if unknown. */
  holderOf(path: string): Promise<PortHolder | null>;
}

/** Whether an error from opening a port means that another process has locked it. */
export function isLocked(error: string): boolean {
  return /cannot lock|EBUSY|device or resource busy/i.test(error);
}

/** The maximum number of ports listed in a message. */
const SHOWN_PORTS = 6;

/** `error` is the message from opening, reading or writing the port. */
export async function describePortError(
  path: string,
  error: string,
  environment: PortEnvironment = machine,
): Promise<string> {
  if (/no such file|ENOENT/i.test(error)) return noPort(path, await environment.ports());
  if (/permission denied|EACCES|not permitted|EPERM/i.test(error)) {
    const group = await environment.groupOf(path);
    const own = `permission denied for serial port ${path}`;
    if (group === null || group === 'root')
      return `${own}; give this user read and write access to it`;
    return `${own}; run sudo usermod -aG ${group} $USER, and log in again`;
  }
  if (isLocked(error)) {
    const holder = await environment.holderOf(path);
    const who = holder === null ? '' : ` (${holder.command}, process ${holder.pid})`;
    return `serial port ${path} is in use by another process${who}; stop that process, or use another port`;
  }
  if (/inappropriate ioctl|ENOTTY|is a directory|EISDIR/i.test(error))
    return `${path} is not a serial port; check the path`;
  if (
    /no such device|ENODEV|ENXIO|input\/output error|EIO|bad file descriptor|hung up/i.test(error)
  )
    return unplugged(path);
  if (/baud/i.test(error))
    return `serial port ${path} does not support this baud rate; use another one`;
  return `serial port ${path} failed: ${error}`;
}

export function unplugged(path: string): string {
  return `serial port ${path} was disconnected; check the cable`;
}

function noPort(path: string, ports: readonly string[]): string {
  const none = `serial port ${path} not found; `;
  if (ports.length === 0) return `${none}plug the device in (no serial ports were detected)`;
  const more = ports.length > SHOWN_PORTS ? ', ...' : '';
  return `${none}plug the device in, or use one of ${ports.slice(0, SHOWN_PORTS).join(', ')}${more}`;
}

/** Serial ports that may have a device attached: USB adapters, and the UARTs of small boards. */
const PORT_NAME = /^(tty(USB|ACM|AMA|THS|mxc)\d+|serial\d+)$/;

const BY_ID = '/dev/serial/by-id';

const machine: PortEnvironment = {
  holderOf,
  async ports() {
    // Names in by-id do not depend on the order in which devices were plugged in.
    const byId = await listed(BY_ID);
    if (byId.length > 0) return byId;
    return (await listed('/dev')).filter((path) => PORT_NAME.test(path.slice('/dev/'.length)));
  },
  async groupOf(path) {
    try {
      const { gid } = await stat(path);
      const groups = await readFile('/etc/group', 'utf8');
      const line = groups.split('\n').find((entry) => entry.split(':')[2] === String(gid));
      return line?.split(':')[0] ?? null;
    } catch {
      return null;
    }
  },
};

async function listed(folder: string): Promise<string[]> {
  // Most machines without a port have no such folder.
  const names = await readdir(folder).catch(() => []);
  return names.sort().map((name) => join(folder, name));
}
