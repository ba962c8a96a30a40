/** `roost flash ID` over SSH: flashes one board, or the whole swarm with --all. */

import { setFlashMethod } from '../../firmware/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { quoted } from '../cli/shell.ts';
import { openShell } from '../shell/open-shell.ts';
import { namesMembers } from '../shell/ssh/address.ts';
import { checkAddresses } from '../shell/ssh/known-address.ts';
import { allZones } from '../swarm-file/swarm-file.ts';
import { allBoards, oneBoard, runWithShell } from './boards.ts';
import type { FlashCommand } from './command.ts';
import { checkAllOptions, idOf } from './usage.ts';

export async function run(command: FlashCommand): Promise<void> {
  const { all, ssh, without = [] } = command;
  if (ssh === undefined && command.uninstall && !all) requireListed(command, idOf(command));
  if (ssh === undefined) checkAddresses(command, all ? null : idOf(command), without);
  else if (all && command.id === undefined && !namesMembers(ssh))
    throw new ExitError(
      `--all requires %id in the SSH address, but got ${ssh}; use, for example, --ssh pi@%id.local`,
      EXIT.usage,
    );
  if (ssh !== undefined)
    setFlashMethod({
      option: `--ssh ${quoted(ssh)}`,
      id: namesMembers(ssh) ? undefined : command.id,
    });
  if (all) checkAllOptions(command);
  await runWithShell(
    command,
    (id, file, signal) => openShell({ ...file, ssh }, id, signal),
    all ? allBoards : oneBoard,
  );
}

function requireListed(command: FlashCommand, id: string): void {
  if (allZones(command).some(({ boards }) => boards.has(id))) return;
  throw new ExitError(
    `${command.config} has no line for ${id}; to uninstall its board, add --ssh user@host`,
    EXIT.usage,
  );
}
