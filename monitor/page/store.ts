/**
 * The state shared by the page's views: the swarm, the live status, the monitor's clock and its API.
 */

import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { SwarmView } from '../view/view.ts';
import type { HistoryEvent } from '../view/wire.ts';
import { access } from './access.ts';
import { errorOf } from './command-answer.ts';
import {
  CONNECTING,
  LiveFeed,
  type LiveStatus,
  NO_BROKER,
  NOT_RESPONDING,
  type SocketListener,
} from './live.ts';

const DATA = 'data: ';
const LOST = 'the connection to the monitor was lost';

const view = signal<SwarmView | null>(null);
const commands = signal(false);
const reconnects = signal(0);
let wasDown = false;
const listeners = new Set<(events: readonly HistoryEvent[]) => void>();
const live = signal<LiveStatus>({ up: false, sinceMs: Date.now(), why: CONNECTING });
const feed = new LiveFeed(
  {
    open: openStream,
    monoMs: () => performance.now(),
    wallMs: () => Date.now(),
    random: () => Math.random(),
    later(afterMs, act) {
      window.setTimeout(act, afterMs);
    },
  },
  {
    onView(next) {
      view.value = next;
      if (!wasDown) return;
      wasDown = false;
      reconnects.value += 1;
      // A monitor that has restarted may have other tokens.
      void access.renew();
    },
    onCommands(taken) {
      commands.value = taken;
    },
    onLive(next) {
      live.value = next;
      wasDown ||= !next.up && next.why !== CONNECTING && next.why !== NO_BROKER;
    },
    onEvents(events) {
      for (const listener of listeners) listener(events);
    },
  },
);
const nowMs = signal(feed.nowMs());
feed.start();
const token = computed(() => access.session.value && (access.session.value.name ?? ''));
let tokenBefore: string | null = null;
// The open stream was granted to the previous token.
effect(() => {
  if (tokenBefore !== null) untracked(() => feed.restart());
  tokenBefore = token.value;
});
effect(() => {
  if (access.isLocked.value) view.value = null;
});
window.setInterval(() => {
  nowMs.value = feed.nowMs();
}, 1000);

export const store = {
  view: view as ReadonlySignal<SwarmView | null>,
  live: live as ReadonlySignal<LiveStatus>,
  /** The monitor's clock, updated about once a second. */
  nowMs: nowMs as ReadonlySignal<number>,
  /** Whether this monitor takes commands from pages, given a token. */
  commands: commands as ReadonlySignal<boolean>,
  /** Increases when the monitor is back after an outage, so that views repeat their requests. */
  reconnects: reconnects as ReadonlySignal<number>,
  /** Subscribes to live events. Returns a function that unsubscribes. */
  onEvents(listener: (events: readonly HistoryEvent[]) => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  },
  /** GETs a path such as `api/history/timeline?from=...`. Errors have user-facing messages. */
  async get<T>(path: string): Promise<T> {
    const reply = await access.request(path);
    if (reply === null) throw new Error(NOT_RESPONDING);
    if (reply.status === 200) return JSON.parse(reply.text) as T;
    throw new Error(errorOf(reply.text) ?? `the monitor returned HTTP ${reply.status}`);
  },
};

/**
 * Selects part of the swarm view. The component re-renders only when the selected value changes.
 *
 * `deps` must list everything that `select` uses besides the view. The computed signal keeps its
 * first `select`, so unlisted props would go stale.
 */
export function useView<T>(select: (view: SwarmView | null) => T, deps: unknown[] = []): T {
  return useMemo(() => computed(() => select(view.value)), deps).value;
}

/** For work on all members: the component re-renders once a second, and not on every delta. */
export function useViewEachSecond(): SwarmView | null {
  void nowMs.value;
  return view.peek();
}

/** Reads the monitor's server-sent events. `EventSource` could send no token and report no status. */
function openStream(listener: SocketListener): { close(): void } {
  const closed = new AbortController();
  void follow(listener, closed.signal).then((why) => listener.onClose(why));
  return { close: () => closed.abort() };
}

/** Resolves to the reason why the feed has ended. */
async function follow(listener: SocketListener, signal: AbortSignal) {
  try {
    // The monitor ends a stream normally to make the page request the next one.
    for (;;) {
      const response = await access.fetch('api/live', { signal }).catch(() => null);
      if (response === null) return NOT_RESPONDING;
      if (!response.ok) return errorOf(await response.text()) ?? NOT_RESPONDING;
      if ((await readEvents(response, listener)) === 0) return LOST;
    }
  } catch {
    return LOST;
  }
}

/** Resolves to the number of events. */
async function readEvents({ body }: Response, listener: SocketListener): Promise<number> {
  const reader = body!.getReader();
  const decoder = new TextDecoder();
  let [count, unfinished] = [0, ''];
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return count;
    const lines = decoder.decode(value, { stream: true }).split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop()!;
    for (const line of lines.filter((one) => one.startsWith(DATA))) {
      count += 1;
      listener.onMessage(line.slice(DATA.length));
    }
  }
}

/** The props that the shell passes to each lazily loaded view. */
export interface ViewProps {
  /** The part of the address after `?`. */
  readonly query?: string;
}
