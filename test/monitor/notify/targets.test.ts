/** The notification's format, and its delivery to real servers and processes. */

import { existsSync, readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commandTarget } from '../../../monitor/notify/command-hook.ts';
import { createNotification } from '../../../monitor/notify/notification.ts';
import { isDiscord, webhookTarget } from '../../../monitor/notify/webhook.ts';
import type { AlarmGroup } from '../../../monitor/view/alarm-groups.ts';
import { anyCharacter } from '../../support/any-character.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { until } from '../../support/until.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { alarm } from './stage.ts';

const folder = scratchFolder();
const HOSTILE = `$(touch pwned) \`touch pwned\`; touch pwned "' <!channel> @everyone \0\n\u001b`;

function raised(...groups: AlarmGroup[]) {
  return createNotification({ id: 'n1', event: 'raised', swarm: 'orchard', atMs: 1, groups });
}

const NOTIFICATION = raised({
  cause: alarm('member-alarm:r1', { text: HOSTILE }),
  consequences: [],
});

describe('a notification', () => {
  it('has the cause first, then its consequences and the fix', () => {
    const cause = alarm('member-silent:r1', { effects: ['r3 is waiting'] });
    const { text } = raised({ cause, consequences: [alarm('robot-critical-waiting:r2')] });
    expect(text).toMatchInlineSnapshot(`
      "orchard: text of member-silent:r1
      Critical: text of member-silent:r1
      - r3 is waiting
      - text of robot-critical-waiting:r2
      fix for member-silent:r1"
    `);
  });

  it('mentions no one in a chat', () => {
    expect(NOTIFICATION.text).not.toMatch(/[<@]/);
  });

  it('stays within the limits of ntfy and Discord, whatever the alarms say', async () => {
    const text = fc
      .tuple(fc.string({ unit: anyCharacter }), fc.constantFrom(1, 300))
      .map(([unit, times]) => unit.repeat(times));
    const count = fc.integer({ min: 1, max: 40 });
    const property = fc.property(text, count, (text, length) => {
      const cause = alarm('member-alarm:r1', {
        text,
        mend: text,
        effects: Array(length).fill(text),
      });
      const group = { cause, consequences: Array(length).fill(cause) };
      const notification = raised(...Array(length).fill(group));
      expect(Buffer.byteLength(JSON.stringify(notification))).toBeLessThan(32_000);
      expect(Buffer.byteLength(notification.message)).toBeLessThan(4000);
      expect(notification.text.length).toBeLessThan(1900);
      expect(notification.text.isWellFormed()).toBe(true);
      expect(notification.title).not.toMatch(/\p{Cc}/u);
      expect(notification.alarms.length).toBeGreaterThan(0);
      expect(notification.alarms.length + notification.omittedAlarms).toBe(length);
    });
    await fc.assert(property, { seed: SEED, numRuns: 40 });
  });
});

describe('a webhook', () => {
  function post(url: string, timeoutMs = 60_000) {
    const target = webhookTarget(new URL(url), { label: '', userAgent: 'Roost', timeoutMs });
    return target.send(NOTIFICATION);
  }

  it('receives JSON, the query as written, and the credentials as basic authentication', async () => {
    const { url, requests, received } = await startWebhook();
    expect(await post(`${url.replace('//', '//me:p%2Fw@')}/topic?t={{.title}}`)).toBeNull();
    expect(received).toEqual([NOTIFICATION]);
    expect(requests[0]).toMatchObject({
      ...{ method: 'POST', url: '/topic?t={{.title}}' },
      headers: { 'content-type': 'application/json', authorization: `Basic ${btoa('me:p/w')}` },
    });
  });

  it.each([
    [302, 'misconfigured'],
    [307, 'misconfigured'],
    [400, 'rejected'],
    [401, 'misconfigured'],
    [403, 'misconfigured'],
    [404, 'misconfigured'],
    [429, 'unavailable'],
    [503, 'unavailable'],
  ])('that answers %i is %s, and its reply is not repeated', async (status, kind) => {
    const headers = { location: '/secret', 'retry-after': status === 429 ? '7.0' : '7' };
    const respond = (response: ServerResponse) =>
      response.writeHead(status, 'secret', headers).end('secret');
    const { url, requests } = await startWebhook({ respond });
    const failure = await post(`${url}/secret`);
    expect(failure).toMatchObject({ kind, ...(kind !== 'rejected' && { retryAfterMs: 7000 }) });
    expect(failure!.reason).not.toContain('secret');
    expect(requests).toHaveLength(1);
  });

  it('with an endless reply counts as delivered, and is disconnected', async () => {
    const respond = (response: ServerResponse) => {
      const write = () => response.write(Buffer.alloc(1 << 20));
      response.on('drain', write);
      write();
    };
    const { url, requests } = await startWebhook({ respond });
    expect(await post(url)).toBeNull();
    await until('the connection is closed', () => requests[0]!.socket.destroyed);
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ['hangs', () => {}],
    ['stops in the headers', ({ socket }) => socket!.write('HTTP/1.1 200 OK\r\nx: ')],
    ['disconnects', ({ socket }) => socket!.destroy()],
    ['does not speak HTTP', ({ socket }) => socket!.end('hello\r\n')],
  ])('that %s is unavailable', async (_, respond) => {
    const { url } = await startWebhook({ respond });
    expect(await post(url, 300)).toMatchObject({ kind: 'unavailable' });
  });

  it('that is not listening, or lacks TLS, is unavailable', async () => {
    const refused = await post(`http://127.0.0.1:${await freePort()}/secret`);
    expect(refused).toEqual({ kind: 'unavailable', reason: 'connection refused' });
    const { url } = await startWebhook();
    expect((await post(url.replace('http', 'https')))!.reason).toMatch(/TLS/);
  });
});

