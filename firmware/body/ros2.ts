/** The body `board: { ros2: URL }`: Nav2's docking server drives the robot, through rosbridge. */

import { CLEARANCE_METERS, defaultRos2LeaveMs } from '../../hardware/ros2/board.ts';
import type { Finding } from '../config/finding.ts';
import { isMapping, membersAt, type Path, valueAt } from '../config/path.ts';
import type { SchemaKit } from '../config/schema-kit.ts';
import type { Ros2BoardConfig } from '../config/swarm-config.ts';
import { ownRobotPorts } from './context.ts';
import type { BodyKind, EntryOf } from './kind.ts';
import { leaveMsSchema } from './user-program.ts';

function schema(kit: SchemaKit) {
  const { z } = kit;
  const rosName = (error: string) => z.string().regex(/^\/?[\w%]+(\/[\w%]+)*$/, { error });
  const coordinate = (axis: string, example: number) =>
    z.number().meta({ description: `${axis} in the frame map, in meters`, examples: [example] });
  const inRadians = { error: 'write the angle in radians, from -6.3 to 6.3: 90 degrees are 1.57' };
  const rosPose = () =>
    z.strictObject({
      x: coordinate('x', 2.5),
      y: coordinate('y', -1),
      yaw: z
        .number()
        .refine((yaw) => Math.abs(yaw) <= 6.3, inRadians)
        .meta({ description: 'Heading in radians', examples: [1.57], minimum: -6.3, maximum: 6.3 }),
    });
  return {
    ros2: z
      .string()
      .regex(/^wss?:\/\/[^\s/]+/, { error: 'write the URL of rosbridge, as ws://localhost:9090' })
      .optional()
      .meta({
        description: "URL of rosbridge, through which Nav2's docking server drives the robot",
        examples: ['ws://localhost:9090'],
      }),
    ...leaveMsSchema(kit, 'robot'),
    docks: z
      .record(
        z.string(),
        z
          .string()
          .min(1)
          .meta({ examples: ['north_wall'] }),
      )
      .optional()
      .meta({
        description: "Names of docks at Nav2's docking server, by pad; without it, as the pads",
        examples: [{ p1: 'north_wall' }],
      }),
    battery: rosName('write the name of a topic, as /battery_state')
      .optional()
      .meta({
        description:
          'Topic on which the ROS 2 robot tells its battery (sensor_msgs/msg/BatteryState)',
        examples: ['/battery_state'],
      }),
    namespace: rosName('write the namespace of the robot, as /r3')
      .optional()
      .meta({
        description: "What stands before the names of a ROS 2 robot's topics and actions",
        examples: ['/r3'],
      }),
    backwards: z
      .boolean()
      .optional()
      .meta({
        description: 'The ROS 2 robot drives into its dock with its back',
        examples: [true],
      }),
    dockPoses: z
      .record(z.string(), rosPose().meta({ examples: [{ x: 2.5, y: -1, yaw: 1.57 }] }))
      .refine((poses) => typeof Object(poses).x !== 'number', {
        error:
          'the pad is missing; write for instance dockPoses: { p1: { x: 2.5, y: -1, yaw: 1.57 } }',
        when: () => true,
      })
      .optional()
      .meta({
        description: "Poses of docks that are not in the database of Nav2's docking server, by pad",
        examples: [{ p1: { x: 2.5, y: -1, yaw: 1.57 } }],
      }),
    dockType: z
      .string()
      .min(1)
      .optional()
      .meta({
        description: "Name of the dock plugin, if Nav2's docking server has more than one",
        examples: ['simple_charging_dock'],
      }),
    waitingPose: rosPose()
      .optional()
      .meta({
        description:
          'Where the ROS 2 robot goes after it leaves a pad, to make room for the next one',
        examples: [{ x: 0.5, y: 2, yaw: 0 }],
      }),
    detectDocking: z
      .boolean()
      .optional()
      .meta({
        description:
          'A ROS 2 robot whose battery starts charging counts as docked. By default it does only at one of its dockPoses',
        examples: [false],
      }),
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
    context.onBoard?.(false);
    const { openRos2Body } = await import('../../hardware/ros2/ros2-body.ts');
    return openRos2Body(board, ownRobotPorts(context, onReport));
  },
};

/** Dock names for pads that do not exist. */
function unknownDocks(board: unknown, path: Path, padIds: readonly unknown[]): Finding[] {
  return Object.keys(Object(valueAt(board, ['docks'])))
    .filter((pad) => !padIds.includes(pad))
    .map((pad) => ({
      path: [...path, 'docks', pad],
      what: `there is no pad ${pad}`,
      mend: `write the id of a pad before the name of its dock: ${padIds.join(', ')}`,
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
      const hint = `write the id of a pad before the pose of its dock: ${padIds.join(', ')}`;
      return [{ path: at, what: `there is no pad ${pad}`, mend: hint }];
    }
    if (valueAt(board, ['docks', pad]) !== undefined) {
      const what = `pad ${pad} has both a dock name and a dock pose`;
      const hint = 'remove it from docks or from dockPoses';
      return [{ path: at, also: [[...path, 'docks', pad]], what, mend: hint }];
    }
    if (!(Math.hypot(offset(pad, 'x'), offset(pad, 'y')) < CLEARANCE_METERS)) return [];
    const what = `waitingPose is less than ${CLEARANCE_METERS} m from the dock of pad ${pad}`;
    const hint = 'choose a place where the robot does not block the dock';
    return [{ path: [...path, 'waitingPose'], also: [at], what, mend: hint }];
  });
}
