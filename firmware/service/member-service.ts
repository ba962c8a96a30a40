/**
 * A member as a service of its board: tells systemd and the health file how it is. Both only when asked for
 * (`ROOST_NOTIFY`, `ROOST_HEALTH`); a member that is started by hand tells nobody.
 *
 * Ready means: state loaded, body there or looked for, loop begun. It never means that the broker is there: an outage
 * would look like bad firmware, and a robot without a radio must still be able to leave the pad.
 */

import type { Alarm, Clock, Store } from '../../src/runtime/ports.ts';
import type { Log } from '../platform/log.ts';
import { type HealthFile, openHealthFile, type ServiceHealth } from './health-file.ts';
import { type WatchedAlarm, watchAlarm } from './loop-watch.ts';
import { type Environment, type Notifier, openNotifier } from './notify.ts';
import { statusLine } from './status.ts';
import { feedWatchdog, watchdogMs } from './watchdog.ts';

export interface MemberServiceOptions {
  readonly role: 'robot' | 'pad';
  readonly id: string;
  /** Of Roost. */
  readonly version: string;
  readonly log: Log;
  readonly clock: Clock;
  /** The state as it is now (Role.describe); asked only after `running`. */
  readonly describe: () => Readonly<Record<string, unknown>>;
  readonly env?: Environment;
}

/** Several changes within this time are shown once. */
const STATUS_EVERY_MS = 1000;

export class MemberService {
  private readonly options: MemberServiceOptions;
  private readonly notifier: Notifier | null;
  private readonly file: HealthFile | null;
  private health: ServiceHealth;
  private loop: WatchedAlarm | null = null;
  private isRunning = false;
  private stopFeeding: (() => void) | null = null;
  private statusTimer: NodeJS.Timeout | null = null;
  private shown = '';

  constructor(options: MemberServiceOptions) {
    const { role, id, version, log, env = process.env } = options;
    this.options = options;
    this.notifier = openNotifier(env);
    const path = env.ROOST_HEALTH;
    this.file = path ? openHealthFile(path, (message) => log.warn(message)) : null;
    this.health = {
      pid: process.pid,
      release: env.ROOST_RELEASE ?? version,
      ...{ role, id, since: Math.floor(Date.now() / 1000) },
      ...{ radio: 'down', store: 'trouble', body: 'ok' },
    };
  }

  /** The alarm of the loop, watched: the watchdog is fed as long as it rings. */
  watchAlarm(alarm: Alarm): Alarm {
    this.loop = watchAlarm(alarm, this.options.clock);
    return this.loop;
  }

  /** The store, watched: it is well from the first save that succeeds. */
  watchStore(store: Store): Store {
    return {
      save: async (bytes) => {
        await store.save(bytes);
        this.note({ store: 'ok' });
      },
    };
  }

  /** Saving fails, until a save succeeds. */
  storeFails(): void {
    this.note({ store: 'trouble' });
  }

  /** The radio's link came up or went down. */
  setLink(up: boolean): void {
    this.note({ radio: up ? 'up' : 'down' });
  }

  /** Another member was heard. */
  heard(): void {
    if (this.health.radio !== 'joined') this.note({ radio: 'joined' });
  }

  /** The board answers, or does not. */
  setBoard(answers: boolean): void {
    this.note({ body: answers ? 'ok' : 'lost' });
  }

  /** What the member is doing may have changed. */
  changed(): void {
    if (!this.notifier || !this.isRunning || this.statusTimer) return;
    this.statusTimer = setTimeout(() => {
      this.statusTimer = null;
      this.showStatus();
    }, STATUS_EVERY_MS).unref();
  }

  /** The loop has begun. A second call does nothing. */
  running(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.file?.tell(this.health);
    const { notifier } = this;
    if (!notifier) return;
    notifier.ready();
    this.changed();
    const timeoutMs = watchdogMs(this.options.env ?? process.env);
    if (timeoutMs === null) return;
    this.stopFeeding = feedWatchdog({
      timeoutMs,
      stalled: () => this.loop?.stalled() ?? null,
      feed: () => notifier.watchdog(),
      onStall: (reason) => this.options.log.error(`${reason}: the watchdog is not fed`),
    });
  }

  /** Told to end in order, which takes `withinMs` at most. */
  stopping(withinMs: number): void {
    this.notifier?.stopping(withinMs);
  }

  close(): void {
    this.isRunning = false;
    this.stopFeeding?.();
    if (this.statusTimer) clearTimeout(this.statusTimer);
    this.file?.close();
  }

  private note(change: Partial<ServiceHealth>): void {
    this.health = { ...this.health, ...change };
    if (!this.isRunning) return;
    this.file?.tell(this.health);
    this.changed();
  }

  private showStatus(): void {
    const text = statusLine(this.health, this.options.describe());
    if (text === this.shown) return;
    this.shown = text;
    this.notifier?.status(text);
  }
}
