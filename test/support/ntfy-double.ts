/**
 * An ntfy server on loopback, whose clock the test controls. It follows the routes and limits in the
 * source of ntfy 2.13, and the sequence IDs of 2.21. test/contracts/ntfy.ts compares it with the real one.
 */

import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

export interface NtfyMessage {
  readonly topic: string;
  readonly sequence_id?: string;
  readonly event: 'message' | 'message_delete';
  /** Seconds since 1970. */
  readonly time: number;
  readonly title?: string;
  readonly message?: string;
  readonly priority?: number;
}

export interface NtfySettings {
  readonly dailyLimit?: number;
  readonly hasCache?: boolean;
  readonly maxDelayS?: number;
}

/** `lost` handles a request and drops the reply. The last two are answers of a proxy. */
type Fault = 'unreachable' | 'lost' | 'request-limit' | 'proxy-404' | 'catch-all';
type Answer = readonly [status: number, body: object | string];

const DAY_MS = 86_400_000;

export class NtfyDouble {
  /** Midnight UTC, when the daily limit is reset. */
  nowMs = Date.UTC(2030, 0, 1);
  /** False for a server before 2.16. */
  hasSequenceIds = true;
  fault: ((request: IncomingMessage) => Fault | null) | null = null;
  url = '';
  readonly requests: string[] = [];
  private stored: NtfyMessage[] = [];
  private readonly usedByDay = new Map<number, number>();
  private readonly settings: Required<NtfySettings>;

  constructor({ dailyLimit = 250, hasCache = true, maxDelayS = 3 * 86_400 }: NtfySettings = {}) {
    this.settings = { dailyLimit, hasCache, maxDelayS };
  }

  /** What a phone has shown. */
  get delivered(): NtfyMessage[] {
    return this.stored
      .filter((one) => one.event === 'message' && this.isDue(one))
      .sort((one, other) => one.time - other.time);
  }

  get scheduled(): NtfyMessage[] {
    return this.stored.filter((one) => !this.isDue(one));
  }

  get usedToday(): number {
    return this.usedByDay.get(Math.floor(this.nowMs / DAY_MS)) ?? 0;
  }

  /** Counts messages of this address, up to the limit. */
  use(count: number): void {
    const used = Math.min(this.usedToday + count, this.settings.dailyLimit);
    this.usedByDay.set(Math.floor(this.nowMs / DAY_MS), used);
  }

  /** Stops when the test ends. */
  async start(): Promise<this> {
    const server = createServer(async (request, response) => {
      const body = await text(request);
      const fault = this.fault?.(request) ?? null;
      if (fault === 'unreachable') return void request.socket.destroy();
      this.requests.push(`${request.method} ${request.url}`);
      const [status, answer] = faultAnswer(fault) ?? this.handle(request, body);
      if (fault === 'lost') return void request.socket.destroy();
      response.writeHead(status, { date: new Date(this.nowMs).toUTCString() });
      response.end(typeof answer === 'string' ? answer : JSON.stringify(answer));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close().closeAllConnections());
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return this;
  }

  private isDue({ time }: NtfyMessage): boolean {
    return time * 1000 <= this.nowMs;
  }

  private handle({ method, url, headers }: IncomingMessage, body: string): Answer {
    const { pathname, searchParams: query } = new URL(url!, this.url);
    const { dailyLimit, hasCache, maxDelayS } = this.settings;
    const remaining = dailyLimit - this.usedToday;
    if (method === 'GET' && pathname === '/v1/account')
      return [200, { stats: { messages_remaining: remaining } }];
    const [, topic, id] = /^\/([\w-]{1,64})(?:\/([\w-]{1,64}))?$/.exec(pathname) ?? [];
    const isRouted = method === 'POST' || (method === 'DELETE' && id !== undefined);
    if (!topic || !isRouted || (id !== undefined && !this.hasSequenceIds)) return error(40401);
    const delayS = Number.parseInt(String(headers['x-delay'] ?? 0), 10);
    if (delayS > 0 && query.has('email')) return error(40003);
    if (delayS > 0 && delayS < 10) return error(40005);
    if (delayS > maxDelayS) return error(40006);
    if (remaining <= 0) return error(42908);
    this.use(1);
    const { title, message, priority } = body === '' ? ({} as NtfyMessage) : JSON.parse(body);
    const entry: NtfyMessage = {
      topic,
      ...(id && { sequence_id: id }),
      event: method === 'DELETE' ? 'message_delete' : 'message',
      time: Math.floor(this.nowMs / 1000) + delayS,
      ...(query.has('tpl') ? { title, message, priority } : { message: body }),
    };
    const isReplaced = (one: NtfyMessage) =>
      id !== undefined && one.topic === topic && one.sequence_id === id && !this.isDue(one);
    this.stored = this.stored.filter((one) => !isReplaced(one));
    if (hasCache || delayS === 0) this.stored.push(entry);
    return [200, { ...entry, expires: entry.time + (hasCache ? 43_200 : 0) }];
  }
}

function faultAnswer(fault: Fault | null): Answer | null {
  if (fault === 'request-limit') return error(42901);
  if (fault === 'proxy-404') return [404, '404 page not found'];
  return fault === 'catch-all' ? [200, 'ok'] : null;
}

function error(code: number): Answer {
  const http = Math.floor(code / 100);
  return [http, { code, http, error: 'see the documentation' }];
}
