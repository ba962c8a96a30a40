/** Asks members for their program's output, through the broker. */

import { randomBytes } from 'node:crypto';
import { plural } from '../../../src/common/format.ts';
import { plainLines } from '../../../src/common/plain-text.ts';
import { between, fields, list, oneOf, orNull, TEXT, WHOLE } from '../../../src/common/shape.ts';
import { isRobot, memberOf } from '../../../src/protocol/index.ts';
import {
  OUTPUT_KINDS,
  type OutputLine,
  type ProgramOutput,
} from '../../../src/runtime/software.ts';
import type { KeyRing } from '../../../src/wire/keyring.ts';
import { brokerCredentials, MONITOR_USER } from '../../mqtt/broker-access.ts';
import { openClusterLink } from '../../mqtt/cluster-link.ts';
import { within } from '../../platform/timer.ts';
import { ConfigError } from '../../settings/config-error.ts';
import { connectsToTelemetry, type SwarmConfig } from '../../settings/swarm-config.ts';
import { ringReader, zonesOfMembers } from '../command-signer.ts';
import type { OutputCursor, OutputPage } from './buffer.ts';
import { outputTopic, parseMessage, seal, unseal } from './messages.ts';

interface Reply {
  readonly transaction: string;
  readonly code?: unknown;
  readonly data: { readonly part: number; readonly parts: number; readonly sealed: string } | null;
}

const MAX_PARTS = 64;
/** More than a member keeps. */
const MAX_PAGES = 200;
const MAX_AGE_MS = 10 * 365 * 86_400_000;
const REPLY = fields({
  transaction: TEXT,
  data: orNull(fields({ part: WHOLE, parts: between(1, MAX_PARTS), sealed: TEXT })),
});
const PAGE = fields({
  stream: TEXT,
  after: WHOLE,
  last: WHOLE,
  lines: list(
    fields({
      number: WHOLE,
      ageMs: between(0, MAX_AGE_MS),
      kind: oneOf(...OUTPUT_KINDS),
      text: TEXT,
    }),
  ),
});
const RETRY_MS = 1000;

/** Connects at the first request. */
export class OutputClient {
  private readonly zones: ReadonlyMap<string, readonly SwarmConfig[]>;
  private readonly timeoutMs: number;
  private readonly ringOf = ringReader(process.env);
  /** By transaction. */
  private readonly waiting = new Map<string, (reply: Reply) => void>();
  private link: ReturnType<typeof openClusterLink> | null = null;
  private downReason: string | null = null;

  constructor(zones: readonly SwarmConfig[], timeoutMs: number) {
    this.zones = zonesOfMembers(zones);
    this.timeoutMs = timeoutMs;
  }

  /** Resolves to the lines after the cursor, or to the reason why they cannot be read. */
  async read(id: string, cursor = ''): Promise<ProgramOutput | string> {
    const [stream = '', after] = /^(\w{1,16})-(\d{1,15})$/.exec(cursor)?.slice(1) ?? [];
    let at: OutputCursor = { stream, after: Number(after ?? 0) };
    const lines: OutputLine[] = [];
    // The first page sets the end, because a program may print faster than this reads.
    let end = Number.POSITIVE_INFINITY;
    for (let pages = 0; at.after < end && pages < MAX_PAGES; pages += 1) {
      const page = await this.readPage(id, at);
      if (typeof page === 'string') return page;
      lines.push(...linesOf(page, page.stream === at.stream ? at.after : 0));
      at = { stream: page.stream, after: page.after };
      end = Math.min(end, page.last);
    }
    return { lines, cursor: `${at.stream}-${at.after}` };
  }

  async close(): Promise<void> {
    this.downReason = 'the connection is closed';
    await this.link?.close();
  }

  /** A robot that travels has the key of the zone that it is in. */
  private async readPage(id: string, cursor: OutputCursor): Promise<OutputPage | string> {
    let page: OutputPage | string = `the swarm file does not list ${id}`;
    for (const zone of this.zones.get(id) ?? []) {
      const ring = whyUnavailable(zone, id) ?? (await this.connect(zone)) ?? this.ringOf(zone);
      page = typeof ring === 'string' ? ring : await this.ask(zone, id, ring, cursor);
      if (typeof page !== 'string') break;
    }
    return page;
  }

