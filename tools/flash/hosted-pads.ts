/** Applies `roost flash` to the right board, if the swarm has pads without a board of their own. */

import { boardOf, type SwarmConfig } from '../../firmware/config/index.ts';
import { ConfigError, commandFor, swarmCommand } from '../../firmware/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { allZones } from '../swarm-file/swarm-file.ts';
import type { FlashCommand } from './command.ts';

/** The command for the board that runs the named member. Throws ExitError if none makes sense. */
export function onBoards(command: FlashCommand): FlashCommand {
  const zones = command.arduino === undefined ? validZones(command) : [];
  const hostOf = (id: string): string => zones.reduce((one, zone) => boardOf(zone, one), id);
  const { id, without = [] } = command;
  for (const pad of without)
    if (!without.includes(hostOf(pad)))
      throw usage(pad, hostOf(pad), `to skip that board, use --without ${hostOf(pad)}`);
  if (id === undefined || hostOf(id) === id) return command;
  const host = hostOf(id);
  if (command.uninstall)
    throw usage(id, host, `delete its line, and run ${swarmCommand('flash', '--all')}`);
  if (command.sd !== undefined && !command.status)
    throw usage(id, host, `it needs no card, so run ${commandFor('flash', host, '--sd FOLDER')}`);
  say(`${id} runs on the board of ${host}`);
  return { ...command, id: host };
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

function usage(pad: string, host: string, fix: string): ExitError {
  return new ExitError(`${pad} runs on the board of ${host}; ${fix}`, EXIT.usage);
}
