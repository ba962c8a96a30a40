/** rosbridge_suite with its default launch settings, modelled on its sources and on recordings of 2.0.8. */

import type { OpenSocket, SocketListener } from '../../../hardware/ros2/rosbridge.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';

/**
 * `threads`: a running goal or call does not block its connection. `sharedGoals`: any connection
 * can cancel a goal by its id. `reportsMissing`: a goal that is rejected or has no server gets an
 * answer. Humble has the 2.0 releases.
 */
const RELEASES = {
  '2.0.0': { threads: false, sharedGoals: false, reportsMissing: false },
  '2.0.8': { threads: false, sharedGoals: false, reportsMissing: true },
  '2.3.0': { threads: true, sharedGoals: true, reportsMissing: false },
  '2.7.1': { threads: true, sharedGoals: false, reportsMissing: true },
} as const;

type RosbridgeVersion = keyof typeof RELEASES;
export const ROSBRIDGE_VERSIONS = Object.keys(RELEASES) as RosbridgeVersion[];

export interface RosbridgeSettings {
  readonly rosbridge?: RosbridgeVersion;
  /** False: `services_glob` excludes the cancel services, so that calls get no answer. */
  readonly services?: boolean;
  /**
   * rosbridge is an ordinary client of a discovery server, so it finds an action's services only
   * through a goal. It then `remembers` them, or `forgets` them with the goal's client.
   */
  readonly plainClient?: 'remembers' | 'forgets' | undefined;
  /** The first goal for each action times out before the server is discovered. */
  readonly discoversSlowly?: boolean;
  /** A service call takes this long. A later goal can overtake it. */
  readonly serviceDelayMs?: number;
  /** Unlike the known releases, rosbridge destroys the client of a goal that finds no server. */
  readonly freesClients?: boolean;
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

interface PoseStamped {
  readonly header: { readonly frame_id: string };
  readonly pose: {
    readonly position: { readonly x: number; readonly y: number };
    readonly orientation: { readonly z: number; readonly w: number };
  };
}

interface GoalArgs {
  readonly use_dock_id?: boolean;
  readonly dock_id?: string;
  readonly dock_pose?: PoseStamped;
  readonly dock_type?: string;
  readonly navigate_to_staging_pose?: boolean;
  readonly max_staging_time?: number;
  readonly max_undocking_time?: number;
  readonly target?: { readonly x: number };
  readonly speed?: number;
  readonly time_allowance?: { readonly sec: number };
  readonly disable_collision_checks?: boolean;
  readonly pose?: PoseStamped;
  readonly behavior_tree?: string;
  readonly angle?: number;
  /** Of a CancelGoal request. */
  readonly goal_info?: object;
}

/** From a client. Each operation has some of these fields. */
export interface Message {
  readonly op: string;
  readonly id: string;
  readonly topic: string;
  readonly type: string;
  readonly msg: { readonly data: string };
  readonly service: string;
  readonly action: string;
  readonly action_type: string;
  readonly args: GoalArgs;
}

export interface GoalHandle {
  readonly action: string;
  readonly args: GoalArgs;
  feedback(values: object): void;
  reject(): void;
  finish(status: number, values: object): void;
}

/** The ROS 2 nodes behind rosbridge. */
export interface RosGraph {
  /** Undefined if the type is not installed. */
  fieldsOf(type: string): readonly string[] | undefined;
  hasServer(action: string): boolean;
  start(goal: GoalHandle): void;
  /** Returns how many goals were cancelled, or null if the server hangs. */
  cancel(matches: (goal: GoalHandle) => boolean): number | null;
  /** Calls an ordinary service. Undefined if it does not exist, and null if it hangs. */
  serve(service: string): object | null | undefined;
  subscribed(topic: string, type: string): void;
}

interface Connection {
  readonly listener: SocketListener;
  readonly topics: Set<string>;
  readonly unread: (() => void)[];
  isBlocked: boolean;
}

const CANCEL_SERVICE = '/_action/cancel_goal';
/** How long rosbridge waits for a server to which it has a client. */
const SERVER_WAIT_MS = 1000;

export class RosbridgeDouble {
  /** Each goal that could move the robot, as it arrived. */
  readonly goals: Message[] = [];
  /** The goals with which Roost only checks a server. */
  readonly trials: Message[] = [];
  /** By id, the action of each goal that is unanswered or has found no server. Each takes 0.45 MB. */
  readonly clients = new Map<string, string>();
  /** The action of each goal that was cancelled by a request from before it arrived. */
  readonly lateCancels: string[] = [];
  serviceDelayMs: number;
  /** Otherwise, its port refuses connections. */
  isRunning = true;
  private readonly timers = new Set<Timer>();
  private readonly discovered = new Set<string>();
  /** What clients have published, by topic. */
  readonly heard = new Map<string, string[]>();
  private readonly graph: RosGraph;
  private readonly release: (typeof RELEASES)[RosbridgeVersion];
  private readonly settings: RosbridgeSettings;
  private readonly connections = new Set<Connection>();
  private readonly handles = new Map<string, { from: Connection; goal: GoalHandle }>();

