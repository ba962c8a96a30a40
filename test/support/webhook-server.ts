/** A webhook on loopback that records what it receives. */

import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { Notification } from '../../monitor/notify/notification.ts';

interface WebhookServer {
  /** Without a path. */
  readonly url: string;
  readonly requests: readonly IncomingMessage[];
  readonly received: readonly Notification[];
}

interface WebhookOptions {
  readonly port?: number;
  readonly respond?: (response: ServerResponse) => void;
}

/** Stops when the test ends. */
export async function startWebhook(options: WebhookOptions = {}): Promise<WebhookServer> {
  const { port = 0, respond = (response) => response.end() } = options;
  const requests: IncomingMessage[] = [];
  const received: Notification[] = [];
  const server = createServer(async (request, response) => {
    requests.push(request);
    received.push((await json(request)) as Notification);
    respond(response);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    server.closeAllConnections();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, received };
}
