/** `roost robot ID` and `roost pad ID`: runs one member until the process is stopped. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import {
  configError,
  findMember,
  IDENTICAL_ID,
  IdentityTaken,
  memberWarnings,
  missingLockHint,
  shownPath,
  Travel,
  type ZoneMembership,
  zoneIn,
} from '../../../firmware/member/index.ts';
import { hasController, type MemberIndex, memberId, padOf } from '../../../src/protocol/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { loadConfig, logOf, type MemberCommand, MemberRunner, nameOf } from './runner.ts';
import { validateTraceOptions } from './trace-options.ts';

export async function run(command: MemberCommand): Promise<void> {
  validateTraceOptions(command);
  const config = await loadConfig(command);
  const self = identify(command, config);
  for (const warning of memberWarnings(config, nameOf(command))) logOf(command).warn(warning);
  try {
    if (self !== null) await runListedMember(command, { config, self });
    else await (await import('./identical-robot.ts')).runIdenticalRobot(command, config);
  } catch (error) {
    throw error instanceof IdentityTaken ? new ExitError(error.message, EXIT.config) : error;
  }
  process.exit(EXIT.done);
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
    if (end.how === 'twin') refuseDuplicate(command, membership, end.reason);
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

function refuseDuplicate(
  command: MemberCommand,
  membership: ZoneMembership,
  reason: string,
): never {
  const id = memberId(membership.config.roster, membership.self);
  const hint = missingLockHint(membership.config);
  if (hint) logOf(command, id).warn(hint);
  throw new ExitError(duplicateIdText(id, reason) + newcomerHint(membership), EXIT.config);
}

export function duplicateIdText(id: string, reason: string): string {
  return `${id} is already running elsewhere: ${reason}; stop one of them, or give this one a different ID`;
}

/**
 * A robot that was appended without `added: true` takes the first pad's index, and a pad without
 * `addedAfter` that of an added robot. The owner of the index then answers as a duplicate.
 */
export function newcomerHint({
  config: { roster },
  self,
}: Pick<ZoneMembership, 'config' | 'self'>): string {
  const id = memberId(roster, self);
  const pad = padOf(roster, self);
  if (pad === null && self === roster.robots.length - 1)
    return `. If ${id} is new to this swarm, set added: true on its line in the swarm file, start it, then run: ${commandFor('member add', id)}`;
  if (pad !== null && pad > 0 && roster.pads[pad]!.addedAt === undefined)
    return `. If ${id} is new to this swarm, remove its line from the swarm file, then run: ${commandFor('member add', id, '--pad')}`;
  return '';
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

function requireController({ roster }: SwarmConfig, self: MemberIndex): void {
  const pad = padOf(roster, self);
  if (pad === null || hasController(roster.pads[pad]!)) return;
  throw new ExitError(
    `pad ${memberId(roster, self)} has no controller to run (guard: robots); start only the robots, ` +
      'or set guard: controller in the swarm file',
    EXIT.config,
  );
}