  /** Resolves to the reason why there is no connection, or to null. */
  private async connect(zone: SwarmConfig): Promise<string | null> {
    const { swarm, telemetry } = zone;
    try {
      this.link ??= openClusterLink({
        url: telemetry!.urls,
        credentials: brokerCredentials(zone, MONITOR_USER),
        clientName: `roost-${swarm}-output`,
        topics: (['robots', 'pads'] as const).map(
          (kind) => `${outputTopic({ swarm, kind, id: '+' })}/reply`,
        ),
        backlogBytes: 64 * 1024,
        onUp: () => {
          this.downReason = null;
        },
        onDown: (reason) => {
          this.downReason = reason;
        },
        onMessage: (_topic, payload) => {
          const reply = parseMessage<Reply>(payload, REPLY);
          if (reply) this.waiting.get(reply.transaction)?.(reply);
        },
      });
    } catch (error) {
      if (error instanceof ConfigError) return error.message;
      throw error;
    }
    await this.link.triedAllNodes();
    return this.downReason;
  }

  /** Repeats the request until one of the attempts is answered. */
  private async ask(
    { swarm, roster }: SwarmConfig,
    id: string,
    ring: KeyRing,
    cursor: OutputCursor,
  ): Promise<OutputPage | string> {
    const kind = isRobot(roster, memberOf(roster, id)!) ? 'robots' : 'pads';
    const topic = outputTopic({ swarm, kind, id });
    const { promise, resolve } = Promise.withResolvers<OutputPage | string>();
    const attempts: string[] = [];
    let page: OutputPage | string | null = null;
    while (page === null && attempts.length * RETRY_MS < this.timeoutMs) {
      const transaction = randomBytes(8).toString('hex');
      const open = (sealed: string): OutputPage | null =>
        unseal(ring, { topic: `${topic}/reply`, transaction }, sealed, PAGE);
      attempts.push(transaction);
      this.waiting.set(transaction, replyCollector(id, open, resolve));
      const request = { transaction, sealed: seal(ring, { topic, transaction }, cursor) };
      this.link!.publish(Buffer.from(topic), Buffer.from(JSON.stringify(request)), false);
      // The link may be closed meanwhile, so only this wait keeps the process alive.
      page = (await within(promise, RETRY_MS)) ?? this.downReason;
    }
    for (const transaction of attempts) this.waiting.delete(transaction);
    return page ?? `${id} did not reply; check that it is running`;
  }
}

function whyUnavailable(zone: SwarmConfig, id: string): string | null {
  if (zone.boards.get(id)?.kind !== 'program')
    return `${id} has no program that Roost starts, so only its log has its output`;
  return connectsToTelemetry(zone, id) ? null : `${id} does not connect to a telemetry broker`;
}

function replyCollector(
  id: string,
  open: (sealed: string) => OutputPage | null,
  done: (page: OutputPage | string) => void,
): (reply: Reply) => void {
  const wrongKey = `${id} has a different key; use the folder that last ran roost flash or roost rotate`;
  const parts = new Map<number, string>();
  return ({ code, data }) => {
    if (data === null)
      return done(
        code === 'unknown-key'
          ? wrongKey
          : `${id} has a configuration that does not send its output; flash it`,
      );
    if (data.part < data.parts) parts.set(data.part, data.sealed);
    if (parts.size < data.parts) return;
    done(
      open(Array.from({ length: data.parts }, (_, part) => parts.get(part)).join('')) ?? wrongKey,
    );
  };
}

function linesOf({ lines }: OutputPage, after: number): OutputLine[] {
  const nowMs = Date.now();
  return lines.flatMap(({ number, ageMs, kind, text }, index): OutputLine[] => {
    const line = { atMs: nowMs - ageMs, kind, text: plainLines(text).replaceAll('\n', ' ') };
    const missed = number - (lines[index - 1]?.number ?? after) - 1;
    const gap = `${plural(missed, 'line is', 'lines are')} no longer kept`;
    return missed > 0 ? [{ ...line, kind: 'gap', text: gap }, line] : [line];
  });
}
