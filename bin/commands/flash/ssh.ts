/** `roost flash ID` over SSH: flashes one board, or the whole swarm with --all. */

import { loadSwarm, loadZones, sshAddressOf } from '../../../firmware/config/index.ts';
import { flashingOrder } from '../../../tools/flash/flash-all.ts';
import { namesMembers } from '../../../tools/flash/ssh/address.ts';
import { EXIT, ExitError } from '../../errors.ts';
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
  if (all) await (await import('./all.ts')).run(command);
  else await flashOne(command, (id, signal) => openShell(command, id, signal));
}

function targetsOf(command: FlashCommand): string[] {
  const { all, config, set, without = [] } = command;
  return all ? flashingOrder(loadSwarm(config, { set }).roster, without) : [idOf(command)];
}

/** Every board to be reached needs an address that no other member has. */
function checkAddresses(command: FlashCommand): void {
  const { config, set, without = [] } = command;
  const targets = targetsOf(command).map((id) => ({ id, address: addressOf(command, id) }));
  const listed = loadZones(config, { set }).flatMap((zone) =>
    flashingOrder(zone.roster, without).map((id) => ({ id, address: sshAddressOf(zone, id) })),
  );
  for (const { id, address } of targets) {
    const other = [...targets, ...listed].find((one) => one.id !== id && one.address === address);
    if (other !== undefined)
      throw new ExitError(
        `${config}: ${id} and ${other.id} have the same SSH address, ${address}, but a board runs only one member; use %id, as in "ssh: pi@%id.local", or set ssh for each member`,
        EXIT.config,
      );
  }
}
