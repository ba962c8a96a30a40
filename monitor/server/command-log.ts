/**
 * Records every command in the history. Those of other clients are read from the broker, so this
 * also works for commands that never arrive.
 */

import type { JsonObject } from '../../src/common/json.ts';
import { ORDER_NAMES } from '../../src/roles/index.ts';
import { FLEET_MANAGER } from '../../src/runtime/logbook-text.ts';
import { commandName, parseSignature } from '../../src/wire/command-signature.ts';
import type { History } from '../history/history.ts';
import { ID, LINE } from '../ingest/fields.ts';
import { type JsonBounds, readJson } from '../ingest/json.ts';
import { acknowledgedMember, isId } from '../ingest/topic.ts';
import type { HistoryCommand } from '../view/wire.ts';

type Request = Omit<HistoryCommand, 'atMs' | 'outcome' | 'error'>;
type Result = Pick<HistoryCommand, 'outcome' | 'error'>;

/** The members' parser. `transaction` is the one that their reply repeats. */
export type CommandParser = (
  verb: string,
  payload: Uint8Array,
) => { readonly error?: string; readonly transaction: string | null };

interface CommandLogOptions {
  readonly parseCommand: CommandParser;
  readonly swarm: string;
  readonly history: History;
  readonly replyWithinMs: number;
  wallMs(): number;
  zoneOf(id: string): string | null;
}

/** A request that awaits its reply. */
interface Pending {
  readonly row: number;
  ageMs: number;
  readonly pad: string | undefined;
  /** The refusal to expect, if the payload is invalid. */
  readonly error: string | undefined;
}

/** What has been seen under one topic and transaction. */
interface Exchange {
  ageMs: number;
  /** Oldest first. Only requests without a transaction share a key. */
  readonly pending: Pending[];
  /** A cluster may deliver a reply before its request. */
  earlyResult?: Result | undefined;
  /** The request, if it is signed. Its further attempts share its row. */
  readonly signedRequest?: string | undefined;
  /** A refusal that asked for another attempt. It is the result unless that attempt is answered. */
  interimResult?: Result;
  readonly fleetActions?: number;
}

const TOPIC = /^roost\/[^/]+\/(robots|pads)\/([^/]+)\/cmd\/([^/]+)(\/reply)?$/;
const BOUNDS: JsonBounds = { bytes: 8192, depth: 4, values: 64 };
/** The subject of a membership change (firmware/telemetry/member-order.ts). */
const CHANGE = /^\s*(?:repair\s+\d+\s+)?(\w+)\s+(\S+)/;
/** Enough for two commands to each member of the largest swarm. */
const MAX_EXCHANGES = 20_000;
const MAX_PENDING = 1000;
const MAX_OWN = 256;
const LATE_REPLY_MS = 120_000;
/** Per robot, within `LATE_REPLY_MS`. */
const MAX_FLEET_ACTIONS = 20;
/** Members refuse further commands while this many are in progress. That refusal has no code. */
const BUSY = { commands: 16, error: 'too many commands' };
const NO_ANSWER: Result = { outcome: 'no-answer', error: null };
const ACCEPTED: Result = { outcome: 'ok', error: null };

/** `alice sent the command "hold r1": open day` */
export function requestText({ verb, member, by, reason }: Request): string {
  const done =
    verb === 'looked' ? `acknowledged ${member}` : `sent the command "${verb} ${member}"`;
  return `${by || 'a client'} ${done}${reason === null ? '' : `: ${reason}`}`;
}

export class CommandLog {
  /** The request topics. The monitor subscribes to the replies in any case. */
  readonly topics: readonly string[];
  private readonly options: CommandLogOptions;
  private readonly exchanges = new Map<string, Exchange>();
  /** The monitor's own messages that the broker has yet to send back. */
  private readonly own = new Set<string>();

  constructor(options: CommandLogOptions) {
    this.options = options;
    this.topics = ['robots', 'pads'].map((kind) => `roost/${options.swarm}/${kind}/+/cmd/+`);
  }

