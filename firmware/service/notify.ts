/**
 * Sends sd_notify messages to systemd: ready, watchdog, status and stopping.
 *
 * systemd listens on a Unix datagram socket, which Node.js can write to but cannot open. So the
 * units start a member through `notify.pl`, which connects the socket and passes its descriptor. A
 * message costs 20 us. Spawning systemd-notify would cost 10 ms of CPU time per message, which adds
 * up to as much as the member itself uses.
 */

import { writeSync } from 'node:fs';
import { attempt } from '../platform/errors.ts';

/** Each call sends one sd_notify(3) message. */
export interface Notifier {
  ready(): void;
  /** Must be called at least once per WatchdogSec. */
  watchdog(): void;
  /** What `systemctl status` shows, in one line. */
  status(text: string): void;
  /** Shutdown has begun, and takes at most `withinMs`. */
  stopping(withinMs: number): void;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Returns null if `ROOST_NOTIFY` is missing or meant for another process. */
export function openNotifier(
  env: Environment,
  pid: number = process.pid,
  write: (descriptor: number, text: string) => void = writeSync,
): Notifier | null {
  const [, descriptor, meant] = /^(\d+):(\d+)$/.exec(env.ROOST_NOTIFY ?? '') ?? [];
  // A child inherits the variable, but has something else under that descriptor number.
  if (descriptor === undefined || Number(meant) !== pid) return null;
  // systemd may be busy (EAGAIN) or restarting. The next message is soon enough.
  const send = (text: string): void => void attempt(() => write(Number(descriptor), text));
  return {
    ready: () => send('READY=1'),
    watchdog: () => send('WATCHDOG=1'),
    status: (text) => send(`STATUS=${text.replaceAll(/\s+/g, ' ')}`),
    stopping: (withinMs) => send(`STOPPING=1\nEXTEND_TIMEOUT_USEC=${Math.ceil(withinMs) * 1000}`),
  };
}

interface WatchdogOptions {
  /** From `watchdogMs`. Without a timeout, nothing is fed. */
  readonly timeoutMs: number | null;
  /** Returns why the watchdog must not be fed, or null. */
  readonly stalled: () => string | null;
  readonly feed: () => void;
  /** Called once per stall. */
  readonly onStall: (reason: string) => void;
}

/** Feeds per timeout, so that two may be lost. */
const FEEDS = 3;
const RECHECK_MS = 1000;

/** The unit's WatchdogSec, or null if there is no watchdog for this process. */
export function watchdogMs(env: Environment, pid: number = process.pid): number | null {
  if (env.WATCHDOG_PID !== undefined && Number(env.WATCHDOG_PID) !== pid) return null;
  const ms = Number(env.WATCHDOG_USEC) / 1000;
  return Number.isFinite(ms) && ms > 0 ? ms : null;
}

/**
 * Feeds the systemd watchdog while the service makes progress, so that a hung one is restarted.
 *
 * A firing timeout proves only that the event loop runs. A member that lost its own timer would
 * still do nothing, so `stalled` is checked before each feed. After a freeze everything is briefly
 * late, so a stalled service is checked again soon.
 *
 * Feeds now and periodically, without keeping the process alive. Returns a stop function.
 */
export function feedWatchdog({ timeoutMs, stalled, feed, onStall }: WatchdogOptions): () => void {
  if (timeoutMs === null) return () => {};
  const everyMs = timeoutMs / FEEDS;
  let timer: NodeJS.Timeout | undefined;
  let lastReason: string | null = null;
  const turn = (): void => {
    const reason = stalled();
    if (reason === null) feed();
    else if (lastReason === null) onStall(reason);
    lastReason = reason;
    timer = setTimeout(turn, reason === null ? everyMs : Math.min(RECHECK_MS, everyMs)).unref();
  };
  turn();
  return () => clearTimeout(timer);
}
