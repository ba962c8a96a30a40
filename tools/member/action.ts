/** `roost member`: adds robots and pads, removes robots, accepts new disks and changes ranks. */

import { isDeepStrictEqual } from 'node:util';
import {
  findMember,
  loadSwarm,
  readZones,
  resolveMemberId,
  type Source,
  type SwarmConfig,
  shownPath,
  valueAt,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { isJoint, listedRobots, memberOf, padOf, robotAt } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { confirmation } from '../cli/confirm.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import type { Answers } from '../cli/questions.ts';
import { printJson, say, warn, withInvokedCommand } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { openZoneConnection } from '../client/zone-connection.ts';
import { addToFile } from '../members/add-to-file.ts';
import { changeMembers } from '../members/ask-leader.ts';
import { loadRunningSwarm } from '../members/ask-swarm.ts';
import { nextSteps, nextStepsText } from '../members/next-steps.ts';

type How = Exclude<MemberOrder['how'], 'probe' | 'join'>;

interface ChangeMemberCommand extends Answers, SwarmOptions {
  readonly how: How;
  readonly id: string;
  readonly rank?: number | undefined;
  readonly pad?: boolean | undefined;
  readonly like?: string | undefined;
  readonly board?: string | undefined;
  readonly address?: string | undefined;
  /** Timeout in milliseconds. */
  readonly patience?: number;
}

type RelearnCommand = Omit<ChangeMemberCommand, 'how'> & { readonly how: 'relearn' };

const PATIENCE_MS = 30_000;

export async function run(command: ChangeMemberCommand | RelearnCommand): Promise<void> {
  const { config: path, set, how, id, rank, pad, like, board, address } = command;
  const hasSettings = [like, board, address].some((value) => value !== undefined);
  if (how !== 'add' && (pad || hasSettings))
    throw usageError('--pad, --like, --board and --address apply only to roost member add');
  if (pad && rank !== undefined) throw usageError('pads do not have a rank; omit the rank');
  if (command.how === 'relearn') return relearn(command);
  if (how !== 'add') return changeRoster({ ...command, id: resolveMemberId(path, id, set) });
  const listed = zoneListing(path, set, id);
  if (listed === null) return addNewcomer(command);
  if (hasSettings)
    throw usageError(
      `${id} is already in ${path}: edit its line there, and omit --like, --board and --address`,
    );
  if (pad) return repeatPadSteps(listed, command);
  return changeRoster(command);
}

async function relearn({ id, rank, config, set, json, patience }: RelearnCommand): Promise<void> {
  if (rank !== undefined) throw usageError('relearn takes no rank; omit it');
  const operate = await import('../operate/action.ts');
  await operate.run(id, { verb: 'relearn', config, set, json, timeoutMs: patience ?? PATIENCE_MS });
}

/** The zone that lists `id`, or null if the id is new. */
function zoneListing(path: string, set: readonly string[], id: string): SwarmConfig | null {
  const lists = ({ value }: Source) =>
    ['robots', 'pads', 'corridors'].some((key) => {
      const list = value[key];
      return Array.isArray(list) && list.some((entry) => valueAt(entry, ['id']) === id);
    });
  const { zones } = readZones(path, { set });
  if (zones.length > 1 && !zones.some(lists)) return null;
  const config = loadSwarm(path, zones.length > 1 ? { set, member: id } : { set });
  return config.boards.has(id) ? config : null;
}

/** Writes the new member into the swarm file, and prints what to do next. */
function addNewcomer(command: ChangeMemberCommand): void {
  const { config: path, set, id, rank, pad, like, board, json } = command;
  const role = pad ? 'pad' : 'robot';
  const added = addToFile(path, set, { id, role, like, board, rank, address: command.address });
  const { before, after, entry, address, warnings } = added;
  const changesTiming = !isDeepStrictEqual(before.timing, after.timing);
  const next = nextSteps({ path, config: after, id, changesTiming });
  if (json) {
    // `done` has always meant that the running swarm has accepted the change.
    printJson({
      schemaVersion: 1,
      id,
      done: false,
      written: true,
      role,
      zone: after.zone,
      ...(address === null ? {} : { address }),
      ...next,
      warnings,
    });
    return;
  }
  const source = board === undefined ? `, with the settings of ${added.like}` : '';
  const udp = address === null ? '' : `Its UDP address is ${address}.\n`;
  process.stdout.write(
    `Added ${role} ${id} to ${path}${source}:\n  ${entry}\n${udp}\n${withInvokedCommand(nextStepsText(next))}`,
  );
  for (const warning of warnings) process.stderr.write(`warning: ${warning}\n`);
}

/** A pad needs no agreement, so a repeated command only repeats the instructions. */
function repeatPadSteps(
  config: SwarmConfig,
  { config: path, id, json }: ChangeMemberCommand,
): void {
  const { roster, zone } = config;
  const pad = padOf(roster, memberOf(roster, id)!);
  if (pad === null)
    throw new ExitError(`${id} is a robot in ${path}: choose another ID for the pad`, EXIT.config);
  if (roster.pads[pad]!.addedAt === undefined)
    throw new ExitError(
      `${id} is already listed in ${path} as one of the swarm's original pads. If it is new, remove its line and repeat this command`,
      EXIT.config,
    );
  const next = nextSteps({ path, config, id, changesTiming: false });
  if (json)
    printJson({
      schemaVersion: 1,
      id,
      done: false,
      written: false,
      role: 'pad',
      zone,
      ...next,
      warnings: [],
    });
  else
    process.stdout.write(
      `${id} is already in ${path}.\n\n${withInvokedCommand(nextStepsText(next))}`,
    );
}

/** Asks the running swarm's leader for the change. */
async function changeRoster(command: ChangeMemberCommand): Promise<void> {
  const { config: path, set, id, patience: timeoutMs = PATIENCE_MS, json } = command;
  const config = await loadRunningSwarm(path, { set, member: id }, say);
  const order = orderOf(config, command);
  const conversation = openZoneConnection(config, say);
  const outcome = await changeMembers(
    conversation,
    order,
    timeoutMs,
    confirmation(command),
  ).finally(() => conversation.close());
  const result = outcome.done ? outcome : { done: false, why: outcome.why };
  if (json) printJson({ schemaVersion: 1, id, ...result });
  if (!outcome.done) {
    const { downReason: problem } = conversation;
    if (problem !== null) throw new ExitError(problem, EXIT.unreachable);
    const isUnmarked =
      outcome.why.startsWith('the place of') && config.roster.robots.some((each) => each.id === id);
    const unmarked = `${id} was added after the swarm was created, but its line in ${path} lacks added: true. Add that setting, restart ${id} with the updated file, and repeat this command`;
    throw new ExitError(isUnmarked ? unmarked : outcome.why, EXIT.timeout);
  }
  if (order.how === 'remove') warnOfKeptLine(config, id);
  if (json) return;
  const isPadBack = order.how === 'replace' && config.roster.pads.some((pad) => pad.id === id);
  process.stdout.write(`${changeText(isPadBack ? 'add' : command.how, id, outcome)}\n`);
}

/** A hub with a new card knows of the removal only through its swarm file. */
function warnOfKeptLine({ roster, file }: SwarmConfig, id: string): void {
  if (roster.pads.some(isJoint) && listedRobots(roster).some((robot) => robot.id === id))
    warn(
      `before the hub gets a new SD card, delete the line of ${id} in ${shownPath(file)}; otherwise the hub could admit ${id} while it does not hear the other robots`,
    );
}

export function changeText(
  how: How,
  id: string,
  { version, robots }: { readonly version: number; readonly robots: readonly string[] },
): string {
  return `${DONE[how](id)} (membership version ${version}: ${plainLine(robots.join(', '))})`;
}

const DONE: Readonly<Record<How, (id: string) => string>> = {
  add: (id) => `${id} was added to the swarm`,
  remove: (id) => `${id} was removed from the swarm`,
  replace: (id) => `${id} is a voting member again with its new disk`,
  rank: (id) => `the rank of ${id} was changed`,
};

/** A robot to be added must be in the swarm file, which determines its member index. */
function orderOf(config: SwarmConfig, { how, id, rank }: ChangeMemberCommand): MemberOrder {
  if (how === 'remove' || how === 'replace') return { how, id };
  if (how === 'rank') {
    if (rank !== undefined) return { how, id, rank };
    throw usageError(`a rank is required, for example: ${commandFor('member rank', id)} 9`);
  }
  const index = findMember(config, id, 'robot');
  return { how, id, place: index, rank: rank ?? robotAt(config.roster, index)!.rank };
}
