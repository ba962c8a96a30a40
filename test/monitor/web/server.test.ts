/** What the web server gives to whom: files, answers, and nothing to strangers. */

import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Web } from '../../../monitor/web/server.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { START_MS } from '../history/stage.ts';
import { ask, FakeMonitor, pageIn, SCRIPT, someQueries, startTestWeb } from './stage.ts';

const folder = scratchFolder();
const monitor = new FakeMonitor();
let web: Web;
let port = 0;

beforeAll(async () => {
  monitor.queries = someQueries(join(folder, 'history.sqlite'));
  const metrics = async () => ({ type: 'text/plain; version=0.0.4', text: 'roost_up 1\n' });
  web = await startTestWeb(monitor, { files: pageIn(folder), names: ['Hub.Example'], metrics });
  port = web.port;
});
afterAll(() => web.close());

describe('charges', () => {
  it('are limited to a pad or a robot', async () => {
    const padsOf = async (filter: string) => {
      const path = `/api/history/charges?from=${START_MS - 1000}&to=${START_MS + 60_000}${filter}`;
      return Object.keys(JSON.parse((await ask(port, path)).text).pads);
    };
    for (const filter of ['', '&pad=p1', '&robot=r1']) expect(await padsOf(filter)).toEqual(['p1']);
    for (const filter of ['&pad=p9', '&robot=r9']) expect(await padsOf(filter)).toEqual([]);
    expect((await ask(port, '/api/history/charges?member=r1')).status).toBe(400);
  });
});

describe('the page', () => {
  it('is served with headers that allow only its own files to run', async () => {
    const { status, headers, text } = await ask(port, '/');
    expect(status).toBe(200);
    expect(text).toContain('<title>page</title>');
    const policy = String(headers['content-security-policy']);
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self';");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(policy).not.toMatch(/unsafe|\*|https?:/);
    expect(headers['x-content-type-options']).toBe('nosniff');
    expect(headers['referrer-policy']).toBe('same-origin');
    expect(headers['cross-origin-opener-policy']).toBe('same-origin');
    expect(headers['cache-control']).toBe('no-cache');
  });

  it('is compressed if accepted, cached by its hashed name, and not sent twice', async () => {
    const path = '/assets/index-Dw9j1j66.js';
    const packed = await ask(port, path, { headers: { 'accept-encoding': 'br, gzip' } });
    expect(packed.headers['content-encoding']).toBe('gzip');
    expect(packed.headers['cache-control']).toContain('immutable');
    expect(gunzipSync(packed.body).toString()).toBe(SCRIPT);
    expect(packed.body.length).toBeLessThan(SCRIPT.length / 5);
    const plain = await ask(port, path, { headers: { 'accept-encoding': 'gzip;q=0' } });
    expect(plain.text).toBe(SCRIPT);
    const tag = String(plain.headers.etag);
    const again = await ask(port, path, { headers: { 'if-none-match': tag } });
    expect([again.status, again.body.length]).toEqual([304, 0]);
    const head = await ask(port, path, { method: 'HEAD' });
    expect([head.status, head.body.length]).toEqual([200, 0]);
  });

  it.each([
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/%2e%2e/secret.txt',
    '/assets/%2e%2e%2f%2e%2e%2fsecret.txt',
    '/..%5csecret.txt',
    '//etc/passwd',
    '/index.html%00.js',
    '/__proto__',
    '/constructor',
  ])('serves nothing at %s', async (path) => {
    const { status, text } = await ask(port, path);
    expect(status).toBe(404);
    expect(text).not.toContain('not for everybody');
  });

  it('is read-only', async () => {
    const { status, headers } = await ask(port, '/api/state', { method: 'DELETE' });
    expect([status, headers.allow]).toEqual([405, 'GET, HEAD']);
  });
});

