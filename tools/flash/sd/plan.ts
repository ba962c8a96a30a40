/**
 * Plans the files for an SD card before anything is written. A dry run prints the plan, and
 * write-card.ts executes it.
 */

import { readFileSync } from 'node:fs';
import { configError, shownPath } from '../../../firmware/config/index.ts';
import { sha256 } from '../../../firmware/update/index.ts';
import type { FlashOptions, FlashReporter } from '../context.ts';
import { openReleaseSource } from '../release-source.ts';
import type { Card, CardOs } from './card.ts';
import {
  type CardPackage,
  type CardRequest,
  PAYLOAD_FOLDER,
  type PlannedFile,
  SCRIPT_NAME,
  textFile,
  type Writer,
} from './card-request.ts';
import { cloudInit } from './cloud-init.ts';
import { firstBootScript } from './first-boot.ts';
import { firstRun } from './first-run.ts';
import { configFile, withFreeUart } from './system-setup.ts';

export interface CardPlan {
  /** In write order. The file that triggers the board's setup comes last. */
  readonly files: readonly PlannedFile[];
  /** Files from other tools, which are kept under another name. */
  readonly kept: readonly { readonly path: string; readonly as: string }[];
}

const WRITERS: Readonly<Record<CardOs, Writer>> = { trixie: cloudInit, bookworm: firstRun };

/** `force` allows a card that another tool has customized. Throws ConfigError. */
export function planCard(card: Card, request: CardRequest, force: boolean): CardPlan {
  const writer = WRITERS[card.os];
  const foreign = writer.foreign(card, request);
  if (foreign.length > 0 && !force)
    throw configError(
      card.folder,
      `the card already has settings from another tool: ${foreign.join(', ')}`,
      'rewrite it with Raspberry Pi Imager and skip OS customization, or use --force to back up these files ' +
        'as NAME.before-roost and replace them',
    );
  const cmdline = withFreeUart(card.cmdline, request.needs);
  const setup = writer.files({ ...card, cmdline }, request);
  if (cmdline !== card.cmdline && !setup.some(({ path }) => path === 'cmdline.txt')) {
    const what = 'kernel command line without the serial console';
    setup.unshift(textFile('cmdline.txt', `${cmdline}\n`, what));
  }
  return {
    files: [...payload(request), ...configFile(card, request.needs), ...setup],
    kept: foreign
      .filter((path) => path !== 'cmdline.txt')
      .map((path) => ({ path, as: `${path}.before-roost` })),
  };
}

/** The space that the plan needs on the card, rounded up to whole clusters. */
export function bytesOf(plan: CardPlan): number {
  const cluster = 4096;
  return plan.files.reduce((sum, { content }) => {
    return sum + Math.ceil(content.length / cluster) * cluster;
  }, 0);
}

function payload(request: CardRequest): PlannedFile[] {
  const { package: deb, etcTar } = request;
  return [
    {
      path: `${PAYLOAD_FOLDER}/${deb.release}.deb`,
      content: deb.content,
      isSecret: false,
      what: 'firmware package',
    },
    {
      path: `${PAYLOAD_FOLDER}/etc.tar`,
      content: etcTar,
      isSecret: true,
      what: `configuration and key of ${request.id} (wiped on first boot)`,
    },
    textFile(
      `${PAYLOAD_FOLDER}/${SCRIPT_NAME}`,
      firstBootScript(request),
      'first-boot installation script',
    ),
  ];
}

/** Only 64-bit Raspberry Pi OS is supported. card.ts refuses other cards. */
export const CARD_ARCH = 'arm64' as const;

/** Throws ConfigError if the package is damaged or for another architecture. */
export async function cardPackage(
  choice: Pick<FlashOptions, 'image'>,
  reporter: Pick<FlashReporter, 'log'>,
): Promise<CardPackage> {
  const { image } = choice;
  await using packages = openReleaseSource(choice, reporter);
  const release = await packages.of(CARD_ARCH);
  const { arch } = release.manifest;
  if (arch !== CARD_ARCH)
    throw configError(
      shownPath(image ?? release.folder),
      `this package is built for ${arch}, but a Raspberry Pi needs ${CARD_ARCH}`,
      `build one with roost build --arch ${CARD_ARCH}, or omit --image`,
    );
  const { packageBytes } = await import('../../release/build/packages.ts');
  const content = image?.endsWith('.deb')
    ? readFileSync(image)
    : await packageBytes(release, 'deb');
  return { content, sha256: sha256(content), release: release.id };
}
