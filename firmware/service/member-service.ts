/**
 * Reports a member's health to systemd (`ROOST_NOTIFY`) and to the health file (`ROOST_HEALTH`).
 * With a health file, it also keeps the evidence file in `ROOST_STATE`.
 * Without these variables, as for a member started by hand, nothing is reported.
 *
 * Ready means that the state is loaded, the body is connected or being searched for, and the loop
 * is running. It never depends on the broker: an outage would look like bad firmware, and a robot
 * without a radio must still be able to leave the pad.
 */

import type { Alarm } from '../../src/protocol/index.ts';
import type { Clock, Store, Timer } from '../../src/runtime/ports.ts';
import type { Log } from '../platform/log.ts';
import { appendEvidence } from './evidence-file.ts';
import { EvidenceRecorder, SAMPLE_EVERY_MS } from './evidence-recorder.ts';
import { type HealthFile, openHealthFile, type ServiceHealth } from './health-file.ts';
import {
  type Environment,
  feedWatchdog,
  type Notifier,
  openNotifier,
  watchdogMs,
} from './notify.ts';
import { type PeerCaller, PeerCheck } from './peer-check.ts';
import type { ServiceOutputs } from './shared-service.ts';
import { type ServiceStatus, statusLine } from './status.ts';

interface MemberServiceOptions {
  readonly role: 'robot' | 'pad';
  readonly id: string;
  /** The version of Roost. */
  readonly version: string;
  readonly log: Log;
  readonly clock: Clock;
  /** Returns the current state (`Role.describe`). Called only after `running`. */
  readonly describe: () => ServiceStatus;
  readonly env?: Environment;
  /** Replaces systemd and the health file, if the process runs several members. */
  readonly outputs?: ServiceOutputs | undefined;
  /** Another member of this process keeps the evidence file and checks the peers. */
  readonly isHosted?: boolean;
}

export function openServiceOutputs(env: Environment, log: Pick<Log, 'warn'>): ServiceOutputs {
  const path = env.ROOST_HEALTH;
  const file = path ? openHealthFile(path, (message) => log.warn(message)) : null;
  return { notifier: openNotifier(env), file };
}

/** Changes within this time cause a single status update. */
const STATUS_EVERY_MS = 1000;
/** A stalled card delays a stop by at most this time. */
const LAST_EVIDENCE_MS = 2000;

export class MemberService {
  private readonly options: MemberServiceOptions;
  private readonly notifier: Notifier | null;
  private readonly file: HealthFile | null;
  private readonly evidence: EvidenceRecorder | null = null;
  private sampler: NodeJS.Timeout | undefined;
  private health: ServiceHealth;
  private loop: WatchedTimer | null = null;
  private peers: PeerCheck | null = null;
  private isRunning = false;
  private stopFeeding: (() => void) | null = null;
  private statusTimer: NodeJS.Timeout | null = null;
  private failedSaves = 0;
  private shown = '';

  constructor(options: MemberServiceOptions) {
    const { role, id, version, log, env = process.env } = options;
    this.options = options;
    const { notifier, file } = options.outputs ?? openServiceOutputs(env, log);
    this.notifier = notifier;
    this.file = file;
    this.health = {
      pid: process.pid,
      release: env.ROOST_RELEASE ?? version,
      role,
      id,
      since: Math.floor(Date.now() / 1000),
      radio: 'down',
      store: 'starting',
      body: 'ok',
    };
    const state = env.ROOST_STATE;
    if (!env.ROOST_HEALTH || !state || options.isHosted) return;
    this.evidence = new EvidenceRecorder(`${role} ${id}, release ${this.health.release}`, {
      root: env.ROOST_ROOT || '/',
      clock: options.clock,
      append: (text) => appendEvidence(state, text),
      onError: ({ message }) => log.warn(`cannot write the evidence file: ${message}`),
    });
  }

  /** Wraps the loop's timer. The watchdog is fed only while that timer keeps firing. */
  watchTimer(timer: Timer): Timer {
    this.loop = watchTimer(timer, this.options.clock);
    return this.loop;
  }

  /** Wraps the store. It counts as healthy from the first successful save. */
  watchStore(store: Store): Store {
    return {
      save: async (bytes) => {
        const { clock } = this.options;
        const { failedSaves } = this;
        const startMs = clock.nowMs();
        await store.save(bytes);
        // The time spent on retries says nothing about the card's speed.
        if (failedSaves === this.failedSaves) this.evidence?.saved(clock.nowMs() - startMs);
        this.note({ store: 'ok' });
      },
    };
  }

  /** Keeps `radio` in the health file accurate while the peers have nothing to send. */
  watchPeers(caller: PeerCaller): void {
    const path = (this.options.env ?? process.env).ROOST_HEALTH;
    if (!path || this.options.isHosted) return;
    const call = (): void => {
      if (this.health.radio !== 'down') caller.call();
    };
    this.peers = new PeerCheck(`${path}.checked`, { ...caller, call }, () => {
      if (this.health.radio === 'joined') this.note({ radio: 'up' });
    });
    if (this.health.radio === 'up') this.peers.noteConnected();
  }

