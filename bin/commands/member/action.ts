/** `roost member`: adds and removes robots, accepts new disks and changes ranks at run time. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { findMember, loadSwarm } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { robotAt } from '../../../src/protocol/index.ts';
import type { MemberOrder } from '../../../src/roles/orders.ts';
import { plainLine } from '../../../src/runtime/plain-text.ts';
import { changeMembers } from '../../../tools/members/ask-leader.ts';
import { openZoneConnection } from '../../../tools/members/zone-connection.ts';
import { EXIT, ExitError } from '../../errors.ts';

interface ChangeMemberCommand {
  readonly config: string;
  readonly set: readonly string[];
  readonly how: MemberOrder['how'];
  readonly id: string;
  readonly rank?: number | undefined;
  /** Timeout in milliseconds. */
  readonly patience: number;
  readonly json?: boolean | undefined;
}

export async function run(command: ChangeMemberCommand): Promise<void> {
  const { config: path, set, id, patience: timeoutMs, json } = command;
  const config = loadSwarm(path, { set, member: id });
  const order = orderOf(config, command);
  const conversation = openZoneConnection(config);
  const outcome = await changeMembers(conversation, order, timeoutMs).finally(() =>
    conversation.close(),
  );
  if (json) process.stdout.write(`${JSON.stringify({ schemaVersion: 1, id, ...outcome })}\n`);
  if (!outcome.done) {
    const { downReason: problem } = conversation;
    if (problem !== null) throw new ExitError(problem, EXIT.unreachable);
    throw new ExitError(outcome.why, EXIT.timeout);
  }
  if (json) return;
  const { version, robots } = outcome;
  const names = plainLine(robots.join(', '));
  process.stdout.write(`${DONE[order.how](id)}: version ${version}, ${names}\n`);
}

const DONE: Readonly<Record<MemberOrder['how'], (id: string) => string>> = {
  add: (id) => `${id} belongs to the swarm now`,
  remove: (id) => `${id} belongs to the swarm no more`,
  replace: (id) => `${id} is a member with the disk that it has now`,
  rank: (id) => `${id} has another rank now`,
};

/** A robot to be added must be in the swarm file, which determines its member index. */
function orderOf(config: SwarmConfig, { how, id, rank }: ChangeMemberCommand): MemberOrder {
  if (how === 'remove' || how === 'replace') return { how, id };
  if (how === 'rank') {
    if (rank !== undefined) return { how, id, rank };
    throw new ExitError(`say which rank: ${commandFor('member rank', id)} 9`, EXIT.usage);
  }
  const index = findMember(config, id, 'robot');
  return { how, id, place: index, rank: rank ?? robotAt(config.roster, index)!.rank };
}
