/** Operator commands, such as `roost hold`, to one member. */

import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { defaultReplyTimeout } from '../../monitor/host/reply-timeout.ts';
import { formatList } from '../../monitor/view/format.ts';
import { resumeVerbOf } from '../../monitor/view/members.ts';
import { parseTime } from '../../src/common/duration.ts';
import { formatDuration } from '../../src/common/format.ts';
import { ORDERS } from '../../src/roles/index.ts';
import { requestText } from '../../src/runtime/request-text.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { printJson, warn } from '../cli/say.ts';
import { openCommandConnection } from '../client/connection.ts';
import {
  awaitResult,
  chargeFields,
  deliver,
  EXIT_CODES,
  type OperatorCommand,
  type Reply,
  whyNotReady,
} from './deliver.ts';
import { findMovedRobot, findTarget, type Target, targetsOf } from './targets.ts';

export async function run(typed: string, command: OperatorCommand): Promise<void> {
  const { verb } = command;
  const zones = loadZones(command.config, { set: command.set });
  const target = findTarget(zones, typed, command);
  const { kind } = target;
  const accepted = ORDERS[verb].result![kind === 'robot' ? 'robot' : 'pad'];
  if (accepted === undefined || (kind === 'bare pad' && verb === 'charge'))
    throw new ExitError(mismatchMessage(target, command), EXIT.usage);
  if (kind !== 'robot' && (command.to ?? command.by ?? command.wait))
    throw usageError(`${target.id} is a pad, and --to, --by and --wait apply only to robots`);
  chargeFields(zones[0]!, command);
  const moved = findMovedRobot(zones, target, command);
  const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
  await using swarm = openCommandConnection(zones, verb, {
    replyWithinMs: timeoutMs,
    members: involvedMembers(zones, target),
  });
  const failure = await whyNotReady(swarm);
  const charge = chargeFields(zones[0]!, command);
  const send = (name: typeof verb): Promise<Reply> =>
    deliver(swarm, target, { ...command, verb: name, moved, timeoutMs, charge });
  // The state saves a refusal, which the logbook would show as a warning.
  const sent = verb === 'resume' ? resumeVerbOf(swarm.view().robots[target.id]) : verb;
  let reply = failure ?? (await send(sent));
  // The state may be late. Only a signature's refusal has a code.
  const isDisabled = kind === 'robot' && reply.outcome === 'refused' && !reply.code;
  if (sent === 'resume' && isDisabled) reply = await send('enable');
  if (command.wait) reply = await awaitResult(swarm, target, reply, { ...charge, timeoutMs });
  const planned = charge.until && `has a deadline in ${formatDuration(parseTime(charge.until)!)}`;
  printReply(target, reply, { ...command, accepted: planned ?? accepted });
}

interface Output extends Pick<OperatorCommand, 'json'> {
  readonly verb: OperatorCommand['verb'] | 'acknowledge';
  /** What the command means for the member, as a predicate. */
  readonly accepted: string;
}

/** Throws ExitError unless the command was accepted. */
export function printReply(
  { id, label }: Target,
  { outcome, error, code, warning, moved, transaction, result: ended }: Reply,
  { verb, json, accepted }: Output,
): void {
  const document = {
    schemaVersion: 1,
    verb,
    id,
    ok: outcome === 'ok',
    outcome,
    error,
    code,
    warning,
    moved,
    transaction,
    result: ended,
  };
  if (json) printJson(document);
  if (error !== null) {
    const message = outcome === 'refused' ? `${verb} ${id} was refused: ${error}` : error;
    throw new ExitError(message, EXIT_CODES[outcome]);
  }
  const result = moved ? `no longer waits for ${formatList(moved)}` : accepted;
  const text = ended
    ? `: ${requestText(ended)}`
    : ` ${warning ? 'has accepted the command' : result}`;
  if (!json) process.stdout.write(`${label}${text}\n`);
  if (warning) warn(warning);
}

/** The member, the gateways, and the members of its zones, which may lead or be in its way. */
function involvedMembers(zones: readonly SwarmConfig[], { id }: Target): string[] {
  const gateways = zones.flatMap(({ telemetry }) => telemetry?.gateway ?? []);
  const byZone = zones.map((zone) => targetsOf(zone).map((one) => one.id));
  return [...gateways, ...byZone.filter((ids) => ids.includes(id)).flat()];
}

function mismatchMessage({ id, kind }: Target, { verb }: OperatorCommand): string {
  if (verb === 'charge')
    return `${id} has no controller to switch its power (guard: robots); specify the robot that should charge instead`;
  if (verb === 'park' || verb === 'disable')
    return `${id} is a pad, and ${verb} applies only to robots; to take it out of service, run: ${commandFor('hold', id)}`;
  return kind === 'robot'
    ? `${id} is a robot, and only a pad can be drained; to keep it off the pads, run: ${commandFor('hold', id)}`
    : `${id} is a pad, and ${verb} applies only to robots`;
}