  /** Marks the store as failing until the next successful save. */
  storeFails(): void {
    this.failedSaves += 1;
    this.note({ store: 'trouble' });
  }

  /** The radio's first link came up, or its last link went down. */
  setLink(up: boolean): void {
    this.note({ radio: up ? 'up' : 'down' });
    if (up) this.peers?.noteConnected();
    this.recordLinks();
  }

  /** Records which of several links are lost, and which are down without an alarm. */
  setLostLinks(names: readonly string[], blocked: readonly string[] = []): void {
    this.note({ lostLinks: names.join(','), blockedLinks: blocked.join(',') });
    this.recordLinks();
  }

  /** Records where the levels, schedule and names come from. */
  setSettings(source: string | undefined): void {
    this.note({ settings: source });
  }

  /** Records whose program runs. A replacement does not inherit its predecessor's health. */
  setDeployment(deployment: number): void {
    const isReplacement = this.health.deployment !== undefined;
    this.note({ deployment, ...(isReplacement && { body: 'lost', losses: 0 }) });
  }

  /** Another member was heard. */
  heard(): void {
    if (this.health.radio !== 'joined') {
      this.note({ radio: 'joined' });
      this.recordLinks();
    }
    this.peers?.noteHeard();
  }

  /** Records whether the board responds. */
  setBoard(answers: boolean): void {
    const { losses = 0 } = this.health;
    const isLoss = this.isRunning && !answers;
    this.note({ body: answers ? 'ok' : 'lost', losses: losses + Number(isLoss) });
  }

  alarmRaised(alarm: Alarm): void {
    this.evidence?.alarmRaised(alarm);
  }

  /** Call when the member's state may have changed. */
  changed(): void {
    if (!this.notifier || !this.isRunning || this.statusTimer) return;
    this.statusTimer = setTimeout(() => {
      this.statusTimer = null;
      this.showStatus();
    }, STATUS_EVERY_MS).unref();
  }

  /** Reports that the loop has started. A second call does nothing. */
  running(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.file?.write(this.health);
    const { notifier, evidence } = this;
    if (evidence)
      this.sampler = setInterval(
        () => evidence.sample(this.options.describe()),
        SAMPLE_EVERY_MS,
      ).unref();
    if (!notifier) return;
    notifier.ready();
    this.changed();
    this.stopFeeding = feedWatchdog({
      timeoutMs: watchdogMs(this.options.env ?? process.env),
      stalled: () => this.loop?.stalled() ?? null,
      feed: () => notifier.watchdog(),
      onStall: (reason) =>
        this.options.log.error(`${reason}; systemd will restart the service unless it recovers`),
    });
  }

  /** Reports a graceful stop that takes at most `withinMs`. */
  stopping(withinMs: number): void {
    this.unwatchPeers();
    this.notifier?.stopping(withinMs);
  }

  async close(): Promise<void> {
    const wasRunning = this.isRunning;
    this.isRunning = false;
    this.unwatchPeers();
    this.stopFeeding?.();
    if (this.statusTimer) clearTimeout(this.statusTimer);
    this.file?.close();
    clearInterval(this.sampler);
    if (!this.evidence || !wasRunning) return;
    const overdue = new Promise((resolve) => setTimeout(resolve, LAST_EVIDENCE_MS).unref());
    await Promise.race([this.evidence.close(), overdue]);
  }

  /** Peers would take a call from a stopping member for its return. */
  private unwatchPeers(): void {
    this.peers?.close();
    this.peers = null;
  }

  private recordLinks(): void {
    const { radio, lostLinks } = this.health;
    const lost = lostLinks ? lostLinks.split(',') : [];
    this.evidence?.setLostLinks(radio === 'down' ? [...lost, 'all'] : lost);
  }

  private note(change: Partial<ServiceHealth>): void {
    this.health = { ...this.health, ...change };
    if (!this.isRunning) return;
    this.file?.write(this.health);
    this.changed();
  }

  private showStatus(): void {
    const text = statusLine(this.health, this.options.describe());
    if (text === this.shown) return;
    this.shown = text;
    this.notifier?.status(text);
  }
}

/** A timer may fire a second late after a suspend, and later still on a loaded board. */
const LATE_MS = 5000;

interface WatchedTimer extends Timer {
  /** Why the loop appears to be stalled, or null. */
  stalled(): string | null;
}

/** Detects a stalled loop: its timer is long overdue if it was lost, or if no step completes. */
export function watchTimer(timer: Timer, clock: Clock): WatchedTimer {
  let dueMs: number | null = null;
  return {
    set(atMs) {
      dueMs = atMs;
      timer.set(atMs);
    },
    stalled() {
      const lateMs = dueMs === null ? 0 : clock.nowMs() - dueMs;
      if (lateMs <= LATE_MS) return null;
      return `the main loop is stalled (${Math.round(lateMs / 1000)} s overdue)`;
    },
  };
}
