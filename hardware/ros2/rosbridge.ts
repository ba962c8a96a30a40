/**
 * A client of rosbridge (ROSBRIDGE_PROTOCOL.md of rosbridge_suite 2): topics, and goals of actions.
 *
 * Goals have a connection of their own, because before 2.2.0 rosbridge reads nothing from a
 * connection while its goal runs. Nothing is queued without a connection, so a robot never drives
 * off minutes after the command.
 */

import { randomUUID } from 'node:crypto';
import type { Clock, Timer } from '../../src/runtime/ports.ts';
import { Retry } from '../link/retry.ts';

export interface Socket {
  send(text: string): void;
  close(): void;
}

/** No method is called before `OpenSocket` returns. */
export interface SocketListener {
  onOpen(): void;
  onText(text: string): void;
  /** The socket has closed or could not be opened. Called once, with a user-facing message. */
  onClosed(reason: string): void;
}

export type OpenSocket = (url: string, listener: SocketListener) => Socket;

export interface Goal {
  readonly action: string;
  readonly type: string;
  readonly args: Readonly<Record<string, unknown>>;
}

/** `failure` is a user-facing reason why there is no result. */
export type GoalEnd =
  | { readonly status: number; readonly values: unknown }
  | { readonly failure: string };

export interface Subscription {
  readonly type: string;
  /** Deliver every message, instead of at most one per second. */
  readonly isUnthrottled?: boolean;
  hear(message: unknown): void;
}

interface RosbridgeOptions {
  readonly url: string;
  readonly openSocket: OpenSocket;
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
  /** The topics to subscribe to, by name. */
  readonly topics: ReadonlyMap<string, Subscription>;
  /** The type of each topic to publish, by name. These topics are latched. */
  readonly publishedTopics: ReadonlyMap<string, string>;
  onUp(): void;
  /** Also called for each failed attempt to connect. `reason` is a user-facing message. */
  onDown(reason: string): void;
  /** `isReady` may have become true. */
  onReady(): void;
  onFeedback(values: unknown): void;
  /** The most recent goal has ended. */
  onEnd(end: GoalEnd): void;
}

interface Connection {
  readonly socket: Socket;
  isOpen: boolean;
}

type Message = Readonly<Record<string, unknown>>;

const THROTTLE_MS = 1000;
/** A goal that Nav2 has not accepted yet cannot be cancelled, so the request is repeated. */
const CANCEL_EVERY_MS = 500;
/** Without a timeout, a hung server would block the connection on rosbridge before 2.2.0. */
const SERVICE_TIMEOUT_SECONDS = 1;
/** rosbridge never answers a call that its `services_glob` excludes. */
const RESPONSE_TIMEOUT_MS = 2000;

export class Rosbridge {
  private readonly options: RosbridgeOptions;
  private readonly retry: Retry;
  private readonly cancelTimer: Timer;
  private readonly responseTimer: Timer;
  private connections: { readonly talk: Connection; goals: Connection } | null = null;
  private isConnected = false;
  private goal: { readonly id: string; readonly action: string; isGone: boolean } | null = null;
  /** The action of each unanswered call of a cancel service, by the id of the call. */
  private readonly calls = new Map<string, string>();

  constructor(options: RosbridgeOptions) {
    this.options = options;
    const { clock, makeTimer } = options;
    this.retry = new Retry(clock, makeTimer, () => this.connect());
    this.cancelTimer = makeTimer(() => this.cancel());
    this.responseTimer = makeTimer(() => {
      this.calls.clear();
      options.onReady();
    });
    this.connect();
  }

  /** A goal is in progress. */
  get isBusy(): boolean {
    return this.goal !== null;
  }

  /** A goal can be sent. Calls run in parallel, so a pending `cancelAll` could hit a new goal. */
  get isReady(): boolean {
    return this.isConnected && this.connections!.goals.isOpen && this.calls.size === 0;
  }

  /** The server of the cancelled goal does not exist, or has nothing left to cancel. */
  get isGoalGone(): boolean {
    return this.goal?.isGone ?? false;
  }

  publish(topic: string, message: unknown): void {
    this.sendMessage({ op: 'publish', topic, msg: message, latch: true });
  }

  /** The caller sends one goal at a time, and only while `isReady`. */
  send({ action, type, args }: Goal): void {
    const id = newId();
    this.goal = { id, action, isGone: false };
    const goal = { op: 'send_action_goal', id, action, action_type: type, args, feedback: true };
    this.sendMessage(goal, 'goals');
  }

