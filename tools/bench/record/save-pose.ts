/** Writes a recorded pose into the swarm file. Everything else in the file stays as it is. */

import { isDeepStrictEqual } from 'node:util';
import {
  configError,
  type Path,
  pathText,
  type SwarmConfig,
  shownPath,
} from '../../../firmware/config/index.ts';
import { CLEARANCE_METERS, type Pose } from '../../../hardware/ros2/board.ts';
import { exampleDockPose, exampleWaitingPose } from '../../../hardware/ros2/example-poses.ts';
import { metersBetween } from '../../../hardware/ros2/nav2.ts';
import { Editor } from '../../swarm-file/editor.ts';
import { compose, rounded } from './pose-tracker.ts';

export interface SavedPose {
  /** The robots that now have the pose. */
  readonly robots: readonly string[];
  readonly warnings: readonly string[];
}

interface RobotEntry {
  readonly id: string;
  readonly index: number;
  readonly board: Path;
}

/** The pose's path below a robot's board. A null pad means the waiting pose. */
export function settingOf(pad: string | null): string[] {
  return pad === null ? ['waitingPose'] : ['dockPoses', pad];
}

/** Throws ConfigError and leaves the file unchanged on any problem. */
export function savePose(
  config: SwarmConfig,
  id: string,
  pad: string | null,
  pose: Pose,
): SavedPose {
  const draft = new PoseEditor(shownPath(config.file));
  const robots = draft.robots(config.zone, id);
  const self = robots.find((robot) => robot.id === id);
  if (self === undefined)
    throw configError(draft.path, `${id} is not a ROS 2 robot in the file`, 'add its ros2 setting');
  const example = exampleDockPose(config.roster.pads.findIndex((one) => one.id === pad));
  // Robots may have separate maps, so only an example is replaced for the others.
  const withExample = pad === null ? [] : robots.filter((robot) => draft.has(robot, pad, example));
  for (const robot of withExample.includes(self) ? withExample : [self])
    draft.setPose(robot, pad, pose);
  const updated = robots.filter((robot) => draft.has(robot, pad, pose));
  const warnings = pad === null ? [] : updated.flatMap((robot) => clearDock(draft, robot, pose));
  const others = robots.filter((robot) => !updated.includes(robot) && draft.poseOf(robot, pad));
  if (pad !== null && others.length > 0)
    warnings.push(
      `the pose of ${pad} is unchanged for ${others.map((robot) => robot.id).join(', ')}; copy it to each robot that uses the same map`,
    );
  if (pad === null && updated.length > 1)
    warnings.push('several robots now share this waitingPose; give each a separate one');
  draft.validate(config, 'the recorded pose');
  draft.save();
  return { robots: updated.map((robot) => robot.id), warnings };
}

/** An example waiting pose next to the real dock would make the file invalid. Returns warnings. */
function clearDock(draft: PoseEditor, robot: RobotEntry, dock: Pose): string[] {
  const example = exampleWaitingPose(robot.index);
  if (!draft.has(robot, null, example)) return [];
  const isInTheWay = metersBetween(example, dock) < CLEARANCE_METERS;
  if (isInTheWay) draft.setPose(robot, null, rounded(compose(dock, example)));
  const moved = isInTheWay ? ', which was moved away from the dock' : '';
  return [
    `the waitingPose of ${robot.id} is still an example${moved}; replace it with --record waitingPose`,
  ];
}

class PoseEditor extends Editor {
  /** The zone's ROS 2 robots. Identical robots share one entry, which gets `ownId`. */
  robots(zone: string, ownId: string): RobotEntry[] {
    const path = this.pathIn(zone, 'robots');
    const list = this.get(path);
    const all = Array.isArray(list)
      ? list.map(({ id }, index) => ({ id: String(id), index, board: [...path, index, 'board'] }))
      : [{ id: ownId, index: 0, board: [...path, 'board'] }];
    return all.filter(({ board }) => this.get([...board, 'ros2']) !== undefined);
  }

  poseOf({ board }: RobotEntry, pad: string | null): unknown {
    return this.get([...board, ...settingOf(pad)]);
  }

  has(robot: RobotEntry, pad: string | null, pose: Pose): boolean {
    return isDeepStrictEqual(this.poseOf(robot, pad), pose);
  }

  setPose(robot: RobotEntry, pad: string | null, pose: Pose): void {
    if (this.has(robot, pad, pose)) return;
    const at = [...robot.board, ...settingOf(pad)];
    if (!Object.entries(pose).every(([key, value]) => this.setShared([...at, key], value)))
      throw configError(this.path, `cannot edit ${pathText(at)}`, 'enter the pose manually');
  }
}
