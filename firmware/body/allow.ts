/**
 * The option `allow`: what a user's program may use on a board, beyond the sandbox of the member's
 * service. tools/flash/etc/access.ts turns it into grants, and the guard validates those once more.
 */

import { posix } from 'node:path';
import type * as z from 'zod';
import { optional, reject, rule, type SchemaKit } from '../settings/schema-kit.ts';
import { type AllowConfig, DEVICE_NAMES } from '../settings/swarm-config.ts';
import type { ResolveContext } from './kind.ts';

/** Keep these two lists equal to those in firmware/system/guard/access.sh. */
export const PROTECTED_FOLDERS =
  '/bin /boot /dev /etc /lib /opt/roost /proc /run/roost /run/systemd /sbin /sys/fs /sys/kernel /usr /var/lib/dpkg /var/lib/roost /var/lib/roost-data /var/spool'.split(
    ' ',
  );
export const PRIVILEGED_GROUPS = 'disk docker kmem lxd root shadow sudo wheel'.split(' ');
/** The service sees these as empty, or has its own. */
const HIDDEN_FOLDERS = ['/home', '/root', '/run/user', '/tmp', '/var/tmp'];

/** Characters that a unit file would interpret. */
const UNSAFE = /[\p{Cc}"'\\%]/u;

export function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(folder === '/' ? folder : `${folder}/`);
}

function normalizeFolder(path: string): string {
  return posix.resolve('/', path);
}

function folderProblem(written: string): string | null {
  if (!written.startsWith('/')) return 'use an absolute path on the board, such as /srv/maps';
  if (UNSAFE.test(written.replaceAll('%id', '')) || written.endsWith(' '))
    return 'use a path without quotes, backslashes, percent signs, line breaks or a trailing space';
  const path = normalizeFolder(written);
  const hidden = HIDDEN_FOLDERS.find((folder) => isWithin(path, folder));
  if (hidden !== undefined)
    return `the Roost service cannot access ${hidden}; use a directory under /srv, or the one in ROOST_DATA`;
  const kept = PROTECTED_FOLDERS.find((one) => isWithin(path, one) || isWithin(one, path));
  if (kept === undefined) return null;
  return `${kept} is reserved for Roost or the system; use a directory under /srv, or the one in ROOST_DATA`;
}

function deviceProblem(device: string): string | null {
  if ((DEVICE_NAMES as readonly string[]).includes(device)) return null;
  if (!/^\/dev(?:\/(?!\.)(?:[\w.:+@-]|%id)+)+$/.test(device))
    return `use one of ${DEVICE_NAMES.join(', ')}, or a path such as /dev/lidar`;
  return /^\/dev\/(?:k?mem|port)$/.test(device)
    ? `${device} exposes all memory, including the keys; for Raspberry Pi pins, use gpiomem`
    : null;
}

function groupProblem(group: string): string | null {
  if (!/^[A-Za-z_][\w.-]{0,31}$/.test(group)) return 'use the name of a Linux group, such as video';
  return PRIVILEGED_GROUPS.includes(group)
    ? `the group ${group} gives full control of the board; create a separate group`
    : null;
}

export function groupSchema({ z }: SchemaKit) {
  return z.string().check(rule(groupProblem));
}

/** The program could replace a folder inside a writable one by a link to any other folder. */
function rejectNested(context: z.core.ParsePayload<string[]>): void {
  if (context.issues.length > 0) return;
  const folders = context.value.map(normalizeFolder);
  for (const [index, folder] of folders.entries()) {
    const outer = folders.find((other) => other !== folder && isWithin(folder, other));
    if (outer)
      reject(context, `${outer} already includes this directory; remove this entry`, [index]);
  }
}

export function allowSchema(kit: SchemaKit): z.ZodRawShape {
  const { z } = kit;
  const devices = z.array(z.string().check(rule(deviceProblem)));
  const folders = z.array(z.string().check(rule(folderProblem))).check(rejectNested);
  return {
    allow: optional(
      z.strictObject({
        devices: optional(
          devices,
          `The devices that the program may use: device types (${DEVICE_NAMES.join(', ')}) or paths under /dev.`,
          ['camera', 'can', '/dev/lidar'],
        ),
        groups: optional(
          z.array(groupSchema(kit)),
          'Additional Linux groups that the program runs with.',
          ['lp'],
        ),
        folders: optional(folders, 'The directories on the board that the program may write to.', [
          '/srv/maps',
        ]),
      }),
      'The devices, groups and directories that your program may use on a board, beyond what the sandbox of the Roost service allows.',
      { devices: ['camera'] },
    ),
  };
}

export function resolveAllow(
  allow: Partial<AllowConfig> | undefined,
  { withId }: ResolveContext,
): { allow?: AllowConfig } {
  if (allow === undefined) return {};
  const { devices = [], groups = [], folders = [] } = allow;
  return {
    allow: {
      devices: devices.map(withId),
      groups,
      folders: folders.map(withId).map(normalizeFolder),
    },
  };
}
