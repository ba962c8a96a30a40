/**
 * The WebSockets of open pages. All get the same serialized messages. Nothing is queued for a slow
 * page: it misses messages and gets a new snapshot once it has caught up.
 */

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { WebMonitor } from './monitor-port.ts';

/** Each page may have half a megabyte and a snapshot buffered. */
const MAX_PAGES = 64;
/** Pages send no messages. */
const MAX_PAYLOAD_BYTES = 1024;
/** A page is behind above the first buffer size, and has caught up below the second. */
const BEHIND_BYTES = 512 * 1024;
const CAUGHT_UP_BYTES = 16 * 1024;
const PING_EVERY_MS = 15_000;

interface Page {
  readonly socket: WebSocket;
  behind: boolean;
  /** Whether the page answered the last ping. */
  alive: boolean;
}

export class LiveSockets {
  private readonly monitor: WebMonitor;
  // Deltas are small and the monitor is local, so compression would cost more than it saves.
  private readonly server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_PAYLOAD_BYTES,
    perMessageDeflate: false,
    clientTracking: false,
  });
  private readonly pages = new Set<Page>();
  private readonly stopListening: () => void;
  private readonly pinging: NodeJS.Timeout;

  constructor(monitor: WebMonitor) {
    this.monitor = monitor;
    this.stopListening = monitor.listen((text) => this.say(text));
    this.pinging = setInterval(() => this.ping(), PING_EVERY_MS);
    this.pinging.unref();
  }

  get count(): number {
    return this.pages.size;
  }

  /** The caller has already checked the request's host and origin. */
  upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    if (this.pages.size >= MAX_PAGES) {
      stream.end('HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\n\r\n');
      return;
    }
    this.server.handleUpgrade(request, stream, head, (socket) => this.open(socket));
  }

  close(): void {
    this.stopListening();
    clearInterval(this.pinging);
    for (const { socket } of this.pages) socket.close(1001, 'the monitor was stopped');
    for (const { socket } of this.pages) socket.terminate();
    this.server.close();
  }

  private open(socket: WebSocket): void {
    const page: Page = { socket, behind: false, alive: true };
    this.pages.add(page);
    socket.on('close', () => this.pages.delete(page));
    socket.on('error', () => {}); // close follows
    socket.on('pong', () => {
      page.alive = true;
    });
    socket.send(this.monitor.snapshot());
  }

  private say(text: string): void {
    let snapshot: string | null = null;
    for (const page of this.pages) {
      const { socket } = page;
      if (socket.readyState !== socket.OPEN) continue;
      if (page.behind) {
        if (socket.bufferedAmount > CAUGHT_UP_BYTES) continue;
        page.behind = false;
        snapshot ??= this.monitor.snapshot();
        socket.send(snapshot);
      } else if (socket.bufferedAmount > BEHIND_BYTES) page.behind = true;
      else socket.send(text);
    }
  }

  private ping(): void {
    for (const page of this.pages) {
      if (!page.alive) page.socket.terminate();
      page.alive = false;
      page.socket.ping();
    }
  }
}
