/** One HTTP request to an owner's URL. A failure's reason has only error codes, as URLs are secrets. */

import type { IncomingHttpHeaders } from 'node:http';
import type { TcpSocketConnectOpts } from 'node:net';
import type { Failure } from './outbox.ts';

export interface HttpOptions {
  readonly userAgent: string;
  readonly timeoutMs?: number;
  readonly tcp?: Partial<TcpSocketConnectOpts>;
}

export interface Request {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly json?: object;
  readonly headers?: Readonly<Record<string, string>>;
  /** Without it, the body of the reply is never read, so its size does not matter. */
  readonly readsBody?: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface Reply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

const MAX_BODY_LENGTH = 64 * 1024;
/** For the whole exchange, however slowly the bytes arrive. */
const TIMEOUT_MS = 20_000;

const NETWORK_ERRORS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'the server closed the connection without a reply',
  ENOTFOUND: 'host not found',
  EAI_AGAIN: 'the hostname cannot be resolved',
  EHOSTUNREACH: 'host unreachable',
  ENETUNREACH: 'network unreachable',
  EPROTO: 'TLS handshake failed; check whether the URL should start with http://',
};

/** A user name and password in `url` are sent as basic authentication. */
export function exchange(
  url: URL,
  { method, json, headers: own, readsBody, signal }: Request,
  { userAgent, tcp, timeoutMs = TIMEOUT_MS }: HttpOptions,
): Promise<Reply | Failure> {
  const content = json && Buffer.from(JSON.stringify(json));
  const headers = {
    ...(content && { 'content-type': 'application/json', 'content-length': content.length }),
    'user-agent': userAgent,
    connection: 'close',
    ...own,
  };
  const outcome = Promise.withResolvers<Reply | Failure>();
  // Loaded on first use, because `roost check` opens the targets but sends nothing.
  const { request: open } =
    url.protocol === 'https:'
      ? process.getBuiltinModule('node:https')
      : process.getBuiltinModule('node:http');
  const request = open(url, { ...tcp, method, headers, signal });
  const finish = (result: Reply | Failure): void => {
    clearTimeout(timer);
    outcome.resolve(result);
    request.destroy();
  };
  const fail = (reason: string): void => finish({ kind: 'unavailable', reason });
  const timer = setTimeout(fail, timeoutMs, `no reply within ${timeoutMs / 1000} s`);
  request.on('response', (response) => {
    let body = '';
    const end = (): void =>
      finish({ status: response.statusCode ?? 0, headers: response.headers, body });
    response.on('error', (error) => fail(describeError(error)));
    if (!readsBody) return end();
    response.setEncoding('utf8').on('end', end);
    response.on('data', (chunk: string) => {
      body += chunk;
      if (body.length > MAX_BODY_LENGTH) end();
    });
  });
  request.on('error', (error) => fail(describeError(error)));
  request.end(content);
  return outcome.promise;
}

function describeError({ code = 'unknown error' }: NodeJS.ErrnoException): string {
  if (Object.hasOwn(NETWORK_ERRORS, code)) return NETWORK_ERRORS[code]!;
  if (/CERT|SIGNATURE/.test(code))
    return `its TLS certificate is not trusted (${code}); for a private CA, set NODE_EXTRA_CA_CERTS`;
  return code.startsWith('HPE_') ? `the reply is not valid HTTP (${code})` : code;
}
