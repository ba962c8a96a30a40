/** Advances a board's clock. Without a time server, a new card keeps the date of its image. */

import { formatDuration } from '../../../src/common/format.ts';
import { type BoardShell, errorSummary } from '../../shell/board-shell.ts';
import type { FlashReporter } from '../context.ts';
import { isClockBehind } from './facts.ts';

/** A board that is only a folder, or a container, shares the clock of its host. */
const ADVANCE = `
refuse() { echo "$1" >&2; exit 1; }
[ -z "$ROOST_ROOT" ] && ! systemd-detect-virt -qc 2>/dev/null || refuse "it belongs to the host"
if [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" = yes ]; then echo synchronized; exit; fi
date -u -s "@$1" >/dev/null || exit
# Either one keeps the time through a power cut.
{ fake-hwclock save; hwclock --systohc; } >/dev/null 2>&1 || true`;

/** Does nothing unless the clock is over a minute behind, and only warns if it cannot be set. */
export async function advanceClock(
  shell: BoardShell,
  { log, warn }: Pick<FlashReporter, 'log' | 'warn'>,
): Promise<void> {
  // Read first, so that a slow answer does not look like a late clock.
  const askedAtMs = Date.now();
  const { stdout } = await shell.run('date +%s');
  const clockMs = Number(/(?:^|\n)(\d+)\s*$/.exec(stdout)?.[1]) * 1000;
  if (!isClockBehind({ clockMs }, askedAtMs)) return;
  const behindMs = askedAtMs - clockMs;
  const seconds = String(Math.round(Date.now() / 1000));
  const result = await shell.run(ADVANCE, { args: [seconds], asRoot: true });
  const problem = `${shell.shown}: the board's clock is ${formatDuration(behindMs)} behind this machine's`;
  if (result.code !== 0)
    warn(
      `${problem}, and could not be set (${errorSummary(result)}); set it with ${shell.manualCommand(`sudo date -u -s @${seconds}`)}`,
    );
  else if (result.stdout.trimEnd().endsWith('synchronized'))
    warn(`${problem}, but follows a time server; check this machine's clock`);
  else log(`advanced the board's clock by ${formatDuration(behindMs)}`);
}
