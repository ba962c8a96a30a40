/**
 * Checks that a folder is a Raspberry Pi OS boot partition, and detects the OS release.
 *
 * Only the boot partition (FAT) is readable on every host, and it does not name the release:
 * issue.txt has only a date. So the release is inferred from the files. Trixie has cloud-init
 * files; Bookworm has none, but uses an automatic initramfs. The kernel files show whether the
 * system is 64-bit.
 */

import { accessSync, constants, readdirSync, readFileSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { configError } from '../../../firmware/config/index.ts';

/** A supported release of Raspberry Pi OS. */
export type CardOs = 'trixie' | 'bookworm';

/** A writable boot partition. */
export interface Card {
  readonly folder: string;
  readonly os: CardOs;
  /** The first line of issue.txt, such as `Raspberry Pi reference 2026-06-18`; empty if missing. */
  readonly issue: string;
  readonly freeBytes: number;
  /** The line in cmdline.txt, without its newline. */
  readonly cmdline: string;
}

/** Date of the first Bookworm image. Older images mount the partition elsewhere. */
const FIRST_BOOKWORM = '2023-10';
const KERNELS_32 = ['kernel.img', 'kernel7.img', 'kernel7l.img'];

/** `os` overrides detection, for custom images. Throws ConfigError. */
export function readCard(folder: string, os: CardOs | 'auto'): Card {
  const names = namesIn(folder);
  const missing = ['config.txt', 'cmdline.txt'].filter((name) => !names.has(name));
  if (missing.length > 0)
    throw configError(
      folder,
      names.has('etc')
        ? "this is the card's root partition (rootfs), not its boot partition"
        : `not a Raspberry Pi OS boot partition (missing ${missing.join(' and ')})`,
      'specify the mount point of the bootfs partition, which your file manager shows when you insert the card',
    );
  const issue = firstLine(textOf(folder, 'issue.txt', names));
  checkBits(folder, names);
  const found = os === 'auto' ? releaseOf(folder, names, issue) : os;
  const cmdline = firstLine(textOf(folder, 'cmdline.txt', names));
  if (!/(^|\s)root=/.test(cmdline))
    throw configError(
      join(folder, 'cmdline.txt'),
      'the root= parameter is missing',
      'rewrite the card with Raspberry Pi Imager',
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
        'directory not found',
        'insert the card and specify the mount point of its boot partition, for example /media/you/bootfs',
      );
    if (code === 'ENOTDIR')
      throw configError(
        folder,
        'this is a file or a device, not a directory',
        "specify the mount point of the card's boot partition, for example /media/you/bootfs",
      );
    throw error;
  }
}

/** All images have the 64-bit kernel. Only 32-bit images also have the others. */
function checkBits(folder: string, names: ReadonlySet<string>): void {
  const other = KERNELS_32.find((name) => names.has(name));
  if (other === undefined && names.has('kernel8.img')) return;
  const [what, where] =
    other === undefined
      ? ['no 64-bit kernel (kernel8.img) found', folder]
      : [
          'this card has 32-bit Raspberry Pi OS, but Roost requires the 64-bit version',
          join(folder, other),
        ];
  throw configError(where, what, 'write Raspberry Pi OS Lite (64-bit) to the card, and try again');
}

function releaseOf(folder: string, names: ReadonlySet<string>, issue: string): CardOs {
  if (names.has('meta-data') || names.has('user-data')) return 'trixie';
  const config = textOf(folder, 'config.txt', names);
  // Bookworm was the first release with an automatic initramfs.
  const isNew = names.has('initramfs8') || /^auto_initramfs=1/m.test(config);
  const date = /\b(\d{4}-\d{2})-\d{2}\b/.exec(issue)?.[1];
  if (isNew && date !== undefined && date >= FIRST_BOOKWORM) return 'bookworm';
  const what = issue === '' ? 'issue.txt is missing' : `issue.txt: ${issue}`;
  throw configError(
    folder,
    `cannot detect the operating system release (${what})`,
    'write Raspberry Pi OS Lite (64-bit) Trixie or Bookworm to the card; for a custom image based on ' +
      'one of them, use --os trixie or --os bookworm',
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
        "check the card's write-protect switch and reinsert it, or repair the partition with fsck.vfat",
      );
    if (code === 'EACCES' || code === 'EPERM')
      throw configError(
        folder,
        'no permission to write to this directory',
        'mount the card with your file manager, or run this command as root',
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
