/** The heartbeat that notices a robot's computer which hangs with its connection open. */

import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import { openWebSocket } from '../../../hardware/ros2/web-socket.ts';

const PING_EVERY_MS = 5000;

test('the connection stays open while pings are answered, and closes after one is missed', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, autoPong: false });
  onTestFinished(() => {
    vi.useRealTimers();
    for (const client of server.clients) client.terminate();
    server.close();
  });
  await once(server, 'listening');
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const events = new EventTarget();
  const reasons: string[] = [];
  const opened = Promise.all([once(server, 'connection'), once(events, 'open')]);
  openWebSocket(url, {
    onOpen: () => events.dispatchEvent(new Event('open')),
    onText: () => events.dispatchEvent(new Event('text')),
    onClosed(reason) {
      reasons.push(reason.replace(url, 'URL'));
      events.dispatchEvent(new Event('closed'));
    },
  });
  const peer: WebSocket = (await opened)[0][0];
  const closed = once(events, 'closed');

  for (let ping = 0; ping < 3; ping += 1) {
    vi.advanceTimersByTime(PING_EVERY_MS);
    await Promise.race([once(peer, 'ping'), closed]);
    peer.pong();
    // Frames arrive in order, so the pong has been read when this text has.
    peer.send('{}');
    await Promise.race([once(events, 'text'), closed]);
  }
  expect(reasons).toEqual([]);

  vi.advanceTimersByTime(2 * PING_EVERY_MS);
  await closed;
  expect(reasons).toMatchInlineSnapshot(`
    [
      "no connection to rosbridge at URL: it stopped responding",
    ]
  `);
  expect(vi.getTimerCount()).toBe(0);
});
