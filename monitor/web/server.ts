/**
 * The monitor's HTTP server: the page, its WebSocket, history queries, commands and Prometheus metrics.
 * It listens on the loopback interface by default, and is read-only without tokens.
 */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { ProgramOutput } from '../../src/runtime/software.ts';
import { COMMAND_LIMIT } from '../view/wire.ts';
import { checkHostAndOrigin, type HostNames } from './access.ts';
import { answerCommand, answerSignIn, authenticate, type CommandRoute } from './command-route.ts';
import { answerHistory, sendTrace } from './history-routes.ts';
import { LiveSockets } from './live-sockets.ts';
import type { WebMonitor } from './monitor-port.ts';
import type { PageFiles } from './page-files.ts';
import { membersOf, ParameterError, rejectUnknownParameters, spanOf } from './parameters.ts';
import { RateLimit } from './rate-limit.ts';
import { type HttpResponse, json, refusal, send, setCommonHeaders } from './response.ts';
import type { Tokens } from './tokens.ts';

export interface WebOptions {
  readonly monitor: WebMonitor;
  /** Null serves only the API, without the page. */
  readonly files: PageFiles | null;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly names: HostNames;
  readonly tokens: Tokens | null;
  /** Renders the Prometheus metrics; null disables them. */
  readonly metrics: (() => Promise<{ readonly type: string; readonly text: string }>) | null;
  /** Resolves to a program's output, or to the reason why it cannot be read. */
  readonly output?: (member: string, cursor: string) => Promise<ProgramOutput | string>;
  /** Called for an internal error while handling a request. */
  onFault(error: unknown): void;
  /** Called when a host or origin is refused: once per reason, for the first few reasons. */
  onRefused?(reason: string): void;
}

export interface Web {
  readonly port: number;
  /** Open pages. */
  pages(): number;
  close(): Promise<void>;
}

const MAX_CONNECTIONS = 1000;
const MAX_TRACES_AT_ONCE = 4;
/** Reasons contain names that the client chose, so their number must be bounded. */
const MAX_REPORTED_REFUSALS = 10;

