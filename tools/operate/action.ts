/** Operator commands, such as `roost hold`, to one member. */

import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { defaultReplyTimeout } from '../../monitor/host/reply-timeout.ts';
import { formatList } from '../../monitor/view/format.ts';
import { resumeVerbOf } from '../../monitor/view/members.ts';
import { ORDERS } from '../../src/roles/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { printJson, warn } from '../cli/say.ts';
import { openCommandConnection } from '../client/connection.ts';
import { deliver, EXIT_CODES, type OperatorCommand, type Reply, whyNotReady } from './deliver.ts';
import { findMovedRobot, findTarget, type Target, targetsOf } from './targets.ts';

export async function run(typed: string, command: OperatorCommand): Promise<void> {
  const { verb } = command;
  const zones = loadZones(command.config, { set: command.set });
  const target = findTarget(zones, typed, command);
  const { kind } = target;
  const accepted = ORDERS[verb].result![kind === 'robot' ? 'robot' : 'pad'];
  if (accepted === undefined || (kind === 'bare pad' && verb === 'charge'))
    throw new ExitError(mismatchMessage(target, command), EXIT.usage);
  const moved = findMovedRobot(zones, target, command);
  const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
  await using swarm = openCommandConnection(zones, verb, {
    replyWithinMs: timeoutMs,
    members: involvedMembers(zones, target),
  });
  const failure = await whyNotReady(swarm);
  const sent = verb === 'resume' ? resumeVerbOf(swarm.view().robots[target.id]) : verb;
  const reply =
    failure ?? (await deliver(swarm, target, { ...command, verb: sent, moved, timeoutMs }));
  printReply(target, reply, { ...command, accepted });
}

interface Output extends Pick<OperatorCommand, 'json'> {
  readonly verb: OperatorCommand['verb'] | 'acknowledge';
  /** What the command means for the member, as a predicate. */
  readonly accepted: string;
}

/** Throws ExitError unless the command was accepted. */
export function printReply(
  { id, label }: Target,
  { outcome, error, code, warning, moved }: Reply,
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
  };
  if (json) printJson(document);
  if (error !== null) {
    const message = outcome === 'refused' ? `${verb} ${id} was refused: ${error}` : error;
    throw new ExitError(message, EXIT_CODES[outcome]);
  }
  const result = moved ? `no longer waits for ${formatList(moved)}` : accepted;
  if (!json) process.stdout.write(`${label} ${warning ? 'has accepted the command' : result}\n`);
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
