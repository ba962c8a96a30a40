/** Sends an operator's command to one member, unless the broker reports that it cannot arrive. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import { chargePayloadOf, STATE_REFRESH_MS } from '../../firmware/telemetry/index.ts';
import type { CommandResult, MemberCommand } from '../../monitor/server/commander.ts';
import { hasNoTrace } from '../../monitor/server/shut-down.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { parseTime } from '../../src/common/duration.ts';
import type { OperatorVerb, RequestStatus } from '../../src/roles/index.ts';
import { requestText } from '../../src/runtime/request-text.ts';
import { adviceText } from '../cli/advice.ts';
import { EXIT, type ExitCode, usageError } from '../cli/errors.ts';
import { pollUntil } from '../cli/polling.ts';
import { warn } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import type { CommandConnection } from '../client/connection.ts';
import type { Target } from './targets.ts';

export interface OperatorCommand extends SwarmOptions {
  readonly verb: OperatorVerb;
  readonly reason?: string | undefined;
  /** For the release of a pad: the robot that the user has moved clear of it. */
  readonly moved?: string | undefined;
  readonly timeoutMs?: number | undefined;
  /** For the charge of a robot. */
  readonly to?: string | undefined;
  readonly by?: string | undefined;
  readonly wait?: boolean | undefined;
}

/** `unreachable`: the broker or the recipient is offline, or the recipient has never connected. */
type Outcome = Exclude<CommandResult['outcome'], 'unknown'> | 'unreachable' | 'missed' | 'canceled';

export interface Reply {
  readonly outcome: Outcome;
  readonly error: string | null;
  readonly code?: CommandResult['code'];
  /** Why the accepted command will not have its usual result, and the fix. */
  readonly warning?: string;
  /** The robot that the release has declared moved. */
  readonly moved?: readonly string[];
  /** The name of a request to charge, and with `--wait` its result. */
  readonly transaction?: string;
  readonly result?: RequestStatus;
}

export const EXIT_CODES: Readonly<Record<Outcome, ExitCode>> = {
  ok: EXIT.done,
  refused: EXIT.config,
  unreachable: EXIT.unreachable,
  'no-answer': EXIT.timeout,
  missed: EXIT.timeout,
  canceled: EXIT.config,
};

/** The level and the deadline for a command that is sent now. Throws an ExitError (2). */
export function chargeFields(
  { charging }: SwarmConfig,
  { to, by }: OperatorCommand,
): Pick<MemberCommand, 'to' | 'until'> {
  const fields = chargePayloadOf(
    { to, until: by },
    { wallMs: Date.now(), timeZone: charging.timeZone },
  );
  if (typeof fields === 'string') throw usageError(fields);
  return fields;
}

/** Waits for the broker. Returns the failure, or null. */
export function whyNotReady({ ready }: Pick<CommandConnection, 'ready'>): Promise<Reply | null> {
  return ready().then(
    () => null,
    ({ message }: Error) => ({ outcome: 'unreachable', error: message }),
  );
}

/** The connection must be ready. `reopened` are the pads that have just been resumed. */
export async function deliver(
  swarm: CommandConnection,
  { id, kind }: Target,
  {
    verb,
    reason,
    moved,
    timeoutMs,
    charge,
  }: OperatorCommand & {
    readonly timeoutMs: number;
    readonly charge?: Pick<MemberCommand, 'to' | 'until'>;
  },
  reopened: readonly string[] = [],
): Promise<Reply> {
  const hasDeputy = (): boolean => moved !== undefined && !!swarm.view().pads[id]?.deputy;
  // The broker's retained states may name no leader, or one that has just stopped.
  if (kind === 'bare pad')
    await pollUntil(() => hasDeputy() || !isElecting(swarm.view(), id), timeoutMs);
  const offline = hasDeputy() ? null : whyOffline(swarm.view(), kind, id);
  if (offline !== null) {
    const error = `${offline}, so the command was not sent; to see which members are running, use: ${swarmCommand('top')}`;
    return { outcome: 'unreachable', error };
  }
  const request = { verb, member: id, reason: reason || null, ...(moved && { moved }), ...charge };
  const caveat = swarm.caveatOf({ ...request, reopened });
  const { outcome, error, code, transaction } = await swarm.send(request);
  if (outcome === 'ok') {
    const warning = caveat && { warning: adviceText(caveat) };
    return {
      outcome,
      error,
      ...warning,
      ...(moved && { moved: [moved] }),
      ...(transaction && { transaction }),
    };
  }
  const { robots, pads } = swarm.view();
  if (outcome === 'no-answer' && kind !== 'bare pad' && hasNoTrace(robots[id] ?? pads[id]))
    return {
      outcome: 'unreachable',
      error: `${id} did not respond, and the broker has no status for it; it has probably never connected`,
    };
  return { outcome: outcome === 'unknown' ? 'unreachable' : outcome, error, ...(code && { code }) };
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
function whyOffline(view: SwarmView, kind: Target['kind'], id: string): string | null {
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

/**
 * `roost charge --wait`: follows a request in its robot's state, which also has a result whose event
 * was lost. `until` is as it was sent.
 */
export async function awaitResult(
  swarm: CommandConnection,
  { id, label }: Target,
  reply: Reply,
  { until = '', timeoutMs }: { readonly until?: string; readonly timeoutMs: number },
): Promise<Reply> {
  if (reply.outcome !== 'ok') return reply;
  const limitMs = (parseTime(until) ?? Number.POSITIVE_INFINITY) + timeoutMs + STATE_REFRESH_MS;
  let ended: Reply | undefined;
  let wasLate = false;
  await pollUntil(() => {
    const { requests = [] } = swarm.view().robots[id] ?? {};
    const result = requests.find(({ transaction }) => transaction === reply.transaction);
    if (!result) return false;
    const { status } = result;
    const text = `${label}: ${requestText(result)}`;
    if (status === 'reached') ended = { ...reply, result };
    if (status === 'missed' || status === 'canceled')
      ended = { ...reply, result, outcome: status, error: text };
    if (status === 'late' && !wasLate) warn(text);
    wasLate = status === 'late';
    return ended !== undefined;
  }, limitMs);
  const error = `${label} reported no result by the deadline`;
  return ended ?? { ...reply, outcome: 'no-answer', error };
}
