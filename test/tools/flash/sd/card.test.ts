import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readCard } from '../../../../tools/flash/sd/card.ts';
import { normalize, thrownBy } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { type CardKind, CMDLINES, fakeCard } from './fake-card.ts';

const scratch = scratchFolder();
const card = (kind: CardKind, name: string = kind) => fakeCard(join(scratch, name), kind);

describe('a folder that was named as a card', () => {
  test('is told to be Trixie or Bookworm', () => {
    const trixie = readCard(card('trixie'), 'auto');
    expect(trixie).toMatchObject({ os: 'trixie', cmdline: CMDLINES.trixie });
    expect(trixie.issue).toBe('Raspberry Pi reference 2026-06-18');
    expect(trixie.freeBytes).toBeGreaterThan(0);
    expect(readCard(card('bookworm'), 'auto').os).toBe('bookworm');
  });

  test.each(['bookworm-32', 'bullseye'] as const)('%s is refused', (kind) => {
    expect(normalize(thrownBy(() => readCard(card(kind), 'auto')))).toMatchSnapshot();
  });

  test('is what the administrator says, where the files tell nothing', () => {
    const folder = card('bookworm', 'own-image');
    rmSync(join(folder, 'issue.txt'));
    expect(normalize(thrownBy(() => readCard(folder, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/own-image: which system this is cannot be told; there is no issue.txt; write the card with Raspberry Pi OS Lite (64-bit) of Trixie or Bookworm; for an image of your own that works like one of them, say --os trixie or --os bookworm"`,
    );
    expect(readCard(folder, 'bookworm').os).toBe('bookworm');
  });

  test('may be no card at all', () => {
    expect(
      normalize(thrownBy(() => readCard(join(scratch, 'nowhere'), 'auto'))),
    ).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/nowhere: there is no such folder; put the card in, and name the folder where its boot partition is mounted, such as /media/you/bootfs"`,
    );
    const file = join(scratch, 'file');
    writeFileSync(file, '');
    expect(normalize(thrownBy(() => readCard(file, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/file: this is a file or a device, not a folder; name the folder where the boot partition of the card is mounted, such as /media/you/bootfs"`,
    );
    const pictures = join(scratch, 'pictures');
    mkdirSync(pictures);
    expect(normalize(thrownBy(() => readCard(pictures, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/pictures: this is not the boot partition of a card with Raspberry Pi OS: it has no config.txt and no cmdline.txt; name the folder of the partition called bootfs; file managers show it when the card is put in"`,
    );
    mkdirSync(join(pictures, 'etc'));
    expect(normalize(thrownBy(() => readCard(pictures, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/pictures: this is the system partition of a card (rootfs), not its boot partition; name the folder of the partition called bootfs; file managers show it when the card is put in"`,
    );
  });

  test('may lack what a start needs', () => {
    const empty = card('trixie', 'empty-cmdline');
    writeFileSync(join(empty, 'cmdline.txt'), '\n');
    expect(normalize(thrownBy(() => readCard(empty, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/empty-cmdline/cmdline.txt: it does not say where the system is (root=); write the card anew with Raspberry Pi Imager"`,
    );
    const kernelless = card('trixie', 'kernelless');
    rmSync(join(kernelless, 'kernel8.img'));
    expect(normalize(thrownBy(() => readCard(kernelless, 'auto')))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/kernelless: there is no kernel of 64 bits (kernel8.img); write the card with Raspberry Pi OS Lite (64-bit), and try again"`,
    );
  });
});