  /** Returns the row, for `end`. */
  begin(request: Request, { isPad }: { readonly isPad: boolean }): number {
    const { history, wallMs, zoneOf } = this.options;
    const { member } = request;
    const [atMs, text, pad] = [wallMs(), requestText(request), isPad ? member : null];
    history.mark({ atMs, what: 'command', from: member, pad, epoch: null, text }, zoneOf(member));
    return history.command({ ...request, atMs, outcome: 'sent', error: null });
  }

  end(row: number, { outcome, error }: Result): void {
    this.options.history.commandEnded(row, outcome, error);
  }

  /** The monitor has recorded this message itself. */
  ignore(topic: string, payload: Uint8Array): void {
    this.own.add(topic + Buffer.from(payload));
    if (this.own.size > MAX_OWN) this.own.delete(this.own.values().next().value!);
  }

  /** Takes any message. Returns true for a request, which no other part of the monitor reads. */
  take(topic: string, payload: Uint8Array, retained: boolean): boolean {
    const match = topic.includes('/cmd/') ? TOPIC.exec(topic) : null;
    if (match === null) return false;
    const [, kind, id, name, reply] = match;
    const verb = ORDER_NAMES.find((one) => one === name);
    // Members ignore retained commands.
    if (verb === undefined || !isId(id) || retained || this.isOwn(topic, payload)) return !reply;
    const fields = fieldsOf(payload);
    const parsed = reply ? null : this.options.parseCommand(verb, payload);
    const transaction = LINE.read((parsed ?? fields).transaction) ?? '';
    const key = `${kind}/${id}/${verb}/${commandName(transaction)}`;
    const recipient = { verb, member: id };
    if (reply) this.takeReply(key, recipient, fields);
    else this.takeRequest(key, recipient, fields, kind === 'pads', LINE.read(parsed?.error));
    return !reply;
  }

  /** Takes a valid acknowledgment that was not retained. */
  takeAcknowledgment(topic: string, payload: Uint8Array): void {
    const member = acknowledgedMember(this.options.swarm, topic);
    if (member === null || this.isOwn(topic, payload)) return;
    const by = LINE.read(fieldsOf(payload).by) ?? '';
    this.end(this.begin({ verb: 'looked', member, by, reason: null }, { isPad: false }), ACCEPTED);
  }

  tick(elapsedMs: number): void {
    const { replyWithinMs } = this.options;
    for (const [key, exchange] of this.exchanges) {
      for (const request of exchange.pending) {
        const wasOverdue = request.ageMs > replyWithinMs;
        request.ageMs += elapsedMs;
        if (!wasOverdue && request.ageMs > replyWithinMs)
          this.end(request.row, exchange.interimResult ?? NO_ANSWER);
      }
      exchange.ageMs += elapsedMs;
      if (exchange.ageMs > LATE_REPLY_MS) this.exchanges.delete(key);
    }
  }

  private takeRequest(
    key: string,
    { verb, member: recipient }: Pick<Request, 'verb' | 'member'>,
    fields: JsonObject,
    isPad: boolean,
    error: string | undefined,
  ): void {
    const argument = LINE.read(fields.change ?? fields.zone);
    const [, how, subject] = (verb === 'member' && CHANGE.exec(argument ?? '')) || [];
    // A probe only asks whether a robot is running.
    if (how === 'probe') return;
    // A leader receives the commands about other members.
    const pad = ID.read(LINE.read(fields.pad)?.trim());
    const member = pad ?? ID.read(subject) ?? recipient;
    const [by, reason] = [LINE.read(fields.by) ?? '', LINE.read(fields.reason) || null];
    const request = { verb, member, by, reason, ...(argument && { argument }) };
    const isRecent = ({ ageMs }: Exchange | Pending): boolean =>
      ageMs <= this.options.replyWithinMs;
    const known = this.exchanges.get(key);
    const recent = known && isRecent(known) ? known : undefined;
    const text = JSON.stringify(request);
    if (recent?.signedRequest === text) return;
    const row = this.begin(request, { isPad: isPad || pad !== undefined });
    const signedRequest = parseSignature(LINE.read(fields.transaction)) ? text : undefined;
    if (recent?.earlyResult) {
      this.end(row, recent.earlyResult);
      this.exchanges.delete(key);
      return;
    }
    // A new request takes over the key from those that are overdue.
    const earlier = recent?.pending.filter(isRecent).slice(1 - MAX_PENDING) ?? [];
    const pending = [...earlier, { row, ageMs: 0, pad, error }];
    this.remember(key, { signedRequest, ...recent, ageMs: 0, pending });
  }

