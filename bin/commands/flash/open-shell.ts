/** Opens a shell on a board with the system's ssh client. */

import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import { boardAddress } from '../../../tools/flash/ssh/address.ts';
import { isIdentical, knownAddress, zoneWith } from '../../../tools/flash/ssh/known-address.ts';
import { CHANGED_KEY_CAUSES } from '../../../tools/flash/ssh/ssh-error.ts';
import { openSshShell } from '../../../tools/flash/ssh/ssh-shell.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { confirmation } from '../../terminal/confirm.ts';
import { askSecret } from './ask-secret.ts';
import type { FlashCommand } from './command.ts';
import { unlessInterrupted } from './members.ts';

type AddressOptions = Pick<FlashCommand, 'ssh'> & Partial<Pick<FlashCommand, 'config' | 'set'>>;

/** The address of a member of any zone. Throws if it is unknown or invalid. */
export function addressOf(
  { ssh, config = 'swarm.yaml', set = [] }: AddressOptions,
  id: string,
): string {
  if (ssh !== undefined) return boardAddress(ssh, id);
  const zone = zoneWith(config, set, id);
  const address = knownAddress(zone, id);
  if (address !== null) return address;
  const fix = zone.ssh
    ? `add "ssh: pi@${id}.local" to its entry`
    : 'add the line "ssh: pi@%id.local"';
  const problem = isIdentical(zone, id)
    ? 'identical robots have no SSH address in the swarm file; use'
    : `${config} has no SSH address for ${id}; ${fix} with your login and hostname, or use`;
  throw new ExitError(`${problem} --ssh user@host`, EXIT.usage);
}

/** Rejects with a FlashError. */
export async function openShell(
  command: AddressOptions,
  id: string,
  signal?: AbortSignal,
): Promise<BoardShell> {
  return openSshShell({
    address: addressOf(command, id),
    isInteractive: process.stdin.isTTY === true && process.stderr.isTTY === true,
    askSecret,
    async confirmHostKey({ name, fingerprint }) {
      // --yes does not apply, because flashing sends keys to the machine that responds.
      const answer = confirmation()(
        `the SSH host key of ${name} has changed to ${fingerprint}.\n${CHANGED_KEY_CAUSES}.\n` +
          'Accept the new key only if you have replaced or rewritten the card of this board',
      );
      return (await (signal ? unlessInterrupted(answer, signal) : answer)) === 'yes';
    },
    onStderr: (text) => process.stderr.write(text),
    signal,
  });
}
