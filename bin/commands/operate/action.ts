/** `roost hold`, `resume`, `charge`, `release`, `drain` and `lead`: one command to one member. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { findMember, loadSwarm, loadZones } from '../../../firmware/config/index.ts';
import { commandFor, onFile } from '../../../firmware/index.ts';
import type { CommandResult } from '../../../monitor/hub/commander.ts';
import { hasNoTrace } from '../../../monitor/hub/shut-down.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import { type OperatorVerb, ORDERS } from '../../../src/roles/index.ts';
import { EXIT, type ExitCode, ExitError } from '../../errors.ts';
import {
  type CommandConnection,
  defaultReplyTimeout,
  openCommandConnection,
} from './connection.ts';

interface OperatorCommand {
  readonly verb: OperatorVerb;
  readonly id: string;
  readonly config: string;
  readonly set: readonly string[];
  readonly reason?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly json?: boolean | undefined;
}

/** A bare pad has no controller, so the leader of its zone executes its commands. */
type MemberKind = 'robot' | 'pad' | 'bare pad';

/** `unreachable`: the broker or the recipient is offline, or the recipient has never connected. */
type Outcome = Exclude<CommandResult['outcome'], 'unknown'> | 'unreachable';

interface Reply {
  readonly outcome: Outcome;
  readonly error: string | null;
}

const EXIT_CODES: Readonly<Record<Outcome, ExitCode>> = {
  ok: EXIT.done,
  refused: EXIT.config,
  unreachable: EXIT.unreachable,
  'no-answer': EXIT.timeout,
};

const POLL_MS = 100;

export async function run(command: OperatorCommand): Promise<void> {
  const { verb, id, json } = command;
  const zones = loadZones(command.config, { set: command.set });
  const kind = kindOf(zones, command);
  const accepted = ORDERS[verb].result![kind === 'robot' ? 'robot' : 'pad'];
  if (accepted === undefined || (kind === 'bare pad' && verb === 'charge'))
    throw new ExitError(mismatchMessage(kind, command), EXIT.usage);
  const timeoutMs = command.timeoutMs ?? defaultReplyTimeout(zones);
  const swarm = openCommandConnection(zones, verb, {
    replyWithinMs: timeoutMs,
    members: involvedMembers(zones, kind, id),
  });
  const { outcome, error } = await deliver(swarm, kind, { ...command, timeoutMs }).finally(() =>
    swarm.close(),
  );
  const document = { schemaVersion: 1, verb, id, ok: outcome === 'ok', outcome, error };
  if (json) process.stdout.write(`${JSON.stringify(document)}\n`);
  if (error !== null) {
    const message = outcome === 'refused' ? `${verb} ${id} was refused: ${error}` : error;
    throw new ExitError(message, EXIT_CODES[outcome]);
  }
  if (!json) process.stdout.write(`${id} ${accepted}\n`);
}

/** Throws ConfigError, with the known ids, if no zone has the member. */
function kindOf(zones: readonly SwarmConfig[], { id, config, set }: OperatorCommand): MemberKind {
  for (const { roster } of zones) {
    const pad = roster.pads.find((pad) => pad.id === id);
    if (pad) return pad.guard === 'robots' ? 'bare pad' : 'pad';
    if (allRobots(roster).some((robot) => robot.id === id)) return 'robot';
  }
  findMember(loadSwarm(config, { set, member: id }), id);
  throw new ExitError(`${id} is not in the selected zone; omit --set zone`, EXIT.config);
}

/** The member, its gateway, and the robots that may lead on behalf of a bare pad. */
function involvedMembers(zones: readonly SwarmConfig[], kind: MemberKind, id: string): string[] {
  const gateways = zones.flatMap(({ telemetry }) => telemetry?.gateway ?? []);
  const zone = zones.find(({ roster }) => roster.pads.some((pad) => pad.id === id));
  const leaders = kind === 'bare pad' ? allRobots(zone!.roster).map((robot) => robot.id) : [];
  return [id, ...gateways, ...leaders];
}

function mismatchMessage(kind: MemberKind, { verb, id, config }: OperatorCommand): string {
  if (verb === 'charge')
    return `${id} has no controller to switch its power (guard: robots); specify the robot that should charge instead`;
  return kind === 'robot'
    ? `${id} is a robot, and only a pad can be drained; to keep it off the pads, run: ${commandFor('hold', id, onFile(config))}`
    : `${id} is a pad, and ${verb} applies only to robots`;
}

async function deliver(
  swarm: CommandConnection,
  kind: MemberKind,
  { verb, id, reason, config, timeoutMs }: OperatorCommand & { readonly timeoutMs: number },
): Promise<Reply> {
  const brokerError = await swarm.ready().catch((error: Error) => error.message);
  if (brokerError !== undefined) return { outcome: 'unreachable', error: brokerError };
  const untilMs = performance.now() + timeoutMs;
  // The broker's retained states may name no leader, or one that has just stopped.
  while (kind === 'bare pad' && isElecting(swarm.view(), id) && performance.now() < untilMs)
    await sleep(POLL_MS);
  const offline = whyOffline(swarm.view(), kind, id);
  if (offline !== null) {
    const error = `${offline}, so the command was not sent; to see which members are running, use: roost top${onFile(config)}`;
    return { outcome: 'unreachable', error };
  }
  const { outcome, error } = await swarm.send({ verb, member: id, reason: reason || null });
  const { robots, pads } = swarm.view();
  if (outcome === 'no-answer' && kind !== 'bare pad' && hasNoTrace(robots[id] ?? pads[id]))
    return {
      outcome: 'unreachable',
      error: `${id} did not respond, and the broker has no status for it; it has probably never connected`,
    };
  return { outcome: outcome === 'unknown' ? 'unreachable' : outcome, error };
}

/** The robots of the pad's zone that have connected, and are not known to be offline. */
function onlineRobots({ robots, pads }: SwarmView, pad: string): string[] {
  return Object.values(robots)
    .filter(
      (robot) => robot.online !== false && !hasNoTrace(robot) && robot.zone === pads[pad]?.zone,
    )
    .map(({ id }) => id);
}

/** Whether the pad's zone has running robots, but none of them leads. */
function isElecting(view: SwarmView, pad: string): boolean {
  const online = onlineRobots(view, pad);
  const leader = view.zones[view.pads[pad]?.zone ?? '']?.leader;
  return online.length > 0 && !online.some((id) => id === leader);
}

/** Null unless the broker reports the command's recipient as offline. */
function whyOffline(view: SwarmView, kind: MemberKind, id: string): string | null {
  if (kind === 'bare pad') {
    const subject = `commands for ${id} are handled by the leader, but`;
    if (isElecting(view, id)) return `${subject} its zone has no leader`;
    return onlineRobots(view, id).length > 0
      ? null
      : `${subject} no robot in its zone is known to be online`;
  }
  const { online = null, via = null } = view.robots[id] ?? view.pads[id] ?? {};
  if (via !== null && (view.robots[via] ?? view.pads[via])?.online === false)
    return `${id} is reached through the gateway ${via}, which is offline`;
  return online === false ? `${id} is offline` : null;
}
