/** Applies `roost flash` to the right board, if the swarm has pads without a board of their own. */

import {
  boardOf,
  parseSshAddress,
  type SwarmConfig,
  sshAddressOf,
} from '../../../firmware/config/index.ts';
import { ConfigError, commandFor, swarmCommand } from '../../../firmware/index.ts';
import { readRecord } from '../../../tools/flash/base/record.ts';
import { SWARM_FILE } from '../../../tools/flash/etc/etc-files.ts';
import { namesMembers } from '../../../tools/flash/ssh/address.ts';
import { allZones } from '../../../tools/flash/swarm-file.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import type { FlashCommand } from './command.ts';

/** The command for the board that runs the named member. Throws ExitError if none makes sense. */
export function onBoards(command: FlashCommand): FlashCommand {
  const zones = command.arduino === undefined ? validZones(command) : [];
  const separatePads = zones.flatMap((zone) =>
    (zone.hostedPads ?? []).flatMap(([pad]) => (hasOwnBoard(command, zone, pad) ? pad : [])),
  );
  const hostOf = (id: string): string =>
    separatePads.includes(id) ? id : zones.reduce((one, zone) => boardOf(zone, one), id);
  const { id, without = [] } = command;
  for (const pad of without)
    if (!without.includes(hostOf(pad)))
      throw usage(pad, hostOf(pad), `to skip that board, use --without ${hostOf(pad)}`);
  for (const pad of separatePads)
    if (pad !== id)
      say(
        `warning: ${pad} stays on its own board, although it has another pad's SSH address; to move it there, run ${swarmCommand('flash', '--all')} without --ssh`,
      );
  if (id === undefined || hostOf(id) === id) return { ...command, separatePads };
  const host = hostOf(id);
  if (command.uninstall)
    throw usage(id, host, `delete its line, and run ${swarmCommand('flash', '--all')}`);
  if (command.sd !== undefined && !command.status)
    throw usage(id, host, `it needs no card, so run ${commandFor('flash', host, '--sd FOLDER')}`);
  say(`${id} runs on the board of ${host}`);
  return { ...command, separatePads, id: host };
}

/** The flashing method reports an invalid file, also as JSON. */
function validZones(command: FlashCommand): readonly SwarmConfig[] {
  try {
    return allZones(command);
  } catch (error) {
    if (error instanceof ConfigError) return [];
    throw error;
  }
}

/** Release 0.6.0 ignored a repeated `ssh` setting if the command line named the board. */
function hasOwnBoard(command: FlashCommand, zone: SwarmConfig, pad: string): boolean {
  const { id, ssh, here, sd, host } = command;
  const address = sshAddressOf(zone, pad);
  if (address === null || (ssh === undefined && sd === undefined && !here)) return false;
  const named = ssh === undefined || namesMembers(ssh) ? host : parseSshAddress(ssh)?.host;
  if (id === pad && named !== undefined) return named !== parseSshAddress(address)?.host;
  return readRecord(zone.file).has({ swarm: zone.swarm, id: pad }, SWARM_FILE);
}

function usage(pad: string, host: string, fix: string): ExitError {
  return new ExitError(`${pad} runs on the board of ${host}; ${fix}`, EXIT.usage);
}
