/** The monitor's API. Every route states the access that it needs, which the server enforces. */

import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ProgramOutput } from '../../src/runtime/software.ts';
import type { Queries } from '../history/queries.ts';
import type { Span } from '../history/rows.ts';
import { type AccessLevel, COMMAND_LIMIT, type Session } from '../view/wire.ts';
import { answerCommand, type CommandOptions } from './command-route.ts';
import { type Client, type Gate, type GateOptions, hasBearer, rateLimit } from './gate.ts';
import type { LiveStreams } from './live-streams.ts';
import type { WebMonitor } from './monitor-port.ts';
import {
  filterOf,
  LONGEST_SPAN_MS,
  membersOf,
  ParameterError,
  rejectUnknownParameters,
  seriesNameOf,
  spanOf,
  windowOf,
} from './parameters.ts';
import { type HttpResponse, json, refusal, tooManyRequests } from './response.ts';
import { cookieHeaders } from './session.ts';

export interface RouteOptions extends GateOptions, CommandOptions {
  /** How long the monitor waits for a member's reply to a command. */
  readonly replyWithinMs: number;
  /** Renders the Prometheus metrics; null disables them. */
  readonly metrics: (() => Promise<{ readonly type: string; readonly text: string }>) | null;
  /** Resolves to a program's output, or to the reason why it cannot be read. */
  readonly output?: (member: string, cursor: string) => Promise<ProgramOutput | string>;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly query: URLSearchParams;
  readonly client: Client;
}

/** Null if the route has written the response itself. */
type Answer = HttpResponse | null | Promise<HttpResponse | null>;

export interface Route {
  readonly methods: readonly string[];
  readonly needs: AccessLevel;
  /** Throws ParameterError. */
  answer(exchange: Exchange): Answer;
}

export const READ_METHODS = ['GET', 'HEAD'];
const MAX_TRACES_AT_ONCE = 4;
const NO_HISTORY =
  'the monitor runs with --history none; restart it without that option to record a history';

type HistoryRoute = (
  queries: Queries,
  query: URLSearchParams,
  monitor: Pick<WebMonitor, 'wallMs' | 'view'>,
) => HttpResponse;

/** The routes under GET /api/history/, by the last part of the path. They throw ParameterError. */
export const HISTORY_ROUTES: Readonly<Record<string, HistoryRoute>> = {
  timeline(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'zone']);
    return json(queries.timeline(spanOf(query, monitor.wallMs()), filterOf(query, 'zone')));
  },
  activities(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'member']);
    const robots = membersOf(query);
    if (robots.length === 0)
      throw new ParameterError('member is required: the ID of a robot, repeated for each robot');
    return json(queries.activities(spanOf(query, monitor.wallMs()), robots));
  },
  around(queries, query) {
    rejectUnknownParameters(query, ['at', 'window', 'zone']);
    return json(queries.around(windowOf(query), filterOf(query, 'zone')));
  },
  series(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'name', 'member']);
    const span = spanOf(query, monitor.wallMs());
    return json(queries.series(span, seriesNameOf(query), membersOf(query)));
  },
  charges(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'pad', 'robot']);
    const filter = { pad: filterOf(query, 'pad'), robot: filterOf(query, 'robot') };
    return json(queries.charges(spanOf(query, monitor.wallMs()), filter));
  },
  logbook(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'member']);
    const [member, ...more] = membersOf(query);
    if (member === undefined || more.length > 0)
      throw new ParameterError('member is required: the ID of one robot or pad');
    return json(queries.logbook(spanOf(query, monitor.wallMs()), member, monitor.view()));
  },
  battery(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'robot']);
    const robot = filterOf(query, 'robot');
    if (robot === null) throw new ParameterError('robot is required: the ID of one robot');
    const file = `${robot.replace(/[^\w-]/g, '_')}-battery.csv`;
    return {
      status: 200,
      body: queries.batteryLog(spanOf(query, monitor.wallMs(), LONGEST_SPAN_MS), robot),
      type: 'text/csv; charset=utf-8',
      headers: { 'content-disposition': `attachment; filename="${file}"` },
    };
  },
  commands(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to']);
    return json(queries.commands(spanOf(query, monitor.wallMs())));
  },
};