describe('the host and origin check', () => {
  it.each(['localhost', '127.0.0.1', '192.168.1.5:8080', '[::1]:8080', 'hub.example:443'])(
    'accepts the host %s',
    async (host) => {
      const { status } = await ask(port, '/', { headers: { host } });
      expect(status).toBe(200);
    },
  );

  it.each([
    'attacker.example',
    'hub.example.attacker.example',
    'localhost.attacker.example',
    'hub',
  ])('rejects the host %s, even if it resolves to the monitor', async (host) => {
    const { status, text } = await ask(port, '/api/state', { headers: { host } });
    expect(status).toBe(403);
    expect(text).not.toContain('"robots"');
  });

  it('rejects a request from another origin', async () => {
    const headers = { host: 'localhost', origin: 'https://attacker.example' };
    expect((await ask(port, '/api/state', { headers })).status).toBe(403);
    const own = { host: 'hub.example', origin: 'https://hub.example' };
    expect((await ask(port, '/', { headers: own })).status).toBe(200);
    const nobody = { host: 'localhost', origin: 'null' };
    expect((await ask(port, '/api/state', { headers: nobody })).status).toBe(403);
  });

  it('accepts its own page behind a proxy that rewrites the host or omits the port', async () => {
    for (const host of ['127.0.0.1:8080', 'hub.example']) {
      const headers = { host, origin: 'https://hub.example:8443' };
      expect((await ask(port, '/', { headers })).status).toBe(200);
    }
  });

  it('logs each rejected name once, with a suggested fix', async () => {
    const reported: string[] = [];
    const other = await startTestWeb(monitor, { onRefused: (reason) => reported.push(reason) });
    const headers = { host: '127.0.0.1:8080', origin: 'https://hub.example' };
    for (let times = 0; times < 3; times += 1) await ask(other.port, '/', { headers });
    for (let n = 0; n < 50; n += 1)
      await ask(other.port, '/', { headers: { host: `h${n}.example` } });
    expect(reported[0]).toContain('--name hub.example');
    expect(reported).toHaveLength(10);
    await other.close();
  });
});

describe('answers', () => {
  it('/healthz reports whether the broker is connected', async () => {
    expect(await ask(port, '/healthz')).toMatchObject({ status: 200, text: 'ok\n' });
    monitor.brokerUp = false;
    const { status, text } = await ask(port, '/healthz');
    monitor.brokerUp = true;
    expect(status).toBe(503);
    expect(text).toMatchInlineSnapshot(`
      "no connection to the broker: gone
      "
    `);
  });

  it('serves the whole view, and metrics if they are enabled', async () => {
    const state = await ask(port, '/api/state', { headers: { 'accept-encoding': 'gzip' } });
    expect(JSON.parse(gunzipSync(state.body).toString()).swarm).toBe('orchard');
    expect(state.headers['cache-control']).toBe('no-store');
    expect((await ask(port, '/metrics')).text).toBe('roost_up 1\n');
    const without = await startTestWeb(monitor);
    expect((await ask(without.port, '/metrics')).status).toBe(404);
    await without.close();
  });

  it("serves the history in the page's format", async () => {
    const get = async (path: string) => JSON.parse((await ask(port, path)).text);
    const span = `from=${START_MS}&to=${START_MS + 30_000}`;
    expect((await get(`/api/history/timeline?${span}`)).stays).toHaveLength(1);
    const around = await get(`/api/history/around?at=${START_MS + 10_000}&window=1500`);
    expect(around.events).toHaveLength(3);
    expect((await get(`/api/history/around?at=${START_MS}&zone=west`)).events).toEqual([]);
    expect((await get(`/api/history/series?${span}&name=battery&member=r1`)).name).toBe('battery');
    expect((await get(`/api/history/commands?${span}`)).commands).toEqual([]);
  });

  it('serves the trace as a file with one event per line', async () => {
    const { text, headers } = await ask(
      port,
      `/api/history/trace?from=${START_MS + 1000}&to=${START_MS + 9000}`,
    );
    expect(headers['content-type']).toBe('application/x-ndjson');
    expect(headers['content-disposition']).toContain('attachment; filename="trace-');
    const lines = text.trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line).second)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it.each([
    'timeline?from=yesterday',
    'timeline?from=2&to=1',
    'timeline?from=1&to=9000000000000',
    'timeline?form=1',
    'around',
    'around?at=1&window=99999999',
    'series?name=speed',
    `series?name=battery&member=${'x'.repeat(65)}`,
    `series?name=battery${'&member=a'.repeat(101)}`,
    'trace?from=-1',
    'trace?at=1',
    'around?at=1e99',
  ])('refuses %s with a reason', async (query) => {
    const { status, text } = await ask(port, `/api/history/${query}`);
    expect(status).toBe(400);
    expect(JSON.parse(text).error).toMatchSnapshot();
  });

  it('reports that there is no history', async () => {
    const bare = await startTestWeb(new FakeMonitor());
    for (const what of ['timeline', 'trace']) {
      const { status, text } = await ask(bare.port, `/api/history/${what}`);
      expect(status).toBe(404);
      expect(text).toMatchInlineSnapshot(
        `"{"schemaVersion":1,"ok":false,"error":"the monitor runs with --history none; restart it without that option to record a history"}"`,
      );
    }
    await bare.close();
  });

  it('reports an internal error to the operator, but not to the client', async () => {
    const faults: unknown[] = [];
    const broken = new FakeMonitor();
    broken.view = () => {
      throw new Error('secret detail');
    };
    const other = await startTestWeb(broken, { onFault: (error) => faults.push(error) });
    const { status, text } = await ask(other.port, '/api/state');
    expect(status).toBe(500);
    expect(text).not.toContain('secret detail');
    expect(String(faults[0])).toContain('secret detail');
    await other.close();
  });
});
