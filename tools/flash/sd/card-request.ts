/** What a card is to become, and who writes that down for which release of Raspberry Pi OS. */

import type { Card } from './card.ts';
import type { CardSettings } from './settings.ts';

/** The package that the board installs. */
export interface CardPackage {
  /** The .deb. */
  readonly content: Uint8Array;
  /** Of it, hexadecimal. */
  readonly sha256: string;
  /** Of the release in it. */
  readonly release: string;
}

export interface CardRequest {
  readonly id: string;
  readonly settings: CardSettings;
  readonly package: CardPackage;
  /** The member's configuration, keys among it, as the guard's `deploy --etc` reads it. */
  readonly etcTar: Uint8Array;
  /** Another one for each flash: a board sets itself up once for each. Letters, digits, hyphens. */
  readonly job: string;
  /** How long the member has to get well at its first start. */
  readonly waitMs: number;
}

export interface PlannedFile {
  /** Below the folder of the card. */
  readonly path: string;
  readonly content: Uint8Array;
  /** Overwritten before it is removed, here and on the board. */
  readonly isSecret: boolean;
  /** For the reader of a dry run. */
  readonly what: string;
}

/** How a release of Raspberry Pi OS is told, at its first start, who it is and what to run. */
export interface Writer {
  /** The files besides the payload; `cmdline.txt` among them only if it changes. */
  files(card: Card, request: CardRequest): PlannedFile[];
  /** Files on the card with settings of others, that those of `files` would do away with. */
  foreign(card: Card, request: CardRequest): string[];
}