/** Streams with backpressure, and stops early if the client disconnects. */
async function sendTrace(queries: Queries, span: Span, response: ServerResponse): Promise<void> {
  response.writeHead(200, {
    'content-type': 'application/x-ndjson',
    'cache-control': 'no-store',
    'content-disposition': `attachment; filename="trace-${span.fromMs}-${span.toMs}.ndjson"`,
  });
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  for (const lines of queries.trace(span)) {
    if (gone.signal.aborted) return;
    if (response.write(lines)) {
      // Yield to the event loop between chunks.
      await new Promise<void>((resolve) => setImmediate(resolve));
    } else {
      await once(response, 'drain', { signal: gone.signal }).catch(() => {});
    }
  }
  response.end();
}

/** By path. */
export function routesOf(options: RouteOptions, gate: Gate, live: LiveStreams): Map<string, Route> {
  const { monitor, metrics, output } = options;
  const routes = new Map<string, Route>();
  const add = (path: string, needs: AccessLevel, answer: Route['answer'], methods = READ_METHODS) =>
    routes.set(path, { methods, needs, answer });
  const addHistory = (name: string, answer: (queries: Queries, exchange: Exchange) => Answer) =>
    add(`/api/history/${name}`, 'read', (exchange) =>
      monitor.queries === null ? refusal(404, NO_HISTORY) : answer(monitor.queries, exchange),
    );

  add('/healthz', 'none', ({ client }) => answerHealth(monitor, client));
  add('/api/session', 'none', (exchange) => answerSession(options, gate, live, exchange), [
    'POST',
    'DELETE',
  ]);
  add('/api/state', 'read', () => json(monitor.view()));
  add(
    '/api/live',
    'read',
    ({ request, response, client }) => live.open(request, response, client),
    ['GET'],
  );
  for (const [name, answer] of Object.entries(HISTORY_ROUTES))
    addHistory(name, (queries, { query }) => answer(queries, query, monitor));
  addHistory('trace', traceRoute(monitor));
  if (metrics !== null)
    add('/metrics', 'read', async () => {
      const { type, text } = await metrics();
      return { status: 200, body: text, type };
    });
  // A program may print secrets.
  if (output) add('/api/output', 'command', ({ query }) => answerOutput(output, query));
  add('/api/command', 'charging', commandRoute(options), ['POST']);
  return routes;
}

/** The reason can contain the broker's address. */
function answerHealth({ broker: { up, reason } }: WebMonitor, { access }: Client): HttpResponse {
  if (up) return { status: 200, body: 'ok\n' };
  const why = access === 'none' ? '' : `: ${reason ?? 'connecting'}`;
  return { status: 503, body: `no connection to the broker${why}\n` };
}

/** POST sets the cookie for a bearer token, or renews it. DELETE removes it. */
function answerSession(
  { tokens, tokenHelp, replyWithinMs }: RouteOptions,
  gate: Gate,
  live: LiveStreams,
  { request, client }: Exchange,
): HttpResponse {
  const isEnding = request.method === 'DELETE';
  if (!isEnding && client.name === null && hasBearer(request)) return gate.rejectToken(request);
  // A browser that has deleted its cookie may still have streams open in other tabs.
  if (client.name === null) live.restart(request);
  const { name, access } = isEnding ? gate.anonymous(request) : client;
  return {
    ...json({ schemaVersion: 1, name, access, tokenHelp, replyWithinMs } satisfies Session),
    headers: cookieHeaders(tokens, request, name),
  };
}

function commandRoute(options: RouteOptions): Route['answer'] {
  const { monitor } = options;
  const take = rateLimit(COMMAND_LIMIT.burst, COMMAND_LIMIT.perSecond, () => monitor.wallMs());
  return ({ request, client }) =>
    take(client.name!) ? answerCommand(options, request, client) : tooManyRequests();
}

function traceRoute(monitor: WebMonitor): (queries: Queries, exchange: Exchange) => Answer {
  let running = 0;
  return async (queries, { query, response }) => {
    rejectUnknownParameters(query, ['from', 'to']);
    const span = spanOf(query, monitor.wallMs());
    if (running >= MAX_TRACES_AT_ONCE)
      return refusal(503, 'too many trace exports are running; try again later');
    running += 1;
    try {
      await sendTrace(queries, span, response);
      return null;
    } finally {
      running -= 1;
    }
  };
}

async function answerOutput(
  read: NonNullable<RouteOptions['output']>,
  query: URLSearchParams,
): Promise<HttpResponse> {
  rejectUnknownParameters(query, ['member', 'cursor']);
  const [member, other] = membersOf(query);
  if (member === undefined || other !== undefined)
    throw new ParameterError('specify one member, as in member=r1');
  const output = await read(member, query.get('cursor') ?? '');
  return typeof output === 'string' ? refusal(503, output) : json({ schemaVersion: 1, ...output });
}
