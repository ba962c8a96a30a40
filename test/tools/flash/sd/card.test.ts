import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import { normalize, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { type CardKind, CMDLINES, fakeCard } from './fake-card.ts';

const scratch = scratchFolder();
const card = (kind: CardKind, name: string = kind) => fakeCard(join(scratch, name), kind);

describe('the folder of a card', () => {
  test('is recognized as Trixie or Bookworm', () => {
    const trixie = readCard(card('trixie'), 'auto');
    expect(trixie).toMatchObject({ os: 'trixie', cmdline: CMDLINES.trixie });
    expect(trixie.issue).toBe('Raspberry Pi reference 2026-06-18');
    expect(trixie.freeBytes).toBeGreaterThan(0);
    expect(readCard(card('bookworm'), 'auto').os).toBe('bookworm');
  });

  test.each(['bookworm-32', 'bullseye'] as const)('%s is refused', (kind) => {
    expect(normalize(thrownBy(() => readCard(card(kind), 'auto')))).toMatchSnapshot();
  });

  test('has the system that the user specifies if its files are inconclusive', () => {
    const folder = card('bookworm', 'own-image');
    rmSync(join(folder, 'issue.txt'));
    expect(normalize(thrownBy(() => readCard(folder, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/own-image: cannot detect the operating system release (issue.txt is missing); write Raspberry Pi OS Lite (64-bit) Trixie or Bookworm to the card; for a custom image based on one of them, use --os trixie or --os bookworm"`,
    );
    expect(readCard(folder, 'bookworm').os).toBe('bookworm');
  });

  test('is refused if it is missing or a file', () => {
    expect(
      normalize(thrownBy(() => readCard(join(scratch, 'nowhere'), 'auto'))),
    ).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/nowhere: directory not found; insert the card and specify the mount point of its boot partition, for example /media/you/bootfs"`,
    );
    const file = join(scratch, 'file');
    writeFileSync(file, '');
    expect(normalize(thrownBy(() => readCard(file, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/file: this is a file or a device, not a directory; specify the mount point of the card's boot partition, for example /media/you/bootfs"`,
    );
    const pictures = join(scratch, 'pictures');
    mkdirSync(pictures);
    expect(normalize(thrownBy(() => readCard(pictures, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/pictures: not a Raspberry Pi OS boot partition (missing config.txt and cmdline.txt); specify the mount point of the bootfs partition, which your file manager shows when you insert the card"`,
    );
    mkdirSync(join(pictures, 'etc'));
    expect(normalize(thrownBy(() => readCard(pictures, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/pictures: this is the card's root partition (rootfs), not its boot partition; specify the mount point of the bootfs partition, which your file manager shows when you insert the card"`,
    );
  });

  test('is checked for the files needed to boot', () => {
    const empty = card('trixie', 'empty-cmdline');
    writeFileSync(join(empty, 'cmdline.txt'), '\n');
    expect(normalize(thrownBy(() => readCard(empty, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/empty-cmdline/cmdline.txt: the root= parameter is missing; rewrite the card with Raspberry Pi Imager"`,
    );
    const kernelless = card('trixie', 'kernelless');
    rmSync(join(kernelless, 'kernel8.img'));
    expect(normalize(thrownBy(() => readCard(kernelless, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/kernelless: no 64-bit kernel (kernel8.img) found; write Raspberry Pi OS Lite (64-bit) to the card, and try again"`,
    );
  });
});
