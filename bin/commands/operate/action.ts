/** Operator commands, such as `roost hold`, to one member. */

import { loadZones, type SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor, onFile } from '../../../firmware/index.ts';
import { blockers, removalFix } from '../../../monitor/view/blockers.ts';
import { isCurrent } from '../../../monitor/view/members.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import { ORDERS } from '../../../src/roles/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import { defaultReplyTimeout, openCommandConnection } from './connection.ts';
import { deliver, EXIT_CODES, type OperatorCommand, type Reply, whyNotReady } from './deliver.ts';
import { parkWarnings } from './park-warnings.ts';
import { findTarget, type Target } from './targets.ts';

const PARKED_ON_HOLD = 'is parked, and stands still until you resume it';

export async function run(typed: string, command: OperatorCommand): Promise<void> {
  const { verb } = command;
  const zones = loadZones(command.config, { set: command.set });
  const target = findTarget(zones, typed, command);
  const { kind } = target;
  const accepted = ORDERS[verb].result![kind === 'robot' ? 'robot' : 'pad'];
  if (accepted === undefined || (kind === 'bare pad' && verb === 'charge'))
    throw new ExitError(mismatchMessage(target, command), EXIT.usage);
  const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
  const swarm = openCommandConnection(zones, verb, {
    replyWithinMs: timeoutMs,
    members: [...involvedMembers(zones, target, verb), ...(verb === 'park' ? padIds(zones) : [])],
  });
  try {
    const reply =
      (await whyNotReady(swarm)) ?? (await deliver(swarm, target, { ...command, timeoutMs }));
    const view = swarm.view();
    const staysHeld = verb === 'park' && view.robots[target.id]?.held;
    printReply(target, reply, { ...command, accepted: staysHeld ? PARKED_ON_HOLD : accepted });
    if (verb === 'park') for (const text of parkWarnings([target], view, command.config)) say(text);
    if (verb === 'release' && kind !== 'robot') warnOfFaultyBlocker(target.id, view);
  } finally {
    await swarm.close();
  }
}

/** A pad accepts a release even if its robot cannot obey. */
function warnOfFaultyBlocker(pad: string, view: SwarmView): void {
  const robot = view.robots[(view.pads[pad]?.occupant ?? blockers(view).get(pad))?.robot ?? ''];
  if (robot && isCurrent(robot) && robot.fault !== null)
    say(`warning: ${robot.id} has a fault, so it cannot leave. ${removalFix(robot.id, pad)}`);
}

interface Output extends Pick<OperatorCommand, 'json'> {
  readonly verb: OperatorCommand['verb'] | 'acknowledge';
  /** What the command means for the member, as a predicate. */
  readonly accepted: string;
}

/** Throws ExitError unless the command was accepted. */
export function printReply(
  { id, label }: Target,
  { outcome, error, code }: Reply,
  { verb, json, accepted }: Output,
): void {
  const document = { schemaVersion: 1, verb, id, ok: outcome === 'ok', outcome, error, code };
  if (json) process.stdout.write(`${JSON.stringify(document)}\n`);
  if (error !== null) {
    const message = outcome === 'refused' ? `${verb} ${id} was refused: ${error}` : error;
    throw new ExitError(message, EXIT_CODES[outcome]);
  }
  if (!json) process.stdout.write(`${label} ${accepted}\n`);
}

/** The member, its gateway, and the robots that may lead on behalf of a bare pad, or block a pad. */
function involvedMembers(
  zones: readonly SwarmConfig[],
  { id, kind }: Target,
  verb: OperatorCommand['verb'],
): string[] {
  const gateways = zones.flatMap(({ telemetry }) => telemetry?.gateway ?? []);
  const zone = zones.find(({ roster }) => roster.pads.some((pad) => pad.id === id));
  const needsRobots = kind === 'bare pad' || verb === 'release';
  const robots = zone && needsRobots ? allRobots(zone.roster).map((robot) => robot.id) : [];
  return [id, ...gateways, ...robots];
}

function padIds(zones: readonly SwarmConfig[]): string[] {
  return zones.flatMap(({ roster }) => roster.pads.map(({ id }) => id));
}

function mismatchMessage({ id, kind }: Target, { verb, config }: OperatorCommand): string {
  if (verb === 'charge')
    return `${id} has no controller to switch its power (guard: robots); specify the robot that should charge instead`;
  if (verb === 'park')
    return `${id} is a pad, and only a robot can be parked; to take it out of service, run: ${commandFor('hold', id, onFile(config))}`;
  return kind === 'robot'
    ? `${id} is a robot, and only a pad can be drained; to keep it off the pads, run: ${commandFor('hold', id, onFile(config))}`
    : `${id} is a pad, and ${verb} applies only to robots`;
}
