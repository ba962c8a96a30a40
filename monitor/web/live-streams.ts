/**
 * The live feed of open pages, as server-sent events, because Safari may not extend an accepted
 * certificate to a WebSocket. Nothing is queued for a slow page: it misses messages and gets a new
 * snapshot once it has caught up. A page whose stream ends normally requests the next one.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { PAGE_HEADER } from '../view/wire.ts';
import type { Client } from './gate.ts';
import type { WebMonitor } from './monitor-port.ts';
import { type HttpResponse, refusal } from './response.ts';

/** Each page may have half a megabyte and a snapshot buffered. */
const MAX_PAGES = 64;
const BEHIND_BYTES = 512 * 1024;
/** A page that has read nothing for this long is disconnected. */
const STALLED_MS = 30_000;
/**
 * A browser opens at most six connections to a server. If its tabs use more than this many, they
 * take turns, so that its other requests and tabs do not wait forever.
 */
const STREAMS_PER_BROWSER = 4;
const TURN_MS = 1000;

interface Page {
  readonly response: ServerResponse;
  /** Null for a program. */
  readonly browser: string | null;
  readonly hasToken: boolean;
  readonly sinceMs: number;
  isBehind: boolean;
}

export class LiveStreams {
  private readonly monitor: WebMonitor;
  private readonly pages = new Set<Page>();
  readonly close: () => void;

  constructor(monitor: WebMonitor) {
    this.monitor = monitor;
    this.close = monitor.listen((text) => this.broadcast(text));
  }

  get count(): number {
    return this.pages.size;
  }

  /** Returns the refusal, or null once the stream has started. */
  open(request: IncomingMessage, response: ServerResponse, { name }: Client): HttpResponse | null {
    if (this.pages.size >= MAX_PAGES)
      return refusal(503, `the monitor already serves ${MAX_PAGES} pages; close one of them`);
    const [browser, sinceMs] = [browserOf(request), this.monitor.wallMs()];
    const page = { response, browser, hasToken: name !== null, sinceMs, isBehind: false };
    response.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store, no-transform',
      // Otherwise, nginx delays messages until its buffer is full.
      'x-accel-buffering': 'no',
    });
    response.setTimeout(STALLED_MS, () => response.destroy());
    response.on('close', () => this.pages.delete(page));
    response.write(eventOf(this.monitor.snapshot()));
    this.pages.add(page);
    return null;
  }

  /** Makes the tabs of the request's browser present their token again. */
  restart(request: IncomingMessage): void {
    const browser = browserOf(request);
    if (browser === null) return;
    for (const page of this.pages) if (page.hasToken && page.browser === browser) this.end(page);
  }

  private broadcast(text: string): void {
    const event = eventOf(text);
    for (const page of this.pages) {
      const { response } = page;
      if (!page.isBehind) {
        page.isBehind = response.writableLength > BEHIND_BYTES;
        if (!page.isBehind) response.write(event);
      } else if (response.writableLength === 0) {
        page.isBehind = false;
        response.write(eventOf(this.monitor.snapshot()));
      }
    }
    this.takeTurns();
  }

  private takeTurns(): void {
    const nowMs = this.monitor.wallMs();
    for (const [browser, tabs] of Map.groupBy(this.pages, (page) => page.browser)) {
      if (browser === null || tabs.length <= STREAMS_PER_BROWSER) continue;
      for (const tab of tabs) if (Math.abs(nowMs - tab.sinceMs) >= TURN_MS) this.end(tab);
    }
  }

  private end(page: Page): void {
    this.pages.delete(page);
    page.response.end();
  }
}

/** Browsers that look alike merely restart their streams more often. */
function browserOf({ socket, headers }: IncomingMessage): string | null {
  const parts = [socket.remoteAddress, headers['x-forwarded-for'], headers['user-agent']];
  return PAGE_HEADER in headers ? parts.join() : null;
}

function eventOf(json: string): Buffer {
  return Buffer.from(`data: ${json}\n\n`);
}
