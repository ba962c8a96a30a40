/**
 * What to write to an SD card, and the interface of the writers for each Raspberry Pi OS release.
 */

import type { SystemNeeds } from '../../shell/system-needs.ts';
import type { Card } from './card.ts';
import type { CardSettings, Wifi } from './settings.ts';

/** The same on Bookworm and Trixie. */
export const BOARD_MOUNT = '/boot/firmware';
/** Holds the files for the first boot, and is removed afterwards. */
export const PAYLOAD_FOLDER = 'roost';
export const SCRIPT_NAME = 'first-boot.sh';
/** The first boot's log, readable by putting the card into a computer. */
export const REPORT_NAME = 'roost-first-boot.txt';
/** Marks the files that this program wrote. */
export const MARK = 'Written by roost flash --sd';

/** The package that the board installs. */
export interface CardPackage {
  /** The .deb. */
  readonly content: Uint8Array;
  /** Hexadecimal hash of `content`. */
  readonly sha256: string;
  /** Id of the release in the package. */
  readonly release: string;
}

export interface CardRequest {
  readonly id: string;
  readonly settings: CardSettings;
  readonly needs: SystemNeeds;
  readonly package: CardPackage;
  /** The member's configuration, including keys, in the format of the guard's `deploy --etc`. */
  readonly etcTar: Uint8Array;
  /**
   * Unique per flash, so that the board runs its setup once for each. Letters, digits and hyphens.
   */
  readonly job: string;
  /** How long the member has to become healthy at its first start. */
  readonly waitMs: number;
}

export interface PlannedFile {
  /** Relative to the card's folder. */
  readonly path: string;
  readonly content: Uint8Array;
  /** A secret file is overwritten before it is removed, both here and on the board. */
  readonly isSecret: boolean;
  /** A description for the dry run. */
  readonly what: string;
}

export function textFile(path: string, text: string, what: string): PlannedFile {
  return { path, content: Buffer.from(text), isSecret: false, what };
}

/** Only the key makes such a file secret. */
export function wifiFile(path: string, text: string, { ssid, key }: Wifi): PlannedFile {
  const what = `Wi-Fi network ${ssid} (${key === null ? 'no password' : 'key is wiped on first boot'})`;
  return { ...textFile(path, text, what), isSecret: key !== null };
}

/**
 * Configures the first boot of one Raspberry Pi OS release: the board's identity and what to run.
 */
export interface Writer {
  /** The files other than the payload. Includes `cmdline.txt` only if it changes. */
  files(card: Card, request: CardRequest): PlannedFile[];
  /** Files on the card with another tool's settings, which `files` would override. */
  foreign(card: Card, request: CardRequest): string[];
}
