import { beforeEach, describe, expect, test } from 'vitest';
import {
  CONNECTING,
  LiveFeed,
  type LiveStatus,
  type SocketListener,
} from '../../../monitor/page/live.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import type { HistoryEvent, MonitorMessage } from '../../../monitor/view/wire.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';

const MONITOR_MS = 1_800_000_000_000;

/** A feed in a world where time passes when the test says so. */
class Stage {
  monoMs = 5000;
  readonly sockets: { listener: SocketListener; closed: boolean; openedMs: number }[] = [];
  readonly statuses: LiveStatus[] = [];
  readonly views: SwarmView[] = [];
  readonly events: HistoryEvent[] = [];
  commands: boolean | null = null;
  randomValue = 1;
  asleepMs = 0;
  readonly feed: LiveFeed;
  private timers: { atMs: number; act: () => void }[] = [];

  constructor() {
    this.feed = new LiveFeed(
      {
        open: (listener) => {
          const socket = { listener, closed: false, openedMs: this.monoMs };
          this.sockets.push(socket);
          return {
            close: () => {
              socket.closed = true;
            },
          };
        },
        monoMs: () => this.monoMs,
        wallMs: () => 77 + this.asleepMs,
        random: () => this.randomValue,
        later: (afterMs, act) => {
          this.timers.push({ atMs: this.monoMs + afterMs, act });
        },
      },
      {
        onView: (view) => this.views.push(view),
        onCommands: (taken) => {
          this.commands = taken;
        },
        onLive: (live) => this.statuses.push(live),
        onEvents: (events) => this.events.push(...events),
      },
    );
    this.feed.start();
  }

  get socket() {
    return this.sockets.at(-1)!;
  }

  get live(): LiveStatus {
    return this.statuses.at(-1)!;
  }

  hear(message: MonitorMessage | string): void {
    this.socket.listener.onMessage(typeof message === 'string' ? message : JSON.stringify(message));
  }

  pass(ms: number): void {
    const endMs = this.monoMs + ms;
    for (;;) {
      const next = this.timers
        .filter(({ atMs }) => atMs <= endMs)
        .sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.timers = this.timers.filter((timer) => timer !== next);
      this.monoMs = next.atMs;
      next.act();
    }
    this.monoMs = endMs;
  }
}

const view = fakeSwarm({ robots: 3, nowMs: MONITOR_MS });
const snapshot = (seq: number, sentView = view): MonitorMessage => ({
  type: 'snapshot',
  seq,
  view: sentView,
  commands: true,
});
const tick = (atMs: number): MonitorMessage => ({ type: 'tick', atMs });
const battery = (seq: number, percent: number): MonitorMessage => ({
  type: 'delta',
  seq,
  atMs: MONITOR_MS,
  robots: { r1: { ...view.robots.r1!, battery: percent } },
});

