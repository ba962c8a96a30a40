/**
 * What lies in the folder that was named as a card: the boot partition of a Raspberry Pi OS, and of which one.
 *
 * Only the boot partition can be read everywhere (it is FAT), and nothing in it names the release in plain words:
 * issue.txt has no more than a date. So the release is told by what it brings: Trixie has the files of cloud-init, Bookworm
 * has none and makes its start-up disk by itself. Whether it is of 64 bits is told by the kernels that lie there.
 */

import { accessSync, constants, readdirSync, readFileSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { type ConfigError, configError } from '../../../firmware/config/config-error.ts';

/** A release of Raspberry Pi OS that can be set up. */
export type CardOs = 'trixie' | 'bookworm';

/** A boot partition that can be written. */
export interface Card {
  readonly folder: string;
  readonly os: CardOs;
  /** First line of issue.txt: `Raspberry Pi reference 2026-06-18`; empty without one. */
  readonly issue: string;
  readonly freeBytes: number;
  /** What is in cmdline.txt: one line, without the end of it. */
  readonly cmdline: string;
}

/** The first image of Bookworm; older ones mount the partition elsewhere. */
const FIRST_BOOKWORM = '2023-10';
const KERNELS_32 = ['kernel.img', 'kernel7.img', 'kernel7l.img'];

/** `os`: what the administrator says it is, for images whose files tell nothing. Throws ConfigError. */
export function readCard(folder: string, os: CardOs | 'auto'): Card {
  const names = namesIn(folder);
  const missing = ['config.txt', 'cmdline.txt'].filter((name) => !names.has(name));
  if (missing.length > 0) throw noBootPartition(folder, names, missing);
  const issue = firstLine(textOf(folder, 'issue.txt', names));
  checkBits(folder, names);
  const found = os === 'auto' ? releaseOf(folder, names, issue) : os;
  const cmdline = firstLine(textOf(folder, 'cmdline.txt', names));
  if (!/(^|\s)root=/.test(cmdline))
    throw configError(
      join(folder, 'cmdline.txt'),
      'it does not say where the system is (root=)',
      'write the card anew with Raspberry Pi Imager',
    );
  checkWritable(folder);
  const { bavail, bsize } = statfsSync(folder);
  return { folder, os: found, issue, freeBytes: bavail * bsize, cmdline };
}

function namesIn(folder: string): ReadonlySet<string> {
  try {
    return new Set(readdirSync(folder));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT')
      throw configError(
        folder,
        'there is no such folder',
        'put the card in, and name the folder where its boot partition is mounted, such as /media/you/bootfs',
      );
    if (code === 'ENOTDIR')
      throw configError(
        folder,
        'this is a file or a device, not a folder',
        'name the folder where the boot partition of the card is mounted, such as /media/you/bootfs',
      );
    throw error;
  }
}

function noBootPartition(folder: string, names: ReadonlySet<string>, missing: string[]) {
  const what = names.has('etc')
    ? 'this is the system partition of a card (rootfs), not its boot partition'
    : `this is not the boot partition of a card with Raspberry Pi OS: it has no ${missing.join(' and no ')}`;
  return configError(
    folder,
    what,
    'name the folder of the partition called bootfs; file managers show it when the card is put in',
  );
}

/** Images of both kinds have a kernel of 64 bits; only those of 32 have the others as well. */
function checkBits(folder: string, names: ReadonlySet<string>): void {
  const other = KERNELS_32.find((name) => names.has(name));
  if (other === undefined && names.has('kernel8.img')) return;
  const [what, where] =
    other === undefined
      ? ['there is no kernel of 64 bits (kernel8.img)', folder]
      : [
          'this is a Raspberry Pi OS of 32 bits, and the firmware needs one of 64',
          join(folder, other),
        ];
  throw configError(
    where,
    what,
    'write the card with Raspberry Pi OS Lite (64-bit), and try again',
  );
}

function releaseOf(folder: string, names: ReadonlySet<string>, issue: string): CardOs {
  if (names.has('meta-data') || names.has('user-data')) return 'trixie';
  const config = textOf(folder, 'config.txt', names);
  // Bookworm was the first whose config.txt asks for an initial disk by itself.
  const isNew = names.has('initramfs8') || /^auto_initramfs=1/m.test(config);
  const date = /\b(\d{4}-\d{2})-\d{2}\b/.exec(issue)?.[1];
  if (isNew && date !== undefined && date >= FIRST_BOOKWORM) return 'bookworm';
  throw unknownOs(folder, issue);
}

function unknownOs(folder: string, issue: string): ConfigError {
  const what = issue === '' ? 'there is no issue.txt' : `its issue.txt says: ${issue}`;
  return configError(
    folder,
    `which system this is cannot be told; ${what}`,
    'write the card with Raspberry Pi OS Lite (64-bit) of Trixie or Bookworm; for an image of your own that works ' +
      'like one of them, say --os trixie or --os bookworm',
  );
}

function checkWritable(folder: string): void {
  try {
    accessSync(folder, constants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EROFS')
      throw configError(
        folder,
        'the card is mounted read-only',
        'push the lock at its edge back, or put it in again; a damaged partition is mended by fsck.vfat',
      );
    if (code === 'EACCES' || code === 'EPERM')
      throw configError(
        folder,
        'you may not write there',
        'have the file manager mount the card, or run this as root',
      );
    throw error;
  }
}

function textOf(folder: string, name: string, names: ReadonlySet<string>): string {
  return names.has(name) ? readFileSync(join(folder, name), 'utf8') : '';
}

function firstLine(text: string): string {
  return text
    .replace(/^\ufeff/, '')
    .split(/\r?\n/, 1)[0]!
    .trim();
}
