/** Which clients on the monitor's own computer may read and command. */

import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { WebOptions } from '../../../monitor/web/server.ts';
import { parseTokens } from '../../../monitor/web/tokens.ts';
import { openFeed } from '../../support/live-feed.ts';
import { until } from '../../support/until.ts';
import { ask, FakeMonitor, startTestWeb } from './stage.ts';

const [OWNER, WALL] = ['the-token-of-the-owner', 'the-token-of-the-wall'];
const tokens = parseTokens(`owner ${OWNER}\nwall ${WALL} read-only\n`, 'tokens');
const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

async function start(options: Partial<WebOptions> = {}) {
  const monitor = new FakeMonitor();
  const output = async () => ({ lines: [], cursor: '' }) as never;
  const web = await startTestWeb(monitor, { tokens, names: ['p1.local'], output, ...options });
  onTestFinished(() => web.close());
  const status = async (headers: Record<string, string> = {}, path = '/api/state') =>
    (await ask(web.port, path, { headers })).status;
  return { monitor, web, status };
}

test.each(['localhost:8080', '127.0.0.1', '[::1]:8080'])(
  'a local client reads %s without a token',
  async (host) => {
    expect(await (await start()).status({ host })).toBe(200);
  },
);

test.each<Record<string, string>>([
  { host: 'p1.local' },
  { host: '192.168.1.5' },
  { 'x-forwarded-for': '192.168.1.9' },
  { 'x-forwarded-for': '127.0.0.1' },
  { 'x-forwarded-proto': 'https' },
  { 'x-real-ip': '192.168.1.9' },
  { forwarded: 'for=192.168.1.9' },
  { via: '1.1 Caddy' },
  { 'x-roost-page': 'https://p1.local' },
])('a request that a proxy has forwarded with %j needs a token', async (headers) => {
  const { status } = await start();
  expect([await status(headers), await status({ ...headers, ...bearer(WALL) })]).toEqual([
    401, 200,
  ]);
});

test("a request from nginx's default proxy_pass needs a token", async () => {
  const { port } = (await start()).web;
  const socket = connect(port, '127.0.0.1');
  socket.write(`GET /api/state HTTP/1.0\r\nHost: 127.0.0.1:${port}\r\nConnection: close\r\n\r\n`);
  expect(await text(socket)).toMatch(/^HTTP\/1\.1 401 /);
});

test('every request needs a token once a proxy is declared', async () => {
  const { status } = await start({ mayBeProxied: true });
  expect([await status(), await status(bearer('x')), await status(bearer(WALL))]).toEqual([
    401, 401, 200,
  ]);
});

test('a monitor without tokens shows a proxy nothing', async () => {
  const { status } = await start({ tokens: null });
  expect(await status({ via: '1.1 proxy', ...bearer(OWNER) })).toBe(401);
});

test("a read-only token and its cookie neither command nor read a program's output", async () => {
  const { monitor, web, status } = await start({ mayBeProxied: true });
  const page = { 'x-roost-page': 'https://p1.local', 'content-type': 'application/json' };
  const post = (path: string, headers: object, body?: string) =>
    ask(web.port, path, { method: 'POST', headers: { ...page, ...headers }, body });
  const session = await post('/api/session', bearer(WALL));
  expect(JSON.parse(session.text)).toMatchObject({ name: 'wall', access: 'read' });
  const cookie = { ...page, cookie: session.headers['set-cookie']![0]!.split(';')[0]! };
  for (const headers of [bearer(WALL), cookie]) {
    expect(await status(headers)).toBe(200);
    expect(await status(headers, '/api/output?member=r1')).toBe(403);
    expect((await post('/api/command', headers, '{"verb":"hold","member":"r1"}')).status).toBe(403);
  }
  expect(monitor.asked).toEqual([]);
  expect(await status(bearer(OWNER), '/api/output?member=r1')).toBe(200);
});

test('/healthz gives its reason only to a client that may read', async () => {
  const { monitor, web } = await start({ mayBeProxied: true });
  monitor.brokerUp = false;
  const [open, read] = [
    await ask(web.port, '/healthz'),
    await ask(web.port, '/healthz', { headers: bearer(WALL) }),
  ];
  expect([open.status, read.status]).toEqual([503, 503]);
  expect([open, read].map((one) => one.text.includes(monitor.broker.reason!))).toEqual([
    false,
    true,
  ]);
});

test('a browser that has lost its token loses its open streams, and no other client does', async () => {
  const { web } = await start({ mayBeProxied: true });
  const browser = (name: string) => ({ 'x-roost-page': 'https://p1.local', 'user-agent': name });
  const [ended] = await Promise.all(
    [browser('one'), browser('two'), {}].map((headers) =>
      openFeed(`http://127.0.0.1:${web.port}/`, () => {}, { ...headers, ...bearer(OWNER) }),
    ),
  );
  await ask(web.port, '/api/session', { method: 'POST', headers: browser('one') });
  await until('the stream has ended', () => ended!.complete);
  expect(web.pages()).toBe(2);
});

test.each(['readonly', 'READ-ONLY', 'read-only # wall', 'read only'])(
  'a token followed by "%s" is refused, and never commands',
  (word) => {
    expect(() => parseTokens(`wall ${WALL} ${word}\n`, 'tokens')).toThrow('tokens:1');
  },
);