describe('a Discord webhook', () => {
  function post(url: string) {
    const target = webhookTarget(new URL(url), { label: '', userAgent: '', format: 'discord' });
    return target.send(NOTIFICATION);
  }

  it.each([
    ['/api/webhooks/1/t', '/api/webhooks/1/t?wait=true'],
    ['/api/v10/webhooks/1/t/?#x', '/api/v10/webhooks/1/t/?wait=true'],
    ['/t?wait=true', '/t?wait=true'],
    ['/t?wait=false&thread_id=2', '/t?wait=true&thread_id=2'],
  ])('at %s is asked to confirm delivery', async (path, expected) => {
    const { url, requests } = await startWebhook();
    expect(await post(url + path)).toBeNull();
    expect(requests[0]!.url).toBe(expected);
  });

  it('is recognized by its host in any format', () => {
    const hosts = ['discord.com', 'Canary.Discord.com.', 'ptb.discordapp.com:443'];
    const all = [...hosts, 'notdiscord.com', 'discord.com.example'];
    expect(all.filter((host) => isDiscord(new URL(`https://${host}`), 'slack'))).toEqual(hosts);
  });

  it.each([
    [401, 'rejected'],
    [403, 'misconfigured'],
    [404, 'rejected'],
    [429, 'unavailable'],
  ])('that answers %i is %s', async (status, kind) => {
    const { url } = await startWebhook({ respond: (response) => response.writeHead(status).end() });
    expect(await post(url)).toMatchObject({ kind });
  });
});

describe('a command', () => {
  function run(command: string, timeoutMs = 60_000, signal?: AbortSignal) {
    const target = commandTarget(command, { label: '', folder, env: process.env, timeoutMs });
    return target.send(NOTIFICATION, signal);
  }
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');

  it('gets the alarm as data, on stdin and in variables', async () => {
    expect(await run('cat > stdin; printf %s "$ROOST_NOTIFY_TITLE" > title')).toBeNull();
    expect(JSON.parse(read('stdin'))).toEqual(NOTIFICATION);
    expect(read('title')).toBe(NOTIFICATION.title);
    expect(await run('printf %s "$ROOST_NOTIFY_CODE" > code')).toBeNull();
    expect(read('code')).toBe('code-of-member-alarm');
    expect(existsSync(join(folder, 'pwned'))).toBe(false);
  });

  it('fails by its exit code, and URLs in its output are hidden', async () => {
    const failure = await run('echo "cannot reach https://host/secret" >&2; exit 7');
    expect(failure).toEqual({
      kind: 'unavailable',
      reason: 'exit code 7: cannot reach https://...',
    });
    expect(await run('./missing')).toMatchObject({ kind: 'misconfigured' });
    expect(await run('sleep 100', 100)).toMatchObject({ reason: 'it did not exit within 0.1 s' });
  });

  it('is not quoted by a syntax error of bash, which is /bin/sh on some systems', async () => {
    const failure = await run(`bash -c 'echo token=secret ('`);
    expect(failure?.reason).toMatch(/syntax error/);
    expect(failure?.reason).not.toMatch(/secret/);
  });

  it('is killed with its children', async () => {
    const closing = new AbortController();
    const outcome = run(
      'sleep 100 & echo $! > pid.new; mv pid.new pid; wait',
      60_000,
      closing.signal,
    );
    await until('the child runs', () => existsSync(join(folder, 'pid')));
    closing.abort();
    expect(await outcome).not.toBeNull();
    const isRunning = () => {
      try {
        return !/\) Z /.test(readFileSync(`/proc/${read('pid').trim()}/stat`, 'utf8'));
      } catch {
        return false;
      }
    };
    await until('the child has ended', () => !isRunning());
  });
});
