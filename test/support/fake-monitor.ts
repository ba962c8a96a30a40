/**
 * A monitor without a swarm: serves the built page under the monitor's own Content-Security-Policy, and tells it the view that a
 * test makes up. It can hang, die and come back, leave a message out, and it keeps the commands that it was given.
 *
 *     const monitor = await openFakeMonitor({ view: fakeSwarm({ robots: 8 }) });
 *     monitor.tell({ robots: { r1: { ...monitor.view.robots.r1!, battery: 12 } } });
 */
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';
import { pageFolder } from '../../monitor/page/build.ts';
import { applyDelta } from '../../monitor/view/apply.ts';
import type { ChargesAnswer } from '../../monitor/view/charges.ts';
import type { LogbookAnswer } from '../../monitor/view/logbook.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import type {
  CommandAnswer,
  CommandRequest,
  Delta,
  HistoryEvent,
  MonitorMessage,
  SeriesAnswer,
} from '../../monitor/view/wire.ts';
import { Gate } from '../../monitor/web/gate.ts';
import { send } from '../../monitor/web/response.ts';
import { routesOf } from '../../monitor/web/routes.ts';
import { Tokens } from '../../monitor/web/tokens.ts';

const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "connect-src 'self'",
  "img-src 'self' data:",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

interface FakeMonitorOptions {
  readonly view: SwarmView;
  readonly port?: number;
  /** The token that may command; none: the monitor is read-only. */
  readonly token?: string;
  /** Answers a GET below /api/history/; undefined is 404. Defaults to `emptyHistory`. */
  readonly history?: (url: URL) => unknown;
  readonly answer?: (request: CommandRequest) => CommandAnswer | Promise<CommandAnswer>;
  /** False: nothing is said unless the test does (default: a tick each second). */
  readonly ticks?: boolean;
}

type Change = Omit<Delta, 'type' | 'seq' | 'atMs'>;

export interface FakeMonitor {
  readonly url: string;
  readonly port: number;
  readonly view: SwarmView;
  readonly commands: readonly CommandRequest[];
  readonly pages: number;
  /** Of the history, in the order in which they came. */
  readonly asked: readonly URL[];
  emit(change: Change): void;
  /** Another swarm, on the same page. `commands`: as if this monitor had tokens, or none. */
  show(view: SwarmView, commands?: boolean): void;
  emitEvents(events: readonly HistoryEvent[]): void;
  /** The next delta gets lost on its way. */
  loseOne(): void;
  /** Says nothing any more, with connections open; until `wake`. */
  hang(): void;
  wake(): void;
  /** As kill -9 does it. */
  die(): Promise<void>;
  /** On the same port. Does nothing if the monitor is running. */
  revive(): Promise<void>;
  close(): Promise<void>;
}