/** Rejects with the system's error if the port is in use. */
export async function startWeb(options: WebOptions): Promise<Web> {
  const { monitor, files, names, metrics } = options;
  const sockets = new LiveSockets(monitor);
  const wallMs = () => monitor.wallMs();
  const commands: CommandRoute = {
    monitor,
    tokens: options.tokens,
    attempts: new RateLimit(10, 0.5, wallMs),
    commands: new RateLimit(COMMAND_LIMIT.burst, COMMAND_LIMIT.perSecond, wallMs),
  };
  let traces = 0;
  const reported = new Set<string>();
  const refused = (reason: string): string => {
    if (!reported.has(reason) && reported.size < MAX_REPORTED_REFUSALS) options.onRefused?.(reason);
    if (reported.size < MAX_REPORTED_REFUSALS) reported.add(reason);
    return reason;
  };

  const trace = async (
    query: URLSearchParams,
    request: IncomingMessage,
    response: ServerResponse,
  ) => {
    if (monitor.queries === null) return send(request, response, noHistory());
    rejectUnknownParameters(query, ['from', 'to']);
    const span = spanOf(query, monitor.wallMs());
    if (traces >= MAX_TRACES_AT_ONCE) {
      return send(
        request,
        response,
        refusal(503, 'too many trace exports are running; try again later'),
      );
    }
    traces += 1;
    try {
      await sendTrace(monitor.queries, span, response);
    } finally {
      traces -= 1;
    }
  };

  const read = async (url: URL, request: IncomingMessage, response: ServerResponse) => {
    const { pathname: path, searchParams: query } = url;
    if (path === '/healthz') {
      const { up, reason } = monitor.broker;
      const body = up ? 'ok\n' : `no connection to the broker: ${reason ?? 'connecting'}\n`;
      return send(request, response, { status: up ? 200 : 503, body });
    }
    if (path === '/api/state') return send(request, response, json(monitor.view()));
    if (path === '/api/output' && options.output) {
      const by = authenticate(commands, request);
      return send(
        request,
        response,
        typeof by === 'string' ? await answerOutput(options.output, query) : by,
      );
    }
    if (path === '/metrics' && metrics !== null) {
      const { type, text } = await metrics();
      return send(request, response, { status: 200, body: text, type });
    }
    if (path === '/api/history/trace') return trace(query, request, response);
    if (path.startsWith('/api/history/')) {
      const { queries } = monitor;
      const answer = queries && answerHistory(queries, path, query, monitor);
      if (queries === null) return send(request, response, noHistory());
      if (answer !== null) return send(request, response, answer);
    }
    if (files?.serve(path, request, response)) return;
    return send(request, response, refusal(404, 'not found'));
  };

  const handle = async (request: IncomingMessage, response: ServerResponse) => {
    setCommonHeaders(response);
    const problem = checkHostAndOrigin(request.headers, names);
    if (problem !== null) return send(request, response, refusal(403, refused(problem)));
    const url = URL.parse(request.url ?? '/', 'http://monitor');
    if (url === null) return send(request, response, refusal(400, 'invalid URL'));
    const isCommand = url.pathname === '/api/command';
    const isSession = url.pathname === '/api/session';
    const allowed = isCommand ? ['POST'] : isSession ? ['POST', 'DELETE'] : ['GET', 'HEAD'];
    if (!allowed.includes(request.method ?? '')) {
      const headers = { allow: allowed.join(', ') };
      return send(request, response, {
        ...refusal(405, `method not allowed; use ${allowed.join(' or ')}`),
        headers,
      });
    }
    if (isCommand) return send(request, response, await answerCommand(commands, request));
    if (isSession) return send(request, response, answerSignIn(commands, request));
    return read(url, request, response);
  };

  const server = createServer((request, response) => {
    response.on('error', () => {}); // the client has disconnected
    handle(request, response).catch((error: unknown) => {
      const expected = error instanceof ParameterError;
      if (!expected) options.onFault(error);
      if (response.headersSent) return response.destroy();
      const answer = expected
        ? refusal(400, error.message)
        : refusal(500, "internal error; see the monitor's log");
      return void send(request, response, answer);
    });
  });
  server.requestTimeout = 15_000;
  server.headersTimeout = 10_000;
  server.maxConnections = MAX_CONNECTIONS;
  server.on('upgrade', (request, stream, head) => {
    stream.on('error', () => {});
    const path = URL.parse(request.url ?? '/', 'http://monitor')?.pathname;
    const problem = checkHostAndOrigin(request.headers, names);
    if (path === '/api/live' && problem === null) {
      sockets.upgrade(request, stream, head);
    } else {
      if (problem !== null) refused(problem);
      const status = path === '/api/live' ? '403 Forbidden' : '404 Not Found';
      stream.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`);
    }
  });

  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(options.port, options.host, resolve);
    });
  } catch (error) {
    sockets.close();
    throw error;
  }
  const address = server.address();
  return {
    port: typeof address === 'object' && address !== null ? address.port : options.port,
    pages: () => sockets.count,
    async close() {
      sockets.close();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      server.closeAllConnections();
      await closed;
    },
  };
}

async function answerOutput(
  read: NonNullable<WebOptions['output']>,
  query: URLSearchParams,
): Promise<HttpResponse> {
  rejectUnknownParameters(query, ['member', 'cursor']);
  const [member, other] = membersOf(query);
  if (member === undefined || other !== undefined)
    throw new ParameterError('specify one member, as in member=r1');
  const output = await read(member, query.get('cursor') ?? '');
  return typeof output === 'string' ? refusal(503, output) : json({ schemaVersion: 1, ...output });
}

function noHistory() {
  return refusal(
    404,
    'the monitor runs with --history none; restart it without that option to record a history',
  );
}
