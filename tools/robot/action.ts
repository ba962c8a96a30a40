/** `roost robot ID` and `roost pad ID`: runs one member until the process is stopped. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import {
  configError,
  findMember,
  IDENTICAL_ID,
  IdentityTaken,
  memberWarnings,
  PADS_VARIABLE,
  padsHostedBy,
  shownPath,
  Travel,
  type ZoneMembership,
  zoneIn,
} from '../../firmware/member/index.ts';
import { type MemberIndex, memberId } from '../../src/protocol/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { duplicateError, requireController } from './identity.ts';
import {
  exitIfShutDown,
  loadConfig,
  logOf,
  type MemberCommand,
  MemberRunner,
  nameOf,
} from './runner.ts';
import { validateTraceOptions } from './trace-options.ts';

export async function run(command: MemberCommand): Promise<void> {
  validateTraceOptions(command);
  const config = await loadConfig(command);
  const self = identify(command, config);
  for (const warning of memberWarnings(config, nameOf(command))) logOf(command).warn(warning);
  const pads = padsToRun(command, config);
  try {
    if (self === null)
      await (await import('./identical-robot.ts')).runIdenticalRobot(command, config);
    else if (pads.length === 0) await runListedMember(command, { config, self });
    else await (await import('./hosted-pads.ts')).runWithPads(command, { config, self }, pads);
  } catch (error) {
    throw error instanceof IdentityTaken ? new ExitError(error.message, EXIT.config) : error;
  }
  process.exit(EXIT.done);
}

/**
 * The further pads of this process. The swarm file alone does not decide that, because earlier
 * releases let an owner start each pad separately. Flashing sets the variable for the service.
 */
function padsToRun(command: MemberCommand, config: SwarmConfig): string[] {
  const id = nameOf(command);
  const given = command.pads?.length ? command.pads : process.env[PADS_VARIABLE]?.split(',');
  const hosted = padsHostedBy(config, id);
  // A parent such as `roost up` starts the other pads itself.
  if (given === undefined && hosted.length > 0 && process.connected === undefined)
    logOf(command).info(
      `starting only ${id}; to run all pads of its board in one process, use: ${commandFor('pad', id, hosted.join(' '))}`,
    );
  return [...new Set(given)].filter((pad) => pad !== '' && pad !== id);
}

/** Null for an identical robot. */
function identify(command: MemberCommand, config: SwarmConfig): MemberIndex | null {
  if (command.role === 'robot' && config.anonymous) {
    if (nameOf(command) !== IDENTICAL_ID) throw unexpectedIdError(config, nameOf(command));
    return null;
  }
  if (!command.id) throw missingIdError(config);
  const self = findMember(config, command.id, command.role);
  requireController(config, self);
  return self;
}

async function runListedMember(command: MemberCommand, start: ZoneMembership): Promise<void> {
  const travel = command.role === 'robot' ? await resumeTravel(command, start) : null;
  const runner = new MemberRunner(command, start.config.zone);
  for (;;) {
    const membership = travel?.current ?? start;
    const end = await runner.run({
      ...membership,
      ...(travel && { prepareTravel: (zone) => travel.prepare(zone) }),
    });
    exitIfShutDown(end);
    if (end.how === 'twin') throw duplicateError(command, membership, end.reason);
    if (end.how === 'travel') travel?.go();
    if (!runner.restartsAfter(end)) return;
  }
}

/** Prepares travel between the zones of the swarm file, and resumes in the last zone. */
async function resumeTravel(command: MemberCommand, start: ZoneMembership): Promise<Travel> {
  const travel = new Travel(start, (zone) => loadConfig(command, zone));
  if (zoneIn(command.set) !== undefined) travel.forget();
  const problem = await travel.resume();
  if (problem !== null) logOf(command, memberId(start.config.roster, start.self)).error(problem);
  return travel;
}

function unexpectedIdError({ file }: SwarmConfig, id: string): Error {
  return configError(
    shownPath(file),
    `cannot start a robot as ${id}, because identical robots get their IDs automatically`,
    'omit the ID: roost robot',
  );
}

function missingIdError({ file, roster }: SwarmConfig): Error {
  const ids = roster.robots.map(({ id }) => id);
  const hint = `specify one, for example: ${commandFor('robot', ids[0]!)} (the robots are ${ids.join(', ')})`;
  return configError(shownPath(file), 'a robot ID is required', hint);
}
