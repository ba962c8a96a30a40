/**
 * Sends commands to members over MQTT and matches their replies by transaction id. Each command
 * settles exactly once, with the member's reply or a timeout.
 */

import { parseObject } from '../../src/common/json.ts';
import {
  type CommandPayload,
  type CommandSender,
  type ReceivedReply,
  receivedReply,
} from '../../src/runtime/command-sender.ts';
import { commandName } from '../../src/wire/command-signature.ts';
import { isPassive } from '../view/guards.ts';
import { leaderOf, memberOf } from '../view/members.ts';
import type { SwarmView } from '../view/view.ts';
import type { CommandAnswer, CommandRequest } from '../view/wire.ts';
import type { MonitorPorts } from './ports.ts';

/** The HTTP API does not offer `quiesce`, which only a shutdown needs. */
export interface MemberCommand extends Omit<CommandRequest, 'verb'> {
  readonly verb: CommandRequest['verb'] | 'quiesce';
}

export interface CommandResult extends CommandAnswer {
  /** `unknown`: the command had no recipient, or too many are pending. */
  readonly outcome: 'ok' | 'refused' | 'no-answer' | 'unknown';
}

interface CommanderOptions {
  readonly swarm: string;
  readonly ports: Pick<MonitorPorts, 'after' | 'newTransaction'>;
  readonly replyWithinMs: number;
  /** Defaults to a limit that suits a web page. */
  readonly maxPending?: number;
  /** Signs the commands. Without it, they are sent unsigned. */
  readonly signer?: CommandSender | undefined;
  publish(topic: string, payload: string): boolean;
  /** Called when a member accepts `stop`, whichever client sent it. */
  onStopAccepted?(id: string): void;
}

const MAX_PENDING = 64;
const MAX_REPLY_BYTES = 8192;
const STOP_REPLY = /\/(?:robots|pads)\/([\w-]{1,32})\/cmd\/stop\/reply$/;

interface PendingCommand {
  readonly topic: string;
  settle(reply: ReceivedReply): void;
  fail(error: string): void;
}

export class Commander {
  private readonly options: CommanderOptions;
  /** By the transaction of each command's current attempt. */
  private readonly waiting = new Map<string, PendingCommand>();

  constructor(options: CommanderOptions) {
    this.options = options;
  }

  /** The reply topics to subscribe to. */
  get topics(): string[] {
    return ['robots', 'pads'].map((kind) => `roost/${this.options.swarm}/${kind}/+/cmd/+/reply`);
  }

  async send(request: MemberCommand, by: string, view: SwarmView): Promise<CommandResult> {
    const target = targetOf(request, view);
    if ('error' in target) return failed('unknown', target.error);
    const hazard = whyUnsafe(request, target.who, view);
    if (hazard !== null) return failed('refused', hazard);
    if (this.waiting.size >= (this.options.maxPending ?? MAX_PENDING)) {
      return failed(
        'unknown',
        'too many commands are waiting for a reply; try again in a few seconds',
      );
    }
    const fields = {
      by,
      ...(request.reason === null ? {} : { reason: request.reason }),
      ...(target.pad === null ? {} : { pad: target.pad }),
      ...(request.moved && { moved: request.moved }),
      ...(request.to && { to: request.to }),
      ...(request.until && { until: request.until }),
    };
    const isOffline = memberOf(view, target.who)?.online === false;
    const reply = await this.ask(target, request.verb, fields, isOffline);
    if (typeof reply === 'string') return failed('no-answer', reply);
    const { error, code } = reply;
    if (error !== null) return { ...failed('refused', error), ...(code && { code }) };
    const isRequest = request.verb === 'charge' && Object.hasOwn(view.robots, request.member);
    const name = isRequest && { transaction: commandName(reply.transaction!) };
    return { schemaVersion: 1, ok: true, error: null, outcome: 'ok', ...name };
  }

