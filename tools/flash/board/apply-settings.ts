/** Gives a running member the levels, schedule and names of a new deployment. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import type { Etc } from '../etc/etc-files.ts';
import type { Facts } from './facts.ts';
import type { Guard } from './guard.ts';

const ASK_EVERY_MS = 500;

/** Resolves to the member's health once it has confirmed them. Rejects with a FlashError. */
export async function applySettings(
  { shell, waitMs }: { readonly shell: BoardShell; readonly waitMs: number },
  guard: Guard,
  etc: Etc,
  deployment: number,
): Promise<Facts['health']> {
  await guard.apply(deployment);
  const untilMs = performance.now() + waitMs;
  do {
    await sleep(ASK_EVERY_MS);
    const { health } = await guard.facts();
    if (health.settings === etc.digest) return health;
  } while (performance.now() < untilMs);
  throw new FlashError(
    'time-out',
    `${shell.shown}: the new settings are installed, but ${etc.id} has not confirmed them; restart it: ` +
      shell.manualCommand(`sudo systemctl restart roost-${etc.role}`),
  );
}

export function settingsText(id: string, { isDryRun }: { readonly isDryRun: boolean }): string {
  return `${id} ${isDryRun ? 'would apply' : 'applied'} the levels, schedule and names without a restart`;
}
