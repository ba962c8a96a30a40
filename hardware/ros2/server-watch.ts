/**
 * Finds out whether one of Nav2's action servers takes goals, and keeps checking while it does not.
 *
 * As an ordinary client of a discovery server, rosbridge finds a service only after it has sent a
 * goal to it. A service that it cannot find therefore proves nothing, and a trial goal decides.
 */

import type { Clock } from '../../src/runtime/ports.ts';
import type { Goal, GoalEnd, Rosbridge } from './rosbridge.ts';
import type { Answer } from './service-calls.ts';

/** An `inactive` server exists, but takes no goals. Nav2 waits like that for the robot's pose. */
export type ServerStatus = 'available' | 'inactive' | 'missing';

interface WatchedServer {
  /** The full name of the server's lifecycle node. */
  readonly node: string;
  /** A goal that an active server accepts and then aborts, without moving the robot. */
  trialGoal(): Goal;
  /** rosbridge does not know the goal's type. Returns whether another remains to be tried. */
  noteUnknownType?(): boolean;
}

/** PRIMARY_STATE_ACTIVE of lifecycle_msgs/msg/State. */
const ACTIVE = 3;
const CHECK_EVERY_MS = 4000;
const TRIAL_TIMEOUT_MS = 5000;
/** rosbridge waits only a second for a server, which a first discovery can exceed. */
const TRIALS_PER_VERDICT = 2;
/** Older releases of rosbridge never answer a failed goal, and keep a thread busy with it forever. */
const MAX_TRIAL_PAUSE_MS = { answered: 30_000, unanswered: 3_600_000 } as const;

/** The trials that have failed in a row. */
interface Failures {
  readonly count: number;
  readonly status: Exclude<ServerStatus, 'available'>;
  readonly wasAnswered: boolean;
  /** When the status last changed, and when the last trial ended. */
  readonly changedAtMs: number;
  readonly failedAtMs: number;
}

export class ServerWatch {
  status: ServerStatus = 'available';
  private step: 'idle' | 'must-ask' | 'asking' | 'must-try' | 'trying' = 'idle';
  /** When the next check begins, or the current trial times out. */
  dueAtMs: number | null = null;
  private failures: Failures | null = null;
  private readonly server: WatchedServer;
  private readonly bridge: Rosbridge;
  private readonly clock: Clock;
  private readonly onChange: () => void;

  constructor(server: WatchedServer, bridge: Rosbridge, clock: Clock, onChange: () => void) {
    this.server = server;
    this.bridge = bridge;
    this.clock = clock;
    this.onChange = onChange;
  }

  get isAvailable(): boolean {
    return this.status === 'available';
  }

  /** No other goal may be sent now. */
  get isChecking(): boolean {
    return this.step !== 'idle';
  }

  check(): void {
    if (this.step !== 'idle') return;
    this.step = 'must-ask';
    this.dueAtMs = null;
  }

  /** The connection is lost. A server that was unavailable stays so until the next one disproves it. */
  disconnect(): void {
    this.step = this.isAvailable ? 'idle' : 'must-ask';
    this.dueAtMs = null;
    this.failures = null;
  }

  /** Roost does not need the server after all. */
  dismiss(): void {
    if (this.step === 'idle') this.conclude('available');
  }

  /** Takes the step that is due, as soon as no other goal is in progress. */
  advance(): void {
    const { bridge } = this;
    if (this.clock.nowMs() >= (this.dueAtMs ?? Number.POSITIVE_INFINITY)) {
      if (this.step === 'idle') this.check();
      else {
        bridge.abandon();
        this.fail('inactive', { wasAnswered: false });
      }
    }
    if (!bridge.isReady || bridge.isBusy) return;
    if (this.step === 'must-ask') this.ask();
    else if (this.step === 'must-try') this.sendTrial();
  }

  private ask(): void {
    const { bridge, server } = this;
    this.step = 'asking';
    bridge.call(`${server.node}/get_state`, {}, (answer) => {
      const state: unknown = Object(answer).values?.current_state?.id;
      if (typeof state === 'number') this.conclude(state === ACTIVE ? 'available' : 'inactive');
      else if (this.failures === null) this.step = 'must-try';
      else bridge.lookUp(server.trialGoal().action, (listing) => this.planTrial(listing));
    });
  }

  /** Trials become rarer during an outage, but a server that has just appeared gets one at once. */
  private planTrial(listing: Answer): void {
    // An unanswered goal keeps its client in rosbridge, which then sees the server if there is one.
    const isAbsent = !this.failures!.wasAnswered && listing === 'missing';
    if (isAbsent) this.failures = { ...this.failures!, status: 'missing' };
    const { count, status, wasAnswered, changedAtMs, failedAtMs } = this.failures!;
    const maxMs = MAX_TRIAL_PAUSE_MS[wasAnswered ? 'answered' : 'unanswered'];
    const pauseMs = isAbsent ? maxMs : Math.min(maxMs, (failedAtMs - changedAtMs) / 2);
    const hasAppeared = status === 'missing' && typeof listing === 'object';
    const isUnconfirmed = count < TRIALS_PER_VERDICT && !isAbsent;
    if (hasAppeared || isUnconfirmed || this.clock.nowMs() >= failedAtMs + pauseMs)
      this.step = 'must-try';
    else this.conclude(status);
  }

  private sendTrial(): void {
    this.step = 'trying';
    this.dueAtMs = this.clock.nowMs() + TRIAL_TIMEOUT_MS;
    this.bridge.send(this.server.trialGoal(), {
      // Nav2 never runs this goal, but a custom server might.
      onFeedback: () => this.bridge.cancel(),
      onEnd: (end) => {
        this.endTrial(end);
        this.onChange();
      },
    });
  }

  private endTrial(end: GoalEnd): void {
    this.dueAtMs = null;
    if (!('failure' in end)) this.conclude('available');
    else if (end.lacks === 'type' && this.server.noteUnknownType?.()) this.step = 'must-try';
    else this.fail(end.lacks ? 'missing' : 'inactive', { wasAnswered: true });
  }

  private fail(status: Failures['status'], { wasAnswered }: { wasAnswered: boolean }): void {
    const { failures: before } = this;
    const failedAtMs = this.clock.nowMs();
    const changedAtMs = before?.status === status ? before.changedAtMs : failedAtMs;
    const count = (before?.count ?? 0) + 1;
    this.failures = { count, status, wasAnswered, changedAtMs, failedAtMs };
    this.step = 'must-ask';
    this.dueAtMs = null;
    // Silence does not show why a server is unavailable.
    if (count >= TRIALS_PER_VERDICT)
      this.conclude(wasAnswered || this.isAvailable ? status : this.status);
  }

  private conclude(status: ServerStatus): void {
    this.status = status;
    this.step = 'idle';
    this.dueAtMs = this.isAvailable ? null : this.clock.nowMs() + CHECK_EVERY_MS;
    if (this.isAvailable) this.failures = null;
  }
}
