/**
 * The page's connection to the monitor: one stream with a snapshot and deltas, and a status that
 * says whether the view is live.
 *
 * A hung monitor, a sleeping laptop and a lost network all show up as silence. The monitor sends something
 * every second, so after three silent seconds the view is not live. A missed delta causes a
 * reconnect, which brings a new snapshot. Time and the socket are injected, so this needs no
 * browser.
 */

import { applyDelta } from '../view/apply.ts';
import type { SwarmView } from '../view/view.ts';
import { type HistoryEvent, type MonitorMessage, parseJson } from '../view/wire.ts';

/** After this long without a message, the view is not live. */
const SILENT_AFTER_MS = 3000;
/** The initial reason for not being live, which is not an error. */
export const CONNECTING = 'connecting to the monitor';
/** The page reaches the monitor, but the monitor receives nothing from the swarm. */
export const NO_BROKER = 'the monitor is not connected to the broker';
export const NOT_RESPONDING = 'the monitor is not responding';
const FIRST_WAIT_MS = 250;
const LONGEST_WAIT_MS = 10_000;
const CHECK_EVERY_MS = 500;

interface LivePorts {
  /** Opens the socket. Never calls the listener synchronously. */
  open(listener: SocketListener): { close(): void };
  /** Monotonic. */
  monoMs(): number;
  /** Local time since 1970. Used until the monitor reports its time, and to detect system sleep. */
  wallMs(): number;
  /** 0 to 1. */
  random(): number;
  later(afterMs: number, act: () => void): void;
}

export interface SocketListener {
  onMessage(text: string): void;
  onClose(why: string): void;
}

interface LiveListener {
  onView(view: SwarmView): void;
  onCommands(taken: boolean): void;
  onLive(live: LiveStatus): void;
  onEvents(events: readonly HistoryEvent[]): void;
}

/** `sinceMs` is when `up` last changed, on the monitor's clock. */
export interface LiveStatus {
  readonly up: boolean;
  readonly sinceMs: number;
  readonly why: string | null;
}

export class LiveFeed {
  private readonly ports: LivePorts;
  private readonly listener: LiveListener;
  private view: SwarmView | null = null;
  private live: LiveStatus;
  private socket: { close(): void } | null = null;
  /** Numbers the connections, so that late callbacks of an old one are ignored. */
  private connection = 0;
  private seq: number | null = null;
  private failures = 0;
  private heardMonoMs: number;
  private heardWallMs: number;
  /** Monitor's clock minus the monotonic one. */
  private offsetMs: number;

  constructor(ports: LivePorts, listener: LiveListener) {
    this.ports = ports;
    this.listener = listener;
    this.heardMonoMs = ports.monoMs();
    this.heardWallMs = ports.wallMs();
    this.offsetMs = ports.wallMs() - ports.monoMs();
    this.live = { up: false, sinceMs: ports.wallMs(), why: CONNECTING };
  }

  start(): void {
    this.listener.onLive(this.live);
    this.connect();
    this.checkSilence();
  }

  /** Replaces the connection immediately. */
  restart(): void {
    this.socket?.close();
    this.failures = 0;
    this.connect();
  }

  /** On the monitor's clock. */
  nowMs(): number {
    return this.ports.monoMs() + this.offsetMs;
  }

  private connect(): void {
    this.connection += 1;
    const mine = this.connection;
    this.seq = null;
    this.noteActivity();
    this.socket = this.ports.open({
      onMessage: (text) => {
        if (mine === this.connection) this.take(text);
      },
      onClose: (why) => {
        if (mine === this.connection) this.reconnect(why);
      },
    });
  }

  /** Closes the connection and reconnects with exponential backoff. */
  private reconnect(why: string): void {
    this.connection += 1;
    this.socket?.close();
    this.socket = null;
    const full = Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** this.failures);
    this.failures += 1;
    this.down(why);
    // Jitter keeps many pages from reconnecting at the same moment.
    const mine = this.connection;
    this.ports.later(full * (0.5 + this.ports.random() / 2), () => {
      if (mine === this.connection) this.connect();
    });
  }

  private checkSilence(): void {
    // The monotonic clock may stop during system sleep, but the wall clock does not.
    const silentMs = Math.max(
      this.ports.monoMs() - this.heardMonoMs,
      this.ports.wallMs() - this.heardWallMs,
    );
    if (this.socket !== null && silentMs > SILENT_AFTER_MS) {
      this.reconnect(NOT_RESPONDING);
    }
    this.ports.later(CHECK_EVERY_MS, () => this.checkSilence());
  }

  private take(text: string): void {
    const message = messageOf(text);
    if (message === null) {
      this.reconnect('the monitor sent an invalid message');
      return;
    }
    // Messages before the snapshot do not count as signs of life.
    if (message.type === 'snapshot' || this.seq !== null) this.noteActivity();
    switch (message.type) {
      case 'snapshot':
        this.seq = message.seq;
        this.failures = 0;
        this.syncClock(message.view.atMs);
        this.listener.onCommands(message.commands);
        this.show(message.view);
        break;
      case 'delta':
        if (this.view === null || this.seq === null || message.seq !== this.seq + 1) {
          this.reconnect('an update from the monitor was lost');
          break;
        }
        this.seq = message.seq;
        this.syncClock(message.atMs);
        this.show(applyDelta(this.view, message));
        break;
      case 'tick':
        this.syncClock(message.atMs);
        break;
      case 'events':
        this.listener.onEvents(message.events);
        break;
      default:
        // Ignore message types from a newer monitor.
        break;
    }
  }

  private noteActivity(): void {
    this.heardMonoMs = this.ports.monoMs();
    this.heardWallMs = this.ports.wallMs();
  }

  private syncClock(atMs: number): void {
    this.offsetMs = atMs - this.ports.monoMs();
  }

  private show(view: SwarmView): void {
    this.view = view;
    this.listener.onView(view);
    const { up, sinceMs } = view.broker;
    if (up) {
      if (!this.live.up) this.setLive({ up: true, sinceMs: this.nowMs(), why: null });
      return;
    }
    this.setLive({ up: false, sinceMs, why: NO_BROKER });
  }

  /** The outage dates from the last message. Later reasons do not reset that time. */
  private down(why: string): void {
    const sinceMs = this.live.up ? this.heardMonoMs + this.offsetMs : this.live.sinceMs;
    this.setLive({ up: false, sinceMs, why });
  }

  private setLive(live: LiveStatus): void {
    const { up, sinceMs, why } = this.live;
    if (up === live.up && sinceMs === live.sinceMs && why === live.why) return;
    this.live = live;
    this.listener.onLive(live);
  }
}

function messageOf(text: string): MonitorMessage | null {
  const value = Object(parseJson(text));
  return 'type' in value ? value : null;
}