  /** Sends any command, without consulting a view. Resolves to the reply, or to why there is none. */
  async ask(
    target: Omit<Target, 'pad'>,
    verb: string,
    fields: Omit<CommandPayload, 'transaction'>,
    isOffline = false,
  ): Promise<ReceivedReply | string> {
    const { swarm, ports, replyWithinMs, publish, signer = sendUnsigned } = this.options;
    const topic = `roost/${swarm}/${target.path}/cmd/${verb}`;
    const payload = { transaction: ports.newTransaction(), ...fields };
    // All attempts share one timeout.
    const failure = Promise.withResolvers<string>();
    const fail = failure.resolve;
    const cancelTimeout = ports.after(replyWithinMs, () => {
      const seconds = Math.round(replyWithinMs / 1000);
      const next = isOffline
        ? 'it is offline, so switch it on and try again'
        : 'it may still execute the command';
      fail(`${target.who} did not reply within ${seconds} s; ${next}`);
    });
    const exchange = async (attempt: CommandPayload): Promise<ReceivedReply | null> => {
      const reply = Promise.withResolvers<ReceivedReply>();
      this.waiting.set(attempt.transaction, {
        topic: `${topic}/reply`,
        settle: reply.resolve,
        fail,
      });
      try {
        if (!publish(topic, JSON.stringify(attempt)))
          fail('not connected to the broker; the command was not sent');
        return await Promise.race([reply.promise, failure.promise.then(() => null)]);
      } finally {
        this.waiting.delete(attempt.transaction);
      }
    };
    try {
      const reply = await signer({ recipient: target.who, topic, payload }, exchange);
      return reply ?? (await failure.promise);
    } finally {
      cancelTimeout();
    }
  }

  /** Whether this is a reply topic. Replies to other clients' commands are ignored. */
  takes(topic: string): boolean {
    return topic.endsWith('/reply');
  }

  /** Handles a reply. Returns false if it is malformed. */
  take(topic: string, payload: Uint8Array, retained = false): boolean {
    const reply =
      payload.length > MAX_REPLY_BYTES ? null : parseObject(Buffer.from(payload).toString());
    if (reply === null || !['ok', 'error'].includes(reply.status as string)) return false;
    const stopping = STOP_REPLY.exec(topic)?.[1];
    if (stopping && reply.status === 'ok' && !retained) this.options.onStopAccepted?.(stopping);
    const { transaction } = reply;
    const waiting = typeof transaction === 'string' ? this.waiting.get(transaction) : undefined;
    if (waiting?.topic === topic)
      waiting.settle({ ...receivedReply(reply), transaction: `${transaction}` });
    return true;
  }

  /** Fails all pending commands. */
  close(): void {
    const error = 'the monitor stopped before the reply arrived';
    for (const { fail } of this.waiting.values()) fail(error);
  }
}

/** A swarm upgrades one board at a time, and a guard of 0.7.0 clears silent robots on any `release`. */
function whyUnsafe(
  { verb, member: id, moved }: MemberCommand,
  guard: string,
  view: SwarmView,
): string | null {
  const pad = memberOf(view, id);
  if (verb !== 'release' || moved || !pad || !('queue' in pad) || pad.waking) return null;
  const robot = pad.leftBehind ?? pad.occupant?.robot ?? pad.lost[0];
  const version = memberOf(view, guard)?.software?.version;
  if (robot === undefined || (version && !/^0\.[1-7]\./.test(version))) return null;
  return `${id} stays closed, because ${guard} may run a release before 0.8.0, which could send the next robot onto ${robot}; to end its turn, run roost release ${robot}, or move it out of the way and run roost release ${id} --moved ${robot}`;
}

const sendUnsigned: CommandSender = ({ payload }, exchange) => exchange(payload);

interface Target {
  /** `robots/r1` */
  readonly path: string;
  readonly who: string;
  /** Set if a robot receives the command on behalf of this pad. */
  readonly pad: string | null;
}

function targetOf(
  { member, moved }: MemberCommand,
  view: SwarmView,
): Target | { readonly error: string } {
  if (Object.hasOwn(view.robots, member)) {
    return { path: `robots/${member}`, who: member, pad: null };
  }
  const pad = Object.hasOwn(view.pads, member) ? view.pads[member] : undefined;
  if (pad === undefined) return { error: `unknown member ${member}` };
  if (!isPassive(pad)) return { path: `pads/${member}`, who: member, pad: null };
  // The pad has no controller, so the zone's leader gets the command and mints the new epoch.
  const leader = (moved === undefined ? null : pad.deputy) ?? leaderOf(pad, view);
  if (leader === null) {
    return { error: `the zone of ${member} has no leader; try again when one has been elected` };
  }
  return { path: `robots/${leader}`, who: leader, pad: member };
}

export function failed(outcome: CommandResult['outcome'], error: string): CommandResult {
  return { schemaVersion: 1, ok: false, error, outcome };
}