export async function openFakeMonitor(options: FakeMonitorOptions): Promise<FakeMonitor> {
  const folder = await pageFolder();
  const sockets = new Set<ServerResponse>();
  const commands: CommandRequest[] = [];
  const asked: URL[] = [];
  let view = options.view;
  let takesCommands = options.token !== undefined;
  let port = options.port ?? 0;
  let seq = 0;
  let hanging = false;
  let losing = false;
  let server: Server | null = null;
  let timer: NodeJS.Timeout | null = null;

  const say = (message: MonitorMessage) => {
    if (hanging) return;
    const text = JSON.stringify(message);
    for (const socket of sockets) socket.write(`data: ${text}\n\n`);
  };
  const snapshot = (): MonitorMessage => ({
    type: 'snapshot',
    seq,
    view,
    commands: takesCommands,
  });

  async function listen(): Promise<void> {
    const http = createServer((request, response) => {
      handle(request, response).catch((error: unknown) => {
        response.writeHead(500).end(String(error));
      });
    });
    await new Promise<void>((resolve, reject) => {
      http.once('error', reject);
      http.listen(port, '127.0.0.1', resolve);
    });
    port = (http.address() as AddressInfo).port;
    server = http;
    if (options.ticks !== false) {
      timer = setInterval(() => say({ type: 'tick', atMs: Date.now() }), 1000);
    }
  }

  const { token } = options;
  const access = {
    tokens: token === undefined ? null : new Tokens([{ name: 'owner', token }]),
    tokenHelp: 'Ask the test.',
    mayBeProxied: false,
  };
  const gate = new Gate(access, Date.now);
  const session = routesOf(
    { readCharge: () => ({}), ...access, monitor: {} as never, replyWithinMs: 5000, metrics: null },
    gate,
    { restart() {} } as never,
  ).get('/api/session')!;

  function stream(response: ServerResponse): void {
    response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
    sockets.add(response);
    response.on('close', () => sockets.delete(response));
    if (!hanging) response.write(`data: ${JSON.stringify(snapshot())}\n\n`);
  }

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', 'http://monitor');
    response.setHeader('content-security-policy', CONTENT_SECURITY_POLICY);
    response.setHeader('x-content-type-options', 'nosniff');
    if (url.pathname === '/api/command') return await command(request, response);
    if (url.pathname === '/api/live') return stream(response);
    if (url.pathname === '/api/session') {
      const exchange = {
        request,
        response,
        query: url.searchParams,
        client: gate.clientOf(request),
      };
      return await send(request, response, (await session.answer(exchange))!);
    }
    if (url.pathname === '/api/state') return json(response, 200, view);
    if (url.pathname.startsWith('/api/history/')) {
      asked.push(url);
      const answer = (options.history ?? emptyHistory)(url);
      return answer === undefined
        ? json(response, 404, { error: 'there is no such history' })
        : json(response, 200, answer);
    }
    const name = url.pathname === '/' ? 'index.html' : normalize(url.pathname).slice(1);
    const content = await readFile(join(folder, name)).catch(() => null);
    if (content === null) return void response.writeHead(404).end('there is no such file');
    response.writeHead(200, { 'content-type': TYPES[extname(name)] ?? 'text/plain' }).end(content);
  }

  async function command(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let body = '';
    for await (const chunk of request) body += String(chunk);
    if (options.token === undefined) return json(response, 403, refusal('read-only'));
    if (gate.clientOf(request).access !== 'command') {
      return json(response, 401, refusal('invalid token'));
    }
    const asks = JSON.parse(body) as CommandRequest;
    commands.push(asks);
    const answer = (await options.answer?.(asks)) ?? { schemaVersion: 1, ok: true, error: null };
    json(response, 200, answer);
  }

  async function die(): Promise<void> {
    if (timer !== null) clearInterval(timer);
    timer = null;
    sockets.clear();
    const http = server;
    server = null;
    http?.closeAllConnections();
    await new Promise<void>((resolve) => (http === null ? resolve() : http.close(() => resolve())));
  }

  await listen();
  return {
    get url() {
      return `http://127.0.0.1:${port}/`;
    },
    get port() {
      return port;
    },
    get view() {
      return view;
    },
    get pages() {
      return sockets.size;
    },
    commands,
    asked,
    emit(change) {
      seq += 1;
      const delta: Delta = { type: 'delta', seq, atMs: Date.now(), ...change };
      view = applyDelta(view, delta);
      if (losing) losing = false;
      else say(delta);
    },
    show(next, mayCommand = options.token !== undefined) {
      view = next;
      takesCommands = mayCommand;
      say(snapshot());
    },
    emitEvents: (events) => say({ type: 'events', events }),
    loseOne() {
      losing = true;
    },
    hang() {
      hanging = true;
    },
    wake() {
      hanging = false;
      // Whoever came while it hung still waits for this.
      say(snapshot());
    },
    die,
    async revive() {
      if (server === null) await listen();
    },
    close: die,
  };
}

/** No charges and no battery levels, which the swarm view and its panels request. */
export function emptyHistory({
  pathname,
  searchParams,
}: URL): ChargesAnswer | LogbookAnswer | SeriesAnswer | undefined {
  const [fromMs, toMs] = [Number(searchParams.get('from')), Number(searchParams.get('to'))];
  if (pathname.endsWith('/charges'))
    return { schemaVersion: 1, fromMs, toMs, pads: {}, charges: [], truncated: false };
  const member = searchParams.get('member')!;
  if (pathname.endsWith('/logbook'))
    return { schemaVersion: 1, member, fromMs, toMs, entries: [], truncated: false };
  if (pathname.endsWith('/series'))
    return { schemaVersion: 1, name: 'battery', atMs: [], series: {} };
  return undefined;
}

function json(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

function refusal(error: string): CommandAnswer {
  return { schemaVersion: 1, ok: false, error };
}
