/**
 * Tracks the status of instant actions. A command is complete once the robot accepts it, but an
 * action only once it has taken effect: `startCharging` finishes when charge flows, possibly after
 * a long wait in a queue. So the tracker follows the robot's state.
 *
 * Ended actions are kept until `clearInstantActions`, as version 3.0 requires, or until there are
 * too many.
 */

import type { CommandOutcome } from '../command.ts';
import type { InstantAction } from './instant-actions.ts';
import type { RobotFacts } from './robot-facts.ts';

/** These actions have no INITIALIZING state (VDA 5050, table of predefined actions). */
type ActionStatus = 'RUNNING' | 'FINISHED' | 'FAILED';

export type ActionVerb = 'charge' | 'release' | 'park' | 'resume';

export interface ActionState {
  readonly actionId: string;
  readonly actionType: string;
  readonly status: ActionStatus;
  /** A description of the result. */
  readonly result: string | null;
}

interface TrackedAction {
  readonly action: InstantAction;
  readonly verb: ActionVerb | null;
  status: ActionStatus;
  result: string | null;
  /** The robot has accepted the command. */
  taken: boolean;
  /** The robot was seen heading for a pad, so turning away means that it has given up. */
  sought: boolean;
  /** The robot's turn when the action began. */
  readonly turn: string | null;
}

/** Beyond this number the oldest ended action is dropped. */
const MAX_ENTRIES = 32;
/** As for commands over MQTT (telemetry.ts). */
const MAX_UNDER_WAY = 16;
const MAX_RESULT_CHARACTERS = 500;

const SEEKING: readonly RobotFacts['phase'][] = [
  'requesting',
  'waiting',
  'approaching',
  'charging',
];
const GIVEN_UP: readonly RobotFacts['phase'][] = ['working', 'parked', 'leaving'];

export class InstantActionTracker {
  private entries: TrackedAction[] = [];
  private readonly onFailure: (action: InstantAction, reason: string) => void;
  /** An ended action was dropped before it was cleared. */
  isFull = false;
  private wasHeld = false;
  private turn: string | null = null;
  /** The state at the last `stopCharging`. It says nothing about a `startCharging` that follows. */
  private outdated: RobotFacts | null = null;

  /** `onFailure` is called when a running action fails. */
  constructor(onFailure: (action: InstantAction, reason: string) => void) {
    this.onFailure = onFailure;
  }

  /** The robot has accepted a `startCharging`, and is not charging yet. */
  get awaitsCharge(): boolean {
    return this.entries.some(isAwaitedCharge);
  }

  get states(): readonly ActionState[] {
    return this.entries.map(({ action, status, result }) => ({ ...action, status, result }));
  }

  knows(actionId: string): boolean {
    return this.entries.some(({ action }) => action.actionId === actionId);
  }

  /** Records an action that ends immediately. */
  note(action: InstantAction, status: 'FINISHED' | 'FAILED', result: string | null): void {
    this.push({ action, verb: null, status, result, taken: true });
  }

  /** Records an action that becomes a command. Returns false if too many are running. */
  begin(action: InstantAction, verb: ActionVerb): boolean {
    const underWay = this.entries.filter(({ status }) => status === 'RUNNING');
    if (underWay.length >= MAX_UNDER_WAY) return false;
    this.push({ action, verb, status: 'RUNNING', result: null, taken: false });
    return true;
  }

  /** Records the robot's answer to the command. `facts` is its state at that time. */
  answered(actionId: string, outcome: CommandOutcome, facts: RobotFacts | null): void {
    const entry = this.entries.find(({ action }) => action.actionId === actionId);
    if (entry?.status !== 'RUNNING') return;
    if (outcome.status === 'ok') {
      entry.taken = true;
      if (entry.verb === 'park' || entry.verb === 'resume') this.end(entry, 'FINISHED', null);
      if (entry.verb === 'release') {
        for (const charge of this.entries.filter(isAwaitedCharge))
          this.end(charge, 'FAILED', 'canceled by stopCharging');
        this.outdated = facts;
      }
      if (facts !== null) this.follow(facts);
    } else if (entry.verb === 'release' && !this.awaitsCharge && facts && isAwayAtWork(facts)) {
      // stopCharging is idempotent, and the robot is already not charging.
      this.end(entry, 'FINISHED', outcome.error);
    } else {
      this.end(entry, 'FAILED', outcome.error);
    }
  }

  /** Updates the running actions from a new robot state. */
  follow(facts: RobotFacts): void {
    const isHeldNow = facts.held && !this.wasHeld;
    this.wasHeld = facts.held;
    this.turn = facts.turn;
    for (const entry of this.entries) {
      if (entry.status !== 'RUNNING' || !entry.taken) continue;
      if (entry.verb !== 'release' && facts === this.outdated) continue;
      if (facts.phase === 'fault')
        this.end(entry, 'FAILED', `the robot has a fault: ${facts.fault ?? 'no details'}`);
      else if (entry.verb === 'release') this.followRelease(entry, facts);
      else this.followCharge(entry, facts, isHeldNow);
    }
  }

  /** Drops all ended actions. */
  clear(): void {
    this.entries = this.entries.filter(({ status }) => status === 'RUNNING');
    this.isFull = false;
  }

  private followCharge(entry: TrackedAction, facts: RobotFacts, isHeldNow: boolean): void {
    const { phase, charging, pad } = facts;
    if (phase === 'charging' && charging) {
      this.end(entry, 'FINISHED', pad === null ? 'charging' : `charging on ${pad}`);
    } else if (entry.sought && GIVEN_UP.includes(phase)) {
      this.end(entry, 'FAILED', 'the robot abandoned its request for a pad');
    } else if (isHeldNow && GIVEN_UP.includes(phase)) {
      this.end(entry, 'FAILED', 'the robot was put on hold');
    }
    if (SEEKING.includes(phase)) entry.sought = true;
  }

  private followRelease(entry: TrackedAction, { phase, charging, turn }: RobotFacts): void {
    const isAtPad = phase === 'charging' || phase === 'approaching';
    // A robot with a low battery may be back before any state has shown that it left.
    const isBack = isAtPad && turn !== null && turn !== entry.turn;
    if (isBack || (!charging && !isAtPad)) this.end(entry, 'FINISHED', null);
  }

  private end(entry: TrackedAction, status: 'FINISHED' | 'FAILED', result: string | null): void {
    entry.status = status;
    entry.result = result?.slice(0, MAX_RESULT_CHARACTERS).toWellFormed() ?? null;
    if (status === 'FAILED') this.onFailure(entry.action, entry.result ?? '');
  }

  private push(entry: Omit<TrackedAction, 'sought' | 'turn'>): void {
    this.entries.push({ ...entry, sought: false, turn: this.turn });
    if (this.entries.length <= MAX_ENTRIES) return;
    const oldest = this.entries.findIndex(({ status }) => status !== 'RUNNING');
    this.entries.splice(oldest, 1);
    this.isFull = true;
  }
}

function isAwaitedCharge({ verb, status, taken }: TrackedAction): boolean {
  return verb === 'charge' && status === 'RUNNING' && taken;
}

function isAwayAtWork({ phase, charging }: RobotFacts): boolean {
  return !charging && (phase === 'working' || phase === 'parked');
}
