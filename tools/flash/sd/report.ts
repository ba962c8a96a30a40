/** Reads the status and log of the first boot from an SD card. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Card, CardOs } from './card.ts';
import { PAYLOAD_FOLDER, REPORT_NAME } from './paths.ts';

interface CardReport {
  readonly folder: string;
  readonly os: CardOs;
  /** True if the board has not finished installing from the card. */
  readonly isWaiting: boolean;
  /** A member's key is on the boot partition. */
  readonly holdsKey: boolean;
  /** A readable summary. */
  readonly state: string;
  /** Lines that the board wrote, oldest first. */
  readonly log: readonly string[];
}

const MAX_LINES = 40;

export function reportOf({ folder, os }: Card): CardReport {
  const payload = join(folder, PAYLOAD_FOLDER);
  const isWaiting = existsSync(payload);
  const holdsKey = existsSync(join(payload, 'etc.tar'));
  const path = join(folder, REPORT_NAME);
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const log = text.split('\n').filter((line) => line !== '');
  return {
    folder,
    os,
    isWaiting,
    holdsKey,
    state: stateOf(isWaiting, holdsKey, log),
    log: log.slice(-MAX_LINES),
  };
}

function stateOf(isWaiting: boolean, holdsKey: boolean, log: readonly string[]): string {
  if (holdsKey && log.length === 0)
    return "the board has not booted yet; the card still contains the member's key";
  if (holdsKey) return "first-boot setup failed; the member's key is still on the boot partition";
  if (isWaiting)
    return 'first-boot setup started but has not finished; the key is no longer on the boot partition';
  return log.length > 0
    ? 'first-boot setup has finished'
    : 'roost flash has not written to this card';
}
