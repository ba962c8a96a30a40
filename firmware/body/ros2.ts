/** The body `board: { ros2: URL }`: Nav2 drives the robot, through rosbridge. */

import { isDeepStrictEqual } from 'node:util';
import { CLEARANCE_METERS, defaultRos2LeaveMs } from '../../hardware/ros2/board.ts';
import { exampleDockPose } from '../../hardware/ros2/example-poses.ts';
import { listedRobots, memberId } from '../../src/protocol/index.ts';
import { robotCharging } from '../settings/defaults.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, membersAt, type Path, valueAt } from '../settings/path.ts';
import { described, optional, type SchemaKit } from '../settings/schema-kit.ts';
import type { Ros2BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';
import { ownRobotPorts, usablePads } from './context.ts';
import type { BodyKind, EntryOf } from './kind.ts';
import { leaveMsSchema } from './user-program.ts';

/** Nav2 stops up to 0.25 m from a pose, and even a small robot is 0.35 m wide. */
const MIN_WAITING_GAP_METERS = 0.6;

function schema(kit: SchemaKit) {
  const { z } = kit;
  const rosName = (error: string) => z.string().regex(/^\/?[\w%]+(\/[\w%]+)*$/, { error });
  const coordinate = (axis: string, example: number) =>
    described(z.number(), `The ${axis} coordinate in the map frame, in meters.`, example);
  const inRadians = { error: 'use radians from -6.3 to 6.3 (90 degrees is 1.57)' };
  const rosPose = () =>
    z.strictObject({
      x: coordinate('x', 2.5),
      y: coordinate('y', -1),
      yaw: z
        .number()
        .refine((yaw) => Math.abs(yaw) <= 6.3, inRadians)
        .meta({
          description: 'The heading, in radians.',
          examples: [1.57],
          minimum: -6.3,
          maximum: 6.3,
        }),
    });
  return {
    ros2: optional(
      z.string().regex(/^wss?:\/\/[^\s/]+/, {
        error: 'use the URL of rosbridge, such as ws://localhost:9090',
      }),
      "The URL of rosbridge, through which Roost controls Nav2 and the robot's docking.",
      'ws://localhost:9090',
    ),
    ...leaveMsSchema(kit, 'robot'),
    docks: optional(
      z.record(
        z.string(),
        z
          .string()
          .min(1)
          .meta({ examples: ['north_wall'] }),
      ),
      "The dock name in Nav2's docking server for each pad. Defaults to the ID of the pad.",
      { p1: 'north_wall' },
    ),
    battery: optional(
      rosName('use a ROS topic name, such as /battery_state'),
      'The topic on which the ROS 2 robot publishes its battery state (sensor_msgs/msg/BatteryState).',
      '/battery_state',
    ),
    namespace: optional(
      rosName('use a ROS namespace, such as /r3'),
      "The namespace of the ROS 2 robot's topics and actions.",
      '/r3',
    ),
    backwards: optional(z.boolean(), 'Whether the ROS 2 robot reverses into its dock.', true),
    dockPoses: optional(
      z
        .record(z.string(), rosPose().meta({ examples: [{ x: 2.5, y: -1, yaw: 1.57 }] }))
        .refine((poses) => typeof Object(poses).x !== 'number', {
          error:
            'each pose must be listed under a pad ID; for example, use dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } }',
          when: () => true,
        }),
      "The dock pose for each pad that is not in the database of Nav2's docking server. A TurtleBot 4 needs one for every pad.",
      { p1: { x: 2.5, y: -1, yaw: 1.57 } },
    ),
    dockType: optional(
      z.string().min(1),
      "The name of the dock plugin. Required if Nav2's docking server has more than one.",
      'simple_charging_dock',
    ),
    waitingPose: optional(
      rosPose(),
      'Where the ROS 2 robot goes when it leaves a pad, queues or parks, to make room for other robots.',
      { x: 0.5, y: 2, yaw: 0 },
    ),
    detectDocking: optional(
      z.boolean(),
      'Whether a ROS 2 robot counts as docked whenever its battery starts charging. By default, this applies only at one of its dockPoses.',
      false,
    ),
  };
}

export const ros2Body: BodyKind<Ros2BoardConfig, EntryOf<typeof schema> & { leaveMs?: number }> = {
  name: 'ros2',
  kinds: ['ros2'],
  options: [
    ...['leaveMs', 'docks', 'battery', 'namespace', 'backwards'],
    ...['dockPoses', 'dockType', 'waitingPose', 'detectDocking'],
  ],
  schema,
  validate(swarm) {
    const padIds = membersAt(swarm, 'pads').map(({ member }) => valueAt(member, ['id']));
    const robots = membersAt(swarm, 'robots');
    return [unknownDocks, poseConflicts].flatMap((validate) =>
      robots.flatMap(({ member, path }) =>
        validate(valueAt(member, ['board']), [...path, 'board'], padIds),
      ),
    );
  },
  warnings: sharedWaitingPoses,
  hazard(config, id) {
    const { dockPoses = {} } = config.boards.get(id) as Ros2BoardConfig;
    const examples = config.roster.pads.filter((pad, index) =>
      isDeepStrictEqual(dockPoses[pad.id], exampleDockPose(index)),
    );
    const pad = examples.find((one) => usablePads(config, id).includes(one.id))?.id;
    if (pad === undefined) return null;
    return {
      what: `the dock pose of ${pad} is an example of roost init`,
      fix: `run roost bench ROBOT --record ${pad}, or if the dock is exactly there, change its x to 0.001`,
    };
  },
  defaultLeaveMs: (entry) => defaultRos2LeaveMs('waitingPose' in entry),
  resolve: (entry, { withId }) => ({
    kind: 'ros2',
    url: withId(entry.ros2!),
    namespace: withId(entry.namespace ?? '').replace(/^(?=[^/])/, '/'),
    battery: withId(entry.battery ?? 'battery_state'),
    docks: entry.docks ?? {},
    backwards: entry.backwards ?? false,
    leaveMs: entry.leaveMs ?? defaultRos2LeaveMs(entry.waitingPose !== undefined),
    ...(entry.dockPoses && { dockPoses: entry.dockPoses }),
    ...(entry.dockType && { dockType: entry.dockType }),
    ...(entry.waitingPose && { waitingPose: entry.waitingPose }),
    ...(entry.detectDocking !== undefined && { detectDocking: entry.detectDocking }),
  }),
  describe: ({ url }) => `Nav2 through ${url}`,
  label: () => 'ROS 2',
  async openRobot(board, context, onReport) {
    const { config, self } = context;
    context.onBoard?.(false);
    const { openRos2Body } = await import('../../hardware/ros2/ros2-body.ts');
    const { openWebSocket } = await import('../../hardware/ros2/web-socket.ts');
    const { TCP_OPTIONS } = await import('../mqtt/tcp.ts');
    return openRos2Body(board, {
      openSocket: (url, listener) => openWebSocket(url, listener, TCP_OPTIONS),
      ...ownRobotPorts(context, onReport),
      offDock: robotCharging(config, memberId(config.roster, self)).offDock,
      chargingPads: config.roster.pads.flatMap(({ id, corridor }) => (corridor ? [] : id)),
      usablePads: usablePads(config, memberId(config.roster, self)),
    });
  },
};

/** Reads the resolved boards, because robots may share their settings. */
function sharedWaitingPoses({ roster, fileRoster = roster, boards }: SwarmConfig): Finding[] {
  const robots = listedRobots(fileRoster).flatMap(({ id }, index) => {
    const board = boards.get(id);
    return board?.kind === 'ros2' && board.waitingPose ? [{ id, index, ...board.waitingPose }] : [];
  });
  return robots.flatMap(({ id, index, x, y }): Finding[] => {
    const centimetersTo = (other: { x: number; y: number }): number =>
      Math.round(100 * Math.hypot(other.x - x, other.y - y));
    const first = robots.find((other) => centimetersTo(other) / 100 < MIN_WAITING_GAP_METERS)!;
    if (first.id === id) return [];
    const meters = centimetersTo(first) / 100;
    const poses = meters === 0 ? 'the same waitingPose' : `waiting poses only ${meters} m apart`;
    const what = `${first.id} and ${id} have ${poses}, so they cannot both wait there`;
    const fix = `give each robot its own waitingPose, at least ${MIN_WAITING_GAP_METERS} m from the others on the same map`;
    return [{ path: ['robots', index, 'board', 'waitingPose'], what, fix }];
  });
}

/** Dock names for pads that do not exist. */
function unknownDocks(board: unknown, path: Path, padIds: readonly unknown[]): Finding[] {
  return Object.keys(Object(valueAt(board, ['docks'])))
    .filter((pad) => !padIds.includes(pad))
    .map((pad) => ({
      path: [...path, 'docks', pad],
      what: `unknown pad '${pad}'`,
      fix: `list each dock name under one of these pad IDs: ${padIds.join(', ')}`,
    }));
}

/** Dock poses that contradict the pads, the dock names or the waiting pose. */
function poseConflicts(board: unknown, path: Path, padIds: readonly unknown[]): Finding[] {
  const offset = (pad: string, axis: string): number =>
    Number(valueAt(board, ['dockPoses', pad, axis])) -
    Number(valueAt(board, ['waitingPose', axis]));
  const poses = valueAt(board, ['dockPoses']);
  return Object.keys(isMapping(poses) ? poses : {}).flatMap((pad): Finding[] => {
    const at = [...path, 'dockPoses', pad];
    if (!padIds.includes(pad)) {
      const fix = `list each dock pose under one of these pad IDs: ${padIds.join(', ')}`;
      return [{ path: at, what: `unknown pad '${pad}'`, fix }];
    }
    if (valueAt(board, ['docks', pad]) !== undefined) {
      const what = `pad ${pad} has both a dock name and a dock pose`;
      const fix = 'remove it from docks or from dockPoses';
      return [{ path: at, also: [[...path, 'docks', pad]], what, fix }];
    }
    if (!(Math.hypot(offset(pad, 'x'), offset(pad, 'y')) < CLEARANCE_METERS)) return [];
    const what = `waitingPose is less than ${CLEARANCE_METERS} m from the dock of pad ${pad}`;
    const fix = 'choose a position where the robot does not block the dock';
    return [{ path: [...path, 'waitingPose'], also: [at], what, fix }];
  });
}