describe('the link to the monitor', () => {
  let stage: Stage;
  beforeEach(() => {
    stage = new Stage();
  });

  test("is not live before the monitor's first message", () => {
    expect(stage.live).toEqual({ up: false, sinceMs: 77, why: CONNECTING });
    expect(stage.views).toEqual([]);
  });

  test("becomes live with a snapshot, and uses the monitor's clock", () => {
    stage.hear(snapshot(10));
    expect(stage.views).toEqual([view]);
    expect(stage.live).toEqual({ up: true, sinceMs: MONITOR_MS, why: null });
    expect(stage.commands).toBe(true);
    stage.pass(1500);
    expect(stage.feed.nowMs()).toBe(MONITOR_MS + 1500);
  });

  test('applies deltas in their order', () => {
    stage.hear(snapshot(10));
    stage.hear(battery(11, 50));
    stage.hear(battery(12, 51));
    expect(stage.views.map(({ robots }) => robots.r1!.battery)).toEqual([
      view.robots.r1!.battery,
      50,
      51,
    ]);
    expect(stage.sockets).toHaveLength(1);
  });

  test('resynchronizes when a delta is missing, and does not apply the later one', () => {
    stage.hear(snapshot(10));
    stage.hear(battery(12, 50));
    expect(stage.views).toHaveLength(1);
    expect(stage.live.up).toBe(false);
    expect(stage.socket.closed).toBe(true);
    stage.pass(250);
    expect(stage.sockets).toHaveLength(2);
    stage.hear(snapshot(12));
    expect(stage.live.up).toBe(true);
  });

  test('resynchronizes when a delta arrives twice', () => {
    stage.hear(snapshot(10));
    stage.hear(battery(11, 50));
    stage.hear(battery(11, 50));
    expect(stage.live.up).toBe(false);
  });

  test('accepts no delta before the snapshot of the current connection', () => {
    stage.hear(snapshot(10));
    stage.socket.listener.onClose('gone');
    stage.pass(250);
    stage.hear(battery(11, 50));
    expect(stage.views).toHaveLength(1);
    expect(stage.live.up).toBe(false);
  });

  test('is not live after three silent seconds, dated from the last message', () => {
    stage.hear(snapshot(10));
    stage.pass(1000);
    stage.hear(tick(MONITOR_MS + 1000));
    stage.pass(3000);
    expect(stage.live.up).toBe(true);
    stage.pass(600);
    expect(stage.live).toMatchObject({ up: false, sinceMs: MONITOR_MS + 1000 });
    expect(stage.live.why).toMatchInlineSnapshot(`"the monitor is not responding"`);
    expect(stage.sockets[0]!.closed).toBe(true);
  });

  test('retries if it receives ticks but no snapshot', () => {
    for (let second = 1; second <= 5; second += 1) {
      stage.pass(1000);
      stage.hear(tick(MONITOR_MS + second * 1000));
    }
    expect(stage.sockets.length).toBeGreaterThan(1);
    stage.hear(snapshot(1));
    expect(stage.live.up).toBe(true);
  });

  test('is not live after a sleep in which the monotonic clock stood still', () => {
    stage.hear(snapshot(10));
    stage.asleepMs = 3_600_000;
    stage.pass(500);
    expect(stage.live.up).toBe(false);
    expect(stage.live.sinceMs).toBe(MONITOR_MS);
  });

  test('stays live for as long as the monitor ticks', () => {
    stage.hear(snapshot(10));
    for (let second = 1; second <= 20; second += 1) {
      stage.pass(1000);
      stage.hear(tick(MONITOR_MS + second * 1000));
    }
    expect(stage.statuses.filter(({ up }) => up)).toHaveLength(1);
    expect(stage.live.up).toBe(true);
  });

  test('keeps the start time of an outage across failed attempts', () => {
    stage.hear(snapshot(10));
    for (let attempt = 0; attempt < 5; attempt += 1) {
      stage.socket.listener.onClose('the monitor does not answer');
      stage.pass(10_000);
    }
    expect(stage.live.sinceMs).toBe(MONITOR_MS);
    expect(stage.live.why).toBe('the monitor does not answer');
  });

  test('retries with a backoff that doubles up to ten seconds, half of it jitter', () => {
    const waits = (randomValue: number) => {
      const other = new Stage();
      other.randomValue = randomValue;
      return Array.from({ length: 8 }, () => {
        const beforeMs = other.monoMs;
        const { length } = other.sockets;
        other.socket.listener.onClose('gone');
        while (other.sockets.length === length) other.pass(1);
        return other.monoMs - beforeMs;
      });
    };
    expect(waits(1)).toEqual([250, 500, 1000, 2000, 4000, 8000, 10_000, 10_000]);
    expect(waits(0)).toEqual([125, 250, 500, 1000, 2000, 4000, 5000, 5000]);
  });

  test('resets the backoff after a success', () => {
    for (let attempt = 0; attempt < 6; attempt += 1) {
      stage.socket.listener.onClose('gone');
      stage.pass(10_000);
    }
    stage.hear(snapshot(3));
    const { length } = stage.sockets;
    stage.socket.listener.onClose('gone');
    stage.pass(250);
    expect(stage.sockets).toHaveLength(length + 1);
  });

  test('ignores messages from an abandoned connection', () => {
    stage.hear(snapshot(10));
    const old = stage.socket;
    old.listener.onClose('gone');
    old.listener.onMessage(JSON.stringify(battery(11, 50)));
    old.listener.onClose('gone again');
    expect(stage.views).toHaveLength(1);
    stage.pass(250);
    expect(stage.sockets).toHaveLength(2);
    stage.pass(100);
    expect(stage.sockets).toHaveLength(2);
  });

  test('is not live while the monitor responds but has no broker', () => {
    const broker = { up: false, sinceMs: MONITOR_MS - 9000, reason: 'ECONNREFUSED' };
    stage.hear(snapshot(10));
    stage.hear({ type: 'delta', seq: 11, atMs: MONITOR_MS, broker });
    expect(stage.live).toMatchObject({ up: false, sinceMs: MONITOR_MS - 9000 });
    expect(stage.live.why).toMatchInlineSnapshot(`"the monitor is not connected to the broker"`);
    stage.hear({
      type: 'delta',
      seq: 12,
      atMs: MONITOR_MS + 2000,
      broker: { up: true, sinceMs: MONITOR_MS + 2000, reason: null },
    });
    expect(stage.live).toEqual({ up: true, sinceMs: MONITOR_MS + 2000, why: null });
  });

  test.each(['not json', '7', 'null', '{}', '[]'])('does not trust %s', (text) => {
    stage.hear(snapshot(10));
    stage.hear(text);
    expect(stage.live.up).toBe(false);
    expect(stage.socket.closed).toBe(true);
  });

  test('forwards events, and ignores unknown messages from a newer monitor', () => {
    stage.hear(snapshot(10));
    stage.hear('{"type":"weather","rain":true}');
    const event = {
      id: 1,
      atMs: MONITOR_MS,
      from: 'r1',
      event: 'enter',
      pad: 'p1',
      what: {},
    } as const;
    stage.hear({ type: 'events', events: [event] });
    expect(stage.events).toEqual([event]);
    expect(stage.live.up).toBe(true);
  });
});
