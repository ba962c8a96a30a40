/** `roost flash ID` over SSH: flashes one board, or the whole swarm with --all. */

import { loadZones, type SwarmConfig, sshAddressOf } from '../../../firmware/config/index.ts';
import { namedBoards } from '../../../tools/flash/flash-all.ts';
import { namesMembers } from '../../../tools/flash/ssh/address.ts';
import { rememberAddress, zoneWith } from '../../../tools/flash/ssh/known-address.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { setFlashMethod } from '../../terminal/advice.ts';
import { quoted } from '../../terminal/shell.ts';
import type { FlashCommand } from './command.ts';
import { flashOne, idOf } from './one-board.ts';
import { addressOf, openShell } from './open-shell.ts';

export async function run(command: FlashCommand): Promise<void> {
  const { all, ssh } = command;
  if (ssh === undefined) checkAddresses(command);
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
  if (all) await (await import('./all.ts')).run(command);
  else await flashOne(command, (id, signal) => openShell(command, id, signal));
  if (ssh === undefined || command.dryRun || command.status || command.rollback) return;
  for (const { zone, id } of targetsOf(command)) rememberAddress(zone, id, ssh);
}

function targetsOf(command: FlashCommand): { zone: SwarmConfig; id: string }[] {
  const { all, config, set, without = [] } = command;
  if (all)
    return loadZones(config, { set }).flatMap((zone) =>
      namedBoards(zone, without).map((id) => ({ zone, id })),
    );
  const id = idOf(command);
  return [{ zone: zoneWith(config, set, id), id }];
}

/** Every board to be reached needs an address that no other member has. */
function checkAddresses(command: FlashCommand): void {
  const { config } = command;
  const targets = targetsOf(command).map(({ id }) => ({ id, address: addressOf(command, id) }));
  const listed = targetsOf({ ...command, all: true }).map(({ zone, id }) => ({
    id,
    address: sshAddressOf(zone, id),
  }));
  for (const { id, address } of targets) {
    const other = [...targets, ...listed].find((one) => one.id !== id && one.address === address);
    if (other !== undefined)
      throw new ExitError(
        `${config}: ${id} and ${other.id} have the same SSH address, ${address}, but a board runs only one member; use %id, as in "ssh: pi@%id.local", or set ssh for each member`,
        EXIT.config,
      );
  }
}