  constructor(graph: RosGraph, settings: RosbridgeSettings) {
    this.graph = graph;
    this.release = RELEASES[settings.rosbridge ?? '2.7.1'];
    this.settings = settings;
    this.serviceDelayMs = settings.serviceDelayMs ?? 0;
  }

  readonly openSocket: OpenSocket = (_url, listener) => {
    const connection: Connection = { listener, topics: new Set(), unread: [], isBlocked: false };
    this.connections.add(connection);
    queueMicrotask(() => {
      if (!this.isRunning) this.drop(connection, 'no rosbridge: connection refused');
      else if (this.connections.has(connection)) listener.onOpen();
    });
    return {
      send: (text) => queueMicrotask(() => this.receive(text, connection)),
      close: () => queueMicrotask(() => this.drop(connection, 'no rosbridge: closed')),
    };
  };

  /** The connections break, and rosbridge keeps running. */
  disconnect(): void {
    for (const connection of this.connections) this.drop(connection, 'no rosbridge: cut');
  }

  /** rosbridge restarts and forgets its goals. Nav2 continues with them. */
  cut(): void {
    this.disconnect();
    for (const timer of this.timers) timer.set(null);
    this.timers.clear();
    this.handles.clear();
    this.clients.clear();
    this.discovered.clear();
  }

  /** Returns whether the topic has a subscriber. */
  publish(topic: string, msg: object): boolean {
    const subscribers = [...this.connections].filter(({ topics }) => topics.has(topic));
    for (const connection of subscribers) this.send(connection, { op: 'publish', topic, msg });
    return subscribers.length > 0;
  }

  private drop(connection: Connection, reason: string): void {
    if (this.connections.delete(connection)) connection.listener.onClosed(reason);
  }

  private receive(text: string, from: Connection): void {
    const earlier = new Set(this.handles.keys());
    from.unread.push(() => this.handle(JSON.parse(text), from, earlier));
    this.read(from);
  }

  private read(from: Connection): void {
    while (this.connections.has(from) && !from.isBlocked && from.unread.length > 0)
      from.unread.shift()!();
  }

  private unblock(connection: Connection): void {
    connection.isBlocked = false;
    this.read(connection);
  }

  private after(ms: number, act: () => void): void {
    const timer = this.settings.makeTimer(() => {
      this.timers.delete(timer);
      act();
    });
    this.timers.add(timer);
    timer.set(this.settings.clock.nowMs() + ms);
  }

  /** `earlier` has the ids of the goals that were running when the message arrived. */
  private handle(message: Message, from: Connection, earlier: ReadonlySet<string>): void {
    switch (message.op) {
      case 'subscribe':
        from.topics.add(message.topic);
        this.graph.subscribed(message.topic, message.type);
        break;
      case 'unsubscribe':
        from.topics.delete(message.topic);
        break;
      case 'advertise':
        this.heard.set(message.topic, []);
        break;
      case 'publish':
        this.heard.get(message.topic)!.push(message.msg.data);
        break;
      case 'send_action_goal':
        this.sendGoal(message, from);
        break;
      case 'cancel_action_goal': {
        const known = this.handles.get(message.id);
        if (known?.from === from || this.release.sharedGoals)
          this.graph.cancel((goal) => goal === known?.goal);
        break;
      }
      case 'call_service':
        if (this.settings.services !== false) this.beginCall(message, from, earlier);
        break;
      default:
        throw new Error(`unknown operation ${message.op}`);
    }
  }

