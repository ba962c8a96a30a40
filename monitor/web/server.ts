/**
 * The monitor's web server. It checks each request's host, encryption and access, and then serves a
 * route or a file. The files of the page and the manual hold no data, so they need no token.
 */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Gate } from './gate.ts';
import { acceptTls, requireHttps, type TlsIdentity } from './https.ts';
import { LiveStreams } from './live-streams.ts';
import type { PageFiles } from './page-files.ts';
import { ParameterError } from './parameters.ts';
import { checkHostAndOrigin, type HostNames } from './peer.ts';
import { type HttpResponse, refusal, send, setCommonHeaders } from './response.ts';
import { READ_METHODS, type Route, type RouteOptions, routesOf } from './routes.ts';

export interface WebOptions extends RouteOptions {
  /** Null serves only the API, without the page. */
  readonly files: PageFiles | null;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly names: HostNames;
  /** Null serves only this computer. */
  readonly tls: TlsIdentity | null;
  /** Called for an internal error while handling a request. */
  onFault(error: unknown): void;
  /** Called when a host or origin is refused: once per reason, for the first few reasons. */
  onRefused?(reason: string): void;
}

export interface Web {
  readonly port: number;
  readonly routes: ReadonlyMap<string, Route>;
  /** Open pages. */
  pages(): number;
  close(): Promise<void>;
}

const MAX_CONNECTIONS = 1000;
/** Reasons contain names that the client chose, so their number must be bounded. */
const MAX_REPORTED_REFUSALS = 10;

/** Rejects with the system's error if the port is in use. */
export async function startWeb(options: WebOptions): Promise<Web> {
  const { monitor, files, names, tls } = options;
  const live = new LiveStreams(monitor);
  const gate = new Gate(options, () => monitor.wallMs());
  const routes = routesOf(options, gate, live);
  const reported = new Set<string>();
  const refused = (reason: string): string => {
    if (!reported.has(reason) && reported.size < MAX_REPORTED_REFUSALS) options.onRefused?.(reason);
    if (reported.size < MAX_REPORTED_REFUSALS) reported.add(reason);
    return reason;
  };

  /** Null if the response has been written. */
  const answer = async (
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<HttpResponse | null> => {
    const problem = checkHostAndOrigin(request.headers, names);
    if (problem !== null) return refusal(403, refused(problem));
    const url = URL.parse(request.url ?? '/', 'http://monitor');
    if (url === null) return refusal(400, 'invalid URL');
    const route = routes.get(url.pathname);
    const unfit =
      requireHttps(request, url) ?? checkMethod(request, route?.methods ?? READ_METHODS);
    if (unfit !== null) return unfit;
    if (route === undefined)
      return files?.serve(url.pathname, request, response) ? null : refusal(404, 'not found');
    const client = gate.clientOf(request);
    return (
      gate.check(request, client, route.needs) ??
      route.answer({ request, response, query: url.searchParams, client })
    );
  };

  const server = createServer(async (request, response) => {
    response.on('error', () => {}); // the client has disconnected
    setCommonHeaders(response);
    try {
      const found = await answer(request, response);
      if (found !== null) await send(request, response, found);
    } catch (error) {
      const expected = error instanceof ParameterError;
      if (!expected) options.onFault(error);
      if (response.headersSent) return response.destroy();
      const failure = expected
        ? refusal(400, error.message)
        : refusal(500, "internal error; see the monitor's log");
      await send(request, response, failure);
    }
  });
  server.requestTimeout = 15_000;
  server.headersTimeout = 10_000;
  server.maxConnections = MAX_CONNECTIONS;
  const disconnect = tls === null ? () => server.closeAllConnections() : acceptTls(server, tls);

  try {
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(options.port, options.host, resolve);
    });
  } catch (error) {
    live.close();
    throw error;
  }
  const address = server.address();
  return {
    port: typeof address === 'object' && address !== null ? address.port : options.port,
    routes,
    pages: () => live.count,
    async close() {
      live.close();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      disconnect();
      await closed;
    },
  };
}

function checkMethod({ method }: IncomingMessage, allowed: readonly string[]): HttpResponse | null {
  if (allowed.includes(method ?? '')) return null;
  const headers = { allow: allowed.join(', ') };
  return { ...refusal(405, `method not allowed; use ${allowed.join(' or ')}`), headers };
}
