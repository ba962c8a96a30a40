/**
 * Finds out whether one of Nav2's action servers takes goals, and keeps checking while it does not.
 *
 * As an ordinary client of a discovery server, rosbridge finds a service only after it has sent a
 * goal to it. A service that it cannot find may therefore exist, and a trial goal decides, as often
 * as goal-backoff.ts allows.
 */

import type { Clock } from '../../src/runtime/ports.ts';
import type { GoalBackoff } from './goal-backoff.ts';
import type { Goal, GoalEnd, Rosbridge } from './rosbridge.ts';
import type { Answer } from './service-calls.ts';

/** An `inactive` server exists, but takes no goals. Nav2 waits like that for the robot's pose. */
type Outage = 'inactive' | 'missing';
export type ServerStatus = 'available' | Outage;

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

export class ServerWatch {
  status: ServerStatus = 'available';
  private step: 'idle' | 'must-ask' | 'asking' | 'must-try' | 'trying' = 'idle';
  /** When the next check begins, or the current trial times out. */
  dueAtMs: number | null = null;
  private failedTrials = 0;
  /** What the last failed trial suggests. */
  private suspected: Outage = 'inactive';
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
    this.failedTrials = 0;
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
        this.fail('inactive');
      }
    }
    if (!bridge.isReady || bridge.isBusy) return;
    if (this.step === 'must-ask') this.ask();
    else if (this.step === 'must-try') this.sendTrial();
  }

  private get backoff(): GoalBackoff {
    return this.bridge.backoffOf(this.server.trialGoal().action);
  }

  private ask(): void {
    const { bridge, server } = this;
    this.step = 'asking';
    bridge.call(`${server.node}/get_state`, {}, (answer) => {
      const state: unknown = Object(answer).values?.current_state?.id;
      if (typeof state === 'number') this.readState(state);
      else if (this.backoff.isUninformed) this.step = 'must-try';
      else bridge.lookUp(server.trialGoal().action, (listing) => this.planTrial(listing));
    });
  }

  private readState(state: number): void {
    this.backoff.noteNode();
    if (state === ACTIVE && !this.isAvailable) this.backoff.reset();
    this.conclude(state === ACTIVE ? 'available' : 'inactive');
  }

  private planTrial(listing: Answer): void {
    const { backoff } = this;
    if (backoff.admit(listing, this.clock.nowMs())) this.step = 'must-try';
    else this.conclude(backoff.provesAbsence(listing) ? 'missing' : this.suspected);
  }

  private sendTrial(): void {
    this.step = 'trying';
    this.dueAtMs = this.clock.nowMs() + TRIAL_TIMEOUT_MS;
    this.bridge.sendAdmitted(this.server.trialGoal(), {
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
    else this.fail(end.lacks ? 'missing' : 'inactive');
  }

  private fail(suspected: Outage): void {
    this.suspected = suspected;
    this.failedTrials += 1;
    this.step = 'must-ask';
    this.dueAtMs = null;
    // Silence does not show why a server is unavailable.
    const keepsStatus = this.backoff.failure === 'unanswered' && !this.isAvailable;
    if (this.failedTrials >= TRIALS_PER_VERDICT)
      this.conclude(keepsStatus ? this.status : suspected);
  }

  private conclude(status: ServerStatus): void {
    this.status = status;
    this.step = 'idle';
    this.dueAtMs = this.isAvailable ? null : this.clock.nowMs() + CHECK_EVERY_MS;
    if (this.isAvailable) this.failedTrials = 0;
  }
}
