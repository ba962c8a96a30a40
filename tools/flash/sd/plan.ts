/**
 * Plans the files for an SD card before anything is written. A dry run prints the plan, and
 * write-card.ts executes it.
 */

import { configError } from '../../../firmware/config/index.ts';
import type { Card, CardOs } from './card.ts';
import type { CardRequest, PlannedFile, Writer } from './card-request.ts';
import { cloudInit } from './cloud-init.ts';
import { firstBootScript } from './first-boot.ts';
import { firstRun } from './first-run.ts';
import { PAYLOAD_FOLDER, SCRIPT_NAME } from './paths.ts';
import { configFile, withFreeUart } from './system-setup.ts';

export interface CardPlan {
  readonly os: CardOs;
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
    setup.unshift({
      path: 'cmdline.txt',
      content: Buffer.from(`${cmdline}\n`),
      isSecret: false,
      what,
    });
  }
  return {
    os: card.os,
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
    {
      path: `${PAYLOAD_FOLDER}/${SCRIPT_NAME}`,
      content: Buffer.from(firstBootScript(request)),
      isSecret: false,
      what: 'first-boot installation script',
    },
  ];
}