  private sendGoal(message: Message, from: Connection): void {
    const { id, action, action_type: type, args } = message;
    const isTrial = (args.behavior_tree ?? args.dock_type)?.includes('roost');
    (isTrial ? this.trials : this.goals).push(message);
    this.clients.set(id, action);
    from.isBlocked = !this.release.threads;
    const answer = (fields: object): void => {
      this.handles.delete(id);
      this.clients.delete(id);
      this.send(from, { op: 'action_result', id, action, ...fields });
      this.unblock(from);
    };
    const refuse = (values: string): void => answer({ result: false, status: 0, values });
    const fields = this.graph.fieldsOf(type);
    const [module, , name] = type.split('/');
    const unknown = Object.keys(args).find((key) => !fields?.includes(key));
    if (fields === undefined)
      refuse(`Unable to import action class ${name} from package ${module}`);
    else if (unknown !== undefined) refuse(`Message type ${type} does not have a field ${unknown}`);
    else if (this.discover(action)) {
      const goal: GoalHandle = {
        ...{ action, args },
        feedback: (values) => this.send(from, { op: 'action_feedback', id, action, values }),
        reject: () => this.release.reportsMissing && refuse('Action goal was rejected'),
        finish: (status, values) => answer({ result: true, status, values }),
      };
      this.handles.set(id, { from, goal });
      this.graph.start(goal);
    } else if (this.release.reportsMissing) {
      this.after(SERVER_WAIT_MS, () => {
        refuse('No action server available');
        if (!this.settings.freesClients) this.clients.set(id, action);
      });
    }
  }

  private beginCall(message: Message, from: Connection, earlier: ReadonlySet<string>): void {
    const action = message.service.replace(CANCEL_SERVICE, '');
    const awaitsServer = !this.graph.hasServer(action) && this.hasClient(action);
    const delayMs = this.serviceDelayMs + (awaitsServer ? SERVER_WAIT_MS : 0);
    const run = (): void => {
      const later = [...this.handles.keys()].filter((id) => !earlier.has(id));
      this.callService(message, from);
      if (later.some((id) => !this.handles.has(id))) this.lateCancels.push(action);
      this.unblock(from);
    };
    from.isBlocked = !this.release.threads;
    if (delayMs === 0) run();
    else this.after(delayMs, run);
  }

  private hasClient(action: string): boolean {
    return [...this.clients.values()].includes(action);
  }

  /** Returns whether a new client finds the server in time. */
  private discover(action: string): boolean {
    const isLate = this.settings.discoversSlowly && !this.discovered.has(action);
    this.discovered.add(action);
    return !isLate && this.graph.hasServer(action);
  }

  private finds(action: string): boolean {
    const { plainClient } = this.settings;
    if (plainClient === 'remembers') return this.discovered.has(action);
    return plainClient === undefined || this.hasClient(action);
  }

  /** An empty CancelGoal request cancels every goal of the action, whichever client sent it. */
  private cancelGoals(action: string, args: GoalArgs): object | null | undefined {
    if (!this.graph.hasServer(action) || !this.finds(action)) return undefined;
    const count = this.graph.cancel((goal) => goal.action === action && !args.goal_info);
    return count === null ? null : { goals_canceling: Array.from({ length: count }, () => ({})) };
  }

  private callService({ id, service, args }: Message, from: Connection): void {
    const answer = (result: boolean, values: unknown): void =>
      this.send(from, { op: 'service_response', id, service, result, values });
    let values: object | null | undefined;
    if (service.endsWith(CANCEL_SERVICE))
      values = this.cancelGoals(service.slice(0, -CANCEL_SERVICE.length), args);
    else if (!this.settings.plainClient) values = this.graph.serve(service);
    if (values === undefined) answer(false, `Service ${service} does not exist`);
    else if (values === null) answer(false, 'Timeout exceeded while waiting for service response');
    else answer(true, values);
  }

  private send(to: Connection, message: object): void {
    queueMicrotask(() => {
      if (this.connections.has(to)) to.listener.onText(JSON.stringify(message));
    });
  }
}
