/** A connection to the telemetry broker for sending commands to members, without a monitor. */

import { userInfo } from 'node:os';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { defaultReplyTimeout } from '../../monitor/host/reply-timeout.ts';
import { type SwarmWatch, watchSwarm } from '../../monitor/host/watch-swarm.ts';
import type { CommandResult, MemberCommand } from '../../monitor/server/commander.ts';
import type { RobotView, SwarmView } from '../../monitor/view/view.ts';
import { listedRobots } from '../../src/protocol/index.ts';
import { warn } from '../cli/say.ts';
import { newCommander } from './commander.ts';

export interface CommandConnection
  extends AsyncDisposable,
    Pick<SwarmWatch, 'view' | 'ready' | 'caveatOf'> {
  /** Never rejects. */
  send(request: MemberCommand): Promise<CommandResult>;
}

/** Building the view takes time for every member, and `shutdown` reads it for every member. */
const VIEW_CACHE_MS = 50;

interface ConnectionOptions {
  readonly replyWithinMs?: number;
  /** The members whose state the command needs. Defaults to all. */
  readonly members?: readonly string[];
  /** The command does not need to know which members are acknowledged. Defaults to true. */
  readonly ignoresAlarms?: boolean;
}

/** `command` is the name of the roost command. Throws UserError if the swarm has no telemetry. */
export function openCommandConnection(
  zones: readonly SwarmConfig[],
  command: string,
  {
    replyWithinMs = defaultReplyTimeout(zones),
    members,
    ignoresAlarms = true,
  }: ConnectionOptions = {},
): CommandConnection {
  const commander = newCommander(zones, replyWithinMs, warn, () => watch.link);
  const watch: SwarmWatch = watchSwarm(zones, command, {
    members,
    ignoresAlarms,
    topics: commander.topics,
    take(topic, payload) {
      if (commander.takes(topic)) commander.take(topic, payload);
      return commander.takes(topic);
    },
  });
  const { link, view: currentView, ready, caveatOf } = watch;
  let cached: { readonly view: SwarmView; readonly atMs: number } | null = null;
  const view = (): SwarmView => {
    if (cached === null || performance.now() - cached.atMs > VIEW_CACHE_MS)
      cached = { view: currentView(), atMs: performance.now() };
    return cached.view;
  };
  const robots = new Set(zones.flatMap(({ roster }) => listedRobots(roster).map(({ id }) => id)));
  /** Visitors and added robots enter the view with their first message, but may run without one. */
  const viewWith = (id: string): SwarmView => {
    const now = view();
    if (!robots.has(id) || Object.hasOwn(now.robots, id)) return now;
    return { ...now, robots: { [id]: { id } as RobotView } };
  };
  return {
    view,
    ready,
    caveatOf,
    async send(request) {
      await link.triedAllNodes();
      return commander.send(request, requesterName(command), viewWith(request.member));
    },
    async [Symbol.asyncDispose]() {
      commander.close();
      await link.close();
    },
  };
}

export function requesterName(command: string): string {
  try {
    return userInfo().username;
  } catch {
    // A container may run under a user id that has no name.
    return `roost ${command}`;
  }
}