  /**
   * Repeats until the goal has ended. The cancel service works with every release. Where it is
   * excluded, some releases accept `cancel_action_goal` only on the goal's connection, and others
   * only on another one.
   */
  cancel(): void {
    if (this.goal === null) return;
    const { id, action } = this.goal;
    if (![...this.calls.values()].includes(action)) this.cancelAll(action);
    this.sendMessage({ op: 'cancel_action_goal', id, action }, 'talk');
    this.sendMessage({ op: 'cancel_action_goal', id, action }, 'goals');
    this.cancelTimer.set(this.options.clock.nowMs() + CANCEL_EVERY_MS);
  }

  /** An empty action_msgs/srv/CancelGoal request cancels the goals of every client. */
  cancelAll(action: string): void {
    const id = newId();
    this.calls.set(id, action);
    const service = `${action}/_action/cancel_goal`;
    this.sendMessage({
      op: 'call_service',
      id,
      service,
      args: {},
      timeout: SERVICE_TIMEOUT_SECONDS,
    });
    this.responseTimer.set(this.options.clock.nowMs() + RESPONSE_TIMEOUT_MS);
  }

  /** Gives up on the goal's result, and replaces the connection that the goal may block forever. */
  abandon(): void {
    this.forgetGoal();
    if (this.connections === null) return;
    const { socket } = this.connections.goals;
    this.connections.goals = this.open();
    socket.close();
  }

  close(): void {
    this.retry.stop();
    this.disconnect();
  }

  private sendMessage(message: object, over: 'talk' | 'goals' = 'talk'): void {
    if (this.isConnected) this.connections?.[over].socket.send(JSON.stringify(message));
  }

  private connect(): void {
    this.connections = { talk: this.open(), goals: this.open() };
  }

  private open(): Connection {
    const isCurrent = (): boolean =>
      this.connections?.talk === connection || this.connections?.goals === connection;
    const socket = this.options.openSocket(this.options.url, {
      onOpen: () => {
        connection.isOpen = true;
        if (isCurrent()) this.opened();
      },
      onText: (text) => {
        if (isCurrent()) this.hear(parsed(text));
      },
      onClosed: (reason) => {
        if (!isCurrent()) return;
        this.disconnect();
        this.retry.schedule();
        this.options.onDown(reason);
      },
    });
    const connection: Connection = { socket, isOpen: false };
    return connection;
  }

  private opened(): void {
    const { talk, goals } = this.connections!;
    if (!talk.isOpen || !goals.isOpen) return;
    if (this.isConnected) {
      this.options.onReady();
      return;
    }
    this.isConnected = true;
    this.retry.succeeded();
    for (const [topic, { type, isUnthrottled }] of this.options.topics) {
      const throttleMs = isUnthrottled ? 0 : THROTTLE_MS;
      this.sendMessage({ op: 'subscribe', id: topic, topic, type, throttle_rate: throttleMs });
    }
    for (const [topic, type] of this.options.publishedTopics)
      this.sendMessage({ op: 'advertise', id: topic, topic, type, latch: true });
    this.options.onUp();
  }

  private disconnect(): void {
    const { connections } = this;
    this.connections = null;
    this.isConnected = false;
    this.forgetGoal();
    this.calls.clear();
    this.responseTimer.set(null);
    connections?.talk.socket.close();
    connections?.goals.socket.close();
  }

  private forgetGoal(): void {
    this.goal = null;
    this.cancelTimer.set(null);
  }

  private hear(message: Message): void {
    const { op, id, result, status, values } = message;
    if (op === 'publish') this.options.topics.get(String(message.topic))?.hear(message.msg);
    if (op === 'service_response') this.hearResponse(message);
    if (this.goal === null || id !== this.goal.id) return;
    if (op === 'action_feedback') this.options.onFeedback(values);
    if (op !== 'action_result') return;
    this.forgetGoal();
    this.options.onEnd(
      result === false || typeof status !== 'number'
        ? { failure: `rosbridge cannot forward the goal to Nav2: ${String(values)}` }
        : { status, values },
    );
  }

  private hearResponse({ id, result, values }: Message): void {
    const action = this.calls.get(String(id));
    if (action === undefined) return;
    this.calls.delete(String(id));
    if (this.goal?.action === action)
      this.goal.isGone = result
        ? Object(values).goals_canceling?.length === 0
        : String(values).endsWith('does not exist');
    if (this.calls.size > 0) return;
    this.responseTimer.set(null);
    this.options.onReady();
  }
}

/** Random, because robots that share a rosbridge may share its list of goals. */
function newId(): string {
  return `roost-${randomUUID()}`;
}

function parsed(text: string): Message {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
