/** The bench does not join the swarm, so only the operator can keep other robots off the pad. */

import { EXIT, ExitError } from '../../errors.ts';
import { confirmation } from '../../terminal/confirm.ts';

/** Throws ExitError if the operator declines. Without a terminal, the bench continues. */
export async function confirmPadIsFree(id: string, yes: boolean): Promise<void> {
  const consent = await confirmation(yes)(
    `the bench can drive ${id} onto a pad without waiting for a turn, even if another robot is there.\n` +
      'To keep the other robots away, run roost hold ID for each, and roost release ID if it is docked. Afterward, run roost resume ID.\n' +
      'Make sure that no other robot is on the pad or on its way there, and that the path is clear',
  );
  if (consent === 'no') throw new ExitError('canceled; nothing was moved or stopped', EXIT.usage);
}