  private takeReply(
    key: string,
    recipient: Pick<Request, 'verb' | 'member'>,
    { status, error, code, transaction }: JsonObject,
  ): void {
    if (status !== 'ok' && status !== 'error') return;
    const refusal: Result = { outcome: 'refused', error: LINE.read(error) ?? 'no reason given' };
    const result = status === 'ok' ? ACCEPTED : refusal;
    const exchange = this.exchanges.get(key);
    if (code === 'stale-challenge') {
      if (exchange) exchange.interimResult = result;
      return;
    }
    const pending = exchange?.pending ?? [];
    const [answered] = pending.splice(indexOfAnswered(pending, result), 1);
    if (pending.length === 0) this.exchanges.delete(key);
    if (answered) this.end(answered.row, result);
    else if (transaction === FLEET_MANAGER) this.takeFleetAction(recipient, result);
    else if (transaction) this.remember(key, { ageMs: 0, pending, earlyResult: result });
  }

  /** The robot itself reports these, and must not push the other commands out of the history. */
  private takeFleetAction(action: Pick<Request, 'verb' | 'member'>, result: Result): void {
    const key = `${FLEET_MANAGER}/${action.member}`;
    const recent = this.exchanges.get(key) ?? { ageMs: 0, pending: [] };
    const fleetActions = (recent.fleetActions ?? 0) + 1;
    if (fleetActions > MAX_FLEET_ACTIONS) return;
    this.remember(key, { ...recent, fleetActions });
    this.end(this.begin({ ...action, by: FLEET_MANAGER, reason: null }, { isPad: false }), result);
  }

  private remember(key: string, exchange: Exchange): void {
    this.exchanges.set(key, exchange);
    if (this.exchanges.size > MAX_EXCHANGES)
      this.exchanges.delete(this.exchanges.keys().next().value!);
  }

  private isOwn(topic: string, payload: Uint8Array): boolean {
    return payload.length <= BOUNDS.bytes && this.own.delete(topic + Buffer.from(payload));
  }
}

/** An immediate refusal overtakes the replies to earlier commands. Other replies keep their order. */
function indexOfAnswered(pending: readonly Pending[], { error }: Result): number {
  const valid = pending.filter((one) => one.error === undefined);
  // The advice after the cause may list other pads, and differs between releases.
  const causeOf = (text: string | null | undefined) => text?.split(';', 1)[0];
  const cause = causeOf(error) ?? '';
  const words = cause.split(/[^\w-]+/);
  const refused = cause.startsWith(BUSY.error)
    ? (valid[BUSY.commands] ?? valid.at(-1))
    : (pending.find((one) => causeOf(one.error) === cause) ??
      valid.find(({ pad }) => pad !== undefined && words.includes(pad)));
  const answered = refused ?? valid[0];
  return answered ? pending.indexOf(answered) : 0;
}

/** Empty for an invalid payload, whose refusal is still worth recording. */
function fieldsOf(payload: Uint8Array): JsonObject {
  // Members accept a byte order mark, which some Windows tools add.
  const fields = readJson(payload[0] === 0xef ? payload.subarray(3) : payload, BOUNDS);
  return typeof fields === 'string' ? {} : fields;
}
