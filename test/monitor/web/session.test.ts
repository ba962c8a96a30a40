// The cookie that keeps a browser's buttons.

import { expect, onTestFinished, test } from 'vitest';
import { holderBySession } from '../../../monitor/web/session.ts';
import { parseTokens } from '../../../monitor/web/tokens.ts';
import { ask, FakeMonitor, startTestWeb } from './stage.ts';

const TOKEN = 'alice-has-this-token';
const ALICE = `alice ${TOKEN}\n`;
const BOB = 'bob bob-has-another-one\n';
const PAGE = 'http://p1.local:8080';
const OTHER_PORT = 'http://p1.local:1880';

async function monitorWith(tokens: string) {
  const monitor = new FakeMonitor();
  const web = await startTestWeb(monitor, {
    tokens: parseTokens(tokens, 'tokens'),
    names: ['p1.local'],
  });
  onTestFinished(() => web.close());
  const send = (path: string, headers: Record<string, string>, method = 'POST') =>
    ask(web.port, path, {
      method,
      headers: {
        origin: PAGE,
        'x-roost-page': PAGE,
        'content-type': 'application/json',
        ...headers,
      },
      body: path === '/api/command' ? '{"verb":"hold","member":"r1"}' : undefined,
    });
  const setCookie = async (headers: Record<string, string>, method?: string) =>
    (await send('/api/session', headers, method)).headers['set-cookie']?.[0];
  const command = async (headers: Record<string, string>) =>
    (await send('/api/command', headers)).status;
  return { monitor, port: web.port, send, setCookie, command };
}

async function signIn(): Promise<string> {
  const { setCookie } = await monitorWith(BOB + ALICE);
  return (await setCookie({ authorization: `Bearer ${TOKEN}` }))!;
}

const pairOf = (setCookie: string) => setCookie.split(';')[0]!;

test('the cookie is hidden from scripts and other sites, lasts over a year, and is no token', async () => {
  const cookie = await signIn();
  expect(cookie).toMatch(
    /^roost-session-8080=[\w-]{43}; Max-Age=34560000; HttpOnly; SameSite=Strict$/,
  );
  const { command } = await monitorWith(ALICE);
  expect(await command({ authorization: `Bearer ${pairOf(cookie).split('=')[1]}` })).toBe(401);
});

test("the cookie commands in its token's name after a restart, and each visit renews it", async () => {
  const first = await signIn();
  const cookie = `theme=dark; roost-session-8080=planted; ${pairOf(first)}`;
  const { monitor, command, setCookie } = await monitorWith(ALICE + BOB);
  expect(await command({ cookie, authorization: 'Basic cHJveHk6bG9naW4=' })).toBe(200);
  expect(monitor.asked).toMatchObject([{ by: 'alice' }]);
  expect(await setCookie({ cookie })).toBe(first);
  expect(await setCookie({ cookie }, 'DELETE')).toContain('=; Max-Age=0;');
});

test.each([BOB, 'alice alice-has-a-new-token\n'])(
  'the cookie ends with its token: %s',
  async (tokens) => {
    const cookie = pairOf(await signIn());
    const { command, setCookie } = await monitorWith(tokens);
    expect(await command({ cookie })).toBe(401);
    expect(await setCookie({ cookie })).toContain('Max-Age=0');
  },
);

test.each<[string, Record<string, string>]>([
  ['another site', { origin: 'http://example.org' }],
  ['another port', { origin: OTHER_PORT }],
  ['another port that names itself', { origin: OTHER_PORT, 'x-roost-page': OTHER_PORT }],
  ['a form, which cannot set the header', { 'x-roost-page': '' }],
])('the cookie does not count for %s', async (_, headers) => {
  const cookie = pairOf(await signIn());
  const { monitor, command, send } = await monitorWith(ALICE);
  for (const name of ['8080', '1880'])
    expect([401, 403]).toContain(
      await command({ ...headers, cookie: cookie.replace('8080', name) }),
    );
  expect(monitor.asked).toEqual([]);
  const preflight = await send('/api/command', headers, 'OPTIONS');
  expect(Object.keys(preflight.headers).join()).not.toContain('access-control');
});

test("a server on the hub cannot replay a phone's cookie", () => {
  const tokens = parseTokens(ALICE, 'tokens');
  const cookie = `roost-session-8080=${tokens.sessionOf('alice', `${PAGE} encrypted`)}`;
  const from = (remoteAddress: string) => {
    const socket = { remoteAddress, localAddress: '10.0.0.2' };
    const request = { headers: { cookie, 'x-roost-page': PAGE }, socket };
    return holderBySession(tokens, request as never)?.name ?? null;
  };
  expect(['10.0.0.9', '10.0.0.2', '127.0.0.2'].map(from)).toEqual(['alice', null, null]);
});

test('a cookie that has crossed a network unencrypted no longer counts', () => {
  const tokens = parseTokens(ALICE, 'tokens');
  const cookie = `roost-session-8080=${tokens.sessionOf('alice', `${PAGE} remote`)}`;
  const socket = { remoteAddress: '10.0.0.9', localAddress: '10.0.0.2' };
  const request = { headers: { cookie, 'x-roost-page': PAGE }, socket };
  expect(holderBySession(tokens, request as never)).toBeNull();
});

test.each<[string, Record<string, string>, number]>([
  ['the address bar', { host: 'p1.local:8080' }, 200],
  ['a link behind a proxy', { via: '1.1 proxy', referer: `${PAGE}/` }, 200],
  ['a link on another port', { host: 'p1.local:8080', referer: `${OTHER_PORT}/` }, 401],
])('a request from %s can at most read with the cookie', async (_, sent, status) => {
  const headers = { ...sent, cookie: pairOf(await signIn()) };
  const { port } = await monitorWith(ALICE);
  expect((await ask(port, '/api/state', { headers })).status).toBe(status);
  expect((await ask(port, '/api/command', { method: 'POST', headers })).status).toBe(401);
});

test('a wrong token gets no cookie', async () => {
  const { setCookie } = await monitorWith(BOB);
  expect(await setCookie({ authorization: `Bearer ${TOKEN}` })).toBeUndefined();
});
