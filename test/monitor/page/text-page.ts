/** Runs the monitor's page or a report's viewer without a browser, in virtual time, to read its text. */

import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { onTestFinished, vi } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import type { CommandAnswer } from '../../../monitor/view/wire.ts';
import { TextDomNode } from './text-dom.ts';

/** Noon in the local time zone, so that no time of the same morning is shown with a date. */
export const NOW_MS = new Date(2026, 0, 2, 12).getTime();

/** Longer than the page's debouncing. */
const SETTLE_MS = 200;

const scripts = new Map<string, string>();

function scriptOf(entry: string): string {
  const script =
    scripts.get(entry) ??
    buildSync({
      entryPoints: [join(import.meta.dirname, '../../..', entry)],
      bundle: true,
      write: false,
      jsx: 'automatic',
      jsxImportSource: 'preact',
      loader: { '.css': 'empty' },
    }).outputFiles[0]!.text;
  scripts.set(entry, script);
  return script;
}

class Observer {
  observe(): void {}
  disconnect(): void {}
}

/** `globals` are added to the window, and `elements` are the texts of elements by their IDs. */
export async function runPage(
  entry: string,
  globals: object,
  elements: Record<string, string> = {},
) {
  const script = scriptOf(entry);
  vi.useFakeTimers({
    now: NOW_MS,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'Date', 'performance'],
  });
  onTestFinished(() => void vi.useRealTimers());
  const create = (name: string, data = ''): TextDomNode =>
    Object.assign(new TextDomNode(document, name), { data });
  const document: object & { title: string } = Object.assign(new EventTarget(), {
    title: '',
    baseURI: 'http://hub/',
    documentElement: { dataset: {} },
    createElementNS: (_namespace: string, name: string) => create(name),
    createTextNode: (data: unknown) => create('#text', String(data)),
    getElementById: (id: string) => (id in elements ? create('#text', elements[id]) : root),
  });
  const root = create('div');
  const events = new EventTarget();
  const location = { hash: '' };
  const window = {
    document,
    location,
    setTimeout,
    clearTimeout,
    setInterval,
    scrollTo() {},
    devicePixelRatio: 1,
    history: {
      replaceState: (_state: null, _title: string, hash: string) => (location.hash = hash),
    },
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    dispatchEvent: events.dispatchEvent.bind(events),
    matchMedia: () => new EventTarget(),
    getComputedStyle: () => ({}),
    requestAnimationFrame: (draw: () => void) => setTimeout(draw),
    cancelAnimationFrame: clearTimeout,
    ResizeObserver: Observer,
    MutationObserver: Observer,
    ...globals,
  };
  new Function('window', ...Object.keys(window), script)(window, ...Object.values(window));
  const settle = () => vi.advanceTimersByTimeAsync(SETTLE_MS);
  await settle();

  const texts = (selector: string): string[] =>
    root.querySelectorAll(selector).map(({ textContent }) =>
      textContent
        .replace(/\s+/g, ' ')
        .replace(/\b\d\d:\d\d:\d\d\b/g, '<time>')
        .trim(),
    );
  return {
    settle,
    texts,
    text: (selector: string) => texts(selector)[0],
    title: () => document.title,
    async goTo(hash: string) {
      location.hash = hash;
      events.dispatchEvent(new Event('hashchange'));
      await settle();
    },
    /** Sends an event to a matching element, after setting its value. */
    async fire(selector: string, type: string, { value = '', index = 0 } = {}) {
      Object.assign(root.querySelectorAll(selector).at(index)!, { value }).dispatch(type);
      await settle();
    },
  };
}

interface Monitor {
  /** Answers a request below /api/history/. Undefined is an error. */
  readonly history?: (url: URL) => unknown;
  readonly answer?: () => CommandAnswer;
}

/** The monitor's page, connected to a monitor that has sent `view`. */
export async function openMonitor(view: SwarmView, { history, answer }: Monitor = {}) {
  let reading: PromiseWithResolvers<{ value: Uint8Array }> | undefined;
  const read = () => {
    reading = Promise.withResolvers();
    return reading.promise;
  };
  const emit = (message: object) =>
    reading?.resolve({ value: Buffer.from(`data: ${JSON.stringify(message)}\n\n`) });
  let snapshot = { type: 'snapshot', seq: 0, view, commands: true };
  let name: string | null = null;
  let isConnected = true;
  const bodyOf = (url: URL, headers: object): unknown => {
    if (url.pathname === '/api/command') return answer?.();
    if (url.pathname !== '/api/session') return history?.(url);
    if ('authorization' in headers) name = 'owner';
    return { name, access: name ? 'command' : 'read', tokenHelp: '', replyWithinMs: 5000 };
  };
  const page = await runPage('monitor/page/main.tsx', {
    async fetch(url: URL, { headers }: { headers: object }) {
      if (url.pathname === '/api/live') {
        if (isConnected) setTimeout(() => emit(snapshot));
        return { ok: true, body: { getReader: () => ({ read }) } };
      }
      const body = bodyOf(url, headers);
      const text = JSON.stringify(body ?? { error: 'no such history' });
      return { status: body === undefined ? 404 : 200, text: async () => text };
    },
  });
  const show = async (next: SwarmView, commands = true) => {
    snapshot = { ...snapshot, view: next, commands };
    emit(snapshot);
    await page.settle();
  };
  await show(view);
  // The page reconnects after three seconds without a message.
  const timer = setInterval(() => emit({ type: 'tick', atMs: Date.now() }), 1000);
  return {
    ...page,
    show,
    /** Closes the connection, and waits until the page has opened another one. */
    async disconnect() {
      clearInterval(timer);
      isConnected = false;
      reading!.reject(new Error('closed by the test'));
      await vi.advanceTimersByTimeAsync(2000);
    },
  };
}
