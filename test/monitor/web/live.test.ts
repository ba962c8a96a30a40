/** The live feed: a snapshot first, then what the monitor says; a slow page costs nobody else anything. */

import { connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Web } from '../../../monitor/web/server.ts';
import { openFeed } from '../../support/live-feed.ts';
import { until } from '../../support/until.ts';
import { FakeMonitor, startTestWeb } from './stage.ts';

let monitor: FakeMonitor;
let web: Web;

beforeEach(async () => {
  monitor = new FakeMonitor();
  web = await startTestWeb(monitor, { names: ['hub.example'] });
});
afterEach(() => web.close());

async function open(headers: Record<string, string> = {}) {
  const texts: string[] = [];
  const url = `http://127.0.0.1:${web.port}/`;
  return { texts, response: await openFeed(url, (text) => texts.push(text), headers) };
}

describe('an open page', () => {
  it('receives a snapshot, and then every message', async () => {
    const page = await open();
    await until('a snapshot', () => page.texts.length === 1);
    expect(JSON.parse(page.texts[0]!)).toMatchObject({ type: 'snapshot', commands: true });
    expect(web.pages()).toBe(1);
    monitor.say('{"type":"tick","atMs":1}');
    await until('a tick', () => page.texts.length === 2);
    expect(page.texts[1]).toBe('{"type":"tick","atMs":1}');
    page.response.destroy();
    await until('it is forgotten', () => web.pages() === 0);
  });

  it("must have the monitor's own origin", async () => {
    const pages = await Promise.all([
      open({ origin: `http://127.0.0.1:${web.port}` }),
      open({ origin: 'https://other.example' }),
      open({ origin: 'http://other.example', host: 'other.example' }),
    ]);
    expect(pages.map(({ response }) => response.statusCode)).toEqual([200, 403, 403]);
  });

  it('is refused once 64 are open', async () => {
    for (let count = 0; count < 64; count += 1) await open();
    expect((await open()).response.statusCode).toBe(503);
  });
});

it("a browser's tabs take turns once they would use up its connections", async () => {
  const tab = (browser: string) =>
    open({ 'x-roost-page': `http://127.0.0.1:${web.port}`, 'user-agent': browser });
  const openAfterATurn = () => {
    monitor.nowMs += 1000;
    monitor.say('{"type":"tick"}');
    return web.pages();
  };
  const tabs = await Promise.all([1, 2, 3, 4].map(() => tab('one')));
  await Promise.all([tab('another'), ...[1, 2, 3, 4, 5].map(() => open())]);
  expect(openAfterATurn()).toBe(10);
  await tab('one');
  expect(openAfterATurn()).toBe(6);
  await until('they end normally', () => tabs.every(({ response }) => response.complete));
});

describe('a page that does not read', () => {
  it('skips messages without blocking others, and gets a snapshot when it resumes', async () => {
    const slow = await open();
    const quick = await open();
    await until('snapshots', () => slow.texts.length + quick.texts.length === 2);
    slow.response.pause();
    const filling = 'x'.repeat(50_000);
    const count = 400;
    // 20 MB: far more than sockets hold.
    for (let n = 0; n < count; n += 1) {
      monitor.say(JSON.stringify({ type: 'events', n, filling }));
      // The quick page must not fall behind too, however slow the machine is.
      if (n % 10 === 9) await until('the quick one keeps up', () => quick.texts.length > n + 1);
    }
    const before = monitor.snapshots;
    slow.response.resume();
    await until(
      'the slow one has caught up',
      () => {
        monitor.say('{"type":"tick"}');
        return slow.texts.at(-1) === '{"type":"tick"}' && monitor.snapshots > before;
      },
      15_000,
    );
    const missed = count - slow.texts.filter((text) => text.includes('filling')).length;
    expect(missed).toBeGreaterThan(100);
    const types = slow.texts.map((text) => JSON.parse(text).type);
    expect(types.lastIndexOf('snapshot')).toBeGreaterThan(types.lastIndexOf('events'));
    expect(quick.texts.filter((text) => text.includes('"snapshot"'))).toHaveLength(1);
  });
});

describe('the server', () => {
  it('survives malformed input', async () => {
    const malformed = connect(web.port, '127.0.0.1');
    malformed.on('error', () => {}).resume();
    malformed.write('\x16\x03\x01\x02nonsense\r\n\r\n');
    await until('it is closed', () => malformed.closed);
    const page = await open();
    await until('a snapshot', () => page.texts.length === 1);
  });

  it('shuts down gracefully while pages are open', async () => {
    const page = await open();
    await until('a snapshot', () => page.texts.length === 1);
    await web.close();
    await until('it is closed', () => page.response.destroyed);
  });
});
