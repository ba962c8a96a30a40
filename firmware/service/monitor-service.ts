/**
 * Reports the monitor's health to systemd, as member-service.ts does for a member. Ready means that
 * the page is served. The watchdog is fed while the hub's loop keeps running.
 */

import { type Environment, feedWatchdog, openNotifier, watchdogMs } from './notify.ts';

interface MonitorServiceOptions {
  /** Returns the current line for `systemctl status`. */
  readonly status: () => string;
  /** Milliseconds since the hub's last tick. */
  readonly idleMs: () => number;
  readonly log: { warn(text: string): void };
  readonly env?: Environment;
}

interface MonitorService {
  /** Reports that shutdown has begun. */
  stopping(): void;
}

/** The hub ticks ten times a second. */
const LATE_MS = 5000;
const STATUS_EVERY_MS = 10_000;
const END_MS = 10_000;

/** Reports readiness. Does nothing unless systemd is waiting for notifications. */
export function startMonitorService(options: MonitorServiceOptions): MonitorService {
  const { status, idleMs, log, env = process.env } = options;
  const notifier = openNotifier(env);
  if (notifier === null) return { stopping() {} };
  let shown = '';
  const show = (): void => {
    const text = status();
    if (text !== shown) notifier.status(text);
    shown = text;
  };
  notifier.ready();
  show();
  const timer = setInterval(show, STATUS_EVERY_MS).unref();
  const stopFeeding = feedWatchdog({
    timeoutMs: watchdogMs(env),
    stalled: () => (idleMs() > LATE_MS ? "the monitor's main loop is stalled" : null),
    feed: () => notifier.watchdog(),
    onStall: (reason) => log.warn(`${reason}; systemd will restart the service unless it recovers`),
  });
  return {
    stopping() {
      clearInterval(timer);
      stopFeeding();
      notifier.stopping(END_MS);
    },
  };
}
