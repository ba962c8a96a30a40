/** `roost flash`: selects the flashing method from the options and runs it. */

import { existsSync } from 'node:fs';
import { boardOf, loadZones, resolveMemberId } from '../../firmware/config/index.ts';
import { commandFor, swarmCommand, unlessInvalid } from '../../firmware/index.ts';
import { type ExitError, usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { PATIENCE_MS } from '../logs/options.ts';
import { allZones } from '../swarm-file/swarm-file.ts';
import type { FlashOptions } from './context.ts';

/** By their options. Each is loaded only when it is used. */
const METHODS = {
  ssh: async () => (await import('./boards.ts')).overSsh,
  sd: async () => (await import('./sd.ts')).run,
  ota: async () => (await import('./ota.ts')).run,
  arduino: async () => (await import('./arduino.ts')).run,
  here: async () => (await import('./boards.ts')).here,
};

export async function run(command: FlashOptions): Promise<void> {
  const methods = Object.keys(METHODS) as (keyof typeof METHODS)[];
  const asked = methods.filter((name) => command[name] !== undefined);
  if (asked.length === 0 && !existsSync(command.config))
    throw usageError(
      `cannot find ${command.config}; run this command in the folder of the swarm file, or add -c FILE`,
    );
  if (asked.length > 1)
    throw usageError(
      `--${asked.join(' and --')} cannot be used together; choose one flashing method`,
    );
  const go = await METHODS[asked[0] ?? 'ssh']();
  const idOf = (typed: string): string => resolveMemberId(command.config, typed, command.set);
  const id = command.id && idOf(command.id);
  const request = onBoards({ ...command, id, without: command.without?.map(idOf) });
  const flash = (): Promise<void> => go(request);
  if (!command.logs || !id) return flash();
  const { OutputPrinter } = await import('../logs/output.ts');
  const options = { ...command, fromMs: Date.now(), timeoutMs: PATIENCE_MS, follow: true };
  await using printer = new OutputPrinter(
    loadZones(command.config, { set: command.set }),
    id,
    options,
  );
  await printer.during(flash());
  say(`following the output of ${id}; press Ctrl-C to stop`);
  await printer.run();
}

/** The command for the board that runs the named member. Throws ExitError if none makes sense. */
function onBoards(command: FlashOptions): FlashOptions {
  // The flashing method reports an invalid file, also as JSON.
  const zones = (command.arduino === undefined && unlessInvalid(() => allZones(command))) || [];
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

function usage(pad: string, host: string, fix: string): ExitError {
  return usageError(`${pad} runs on the board of ${host}; ${fix}`);
}
