/** Writes a recorded pose into the swarm file. Everything else in the file stays as it is. */

import { isDeepStrictEqual } from 'node:util';
import {
  configError,
  type Path,
  pathText,
  type SwarmConfig,
  shownPath,
  valueAt,
} from '../../../firmware/config/index.ts';
import { CLEARANCE_METERS, type Pose, type Ros2Board } from '../../../hardware/ros2/board.ts';
import { exampleDockPose, exampleWaitingPose } from '../../../hardware/ros2/example-poses.ts';
import { metersBetween } from '../../../hardware/ros2/nav2.ts';
import { withNumbers } from '../../swarm-file/append-entry.ts';
import { loadEdited, parsed, readEditable, write } from '../../swarm-file/edit-file.ts';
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
  const draft = new Draft(config);
  const robots = draft.robots(id);
  const self = robots.find((robot) => robot.id === id);
  if (self === undefined)
    throw configError(draft.path, `${id} is not a ROS 2 robot in the file`, 'add its ros2 setting');
  const example = exampleDockPose(config.roster.pads.findIndex((one) => one.id === pad));
  // Robots may have separate maps, so only an example is replaced for the others.
  const withExample = pad === null ? [] : robots.filter((robot) => draft.has(robot, pad, example));
  for (const robot of withExample.includes(self) ? withExample : [self])
    draft.set(robot, pad, pose);
  const updated = robots.filter((robot) => draft.has(robot, pad, pose));
  const warnings = pad === null ? [] : updated.flatMap((robot) => clearDock(draft, robot, pose));
  const others = robots.filter((robot) => !updated.includes(robot) && draft.get(robot, pad));
  if (pad !== null && others.length > 0)
    warnings.push(
      `the pose of ${pad} is unchanged for ${others.map((robot) => robot.id).join(', ')}; copy it to each robot that uses the same map`,
    );
  if (pad === null && updated.length > 1)
    warnings.push('several robots now share this waitingPose; give each a separate one');
  draft.save();
  return { robots: updated.map((robot) => robot.id), warnings };
}

/** An example waiting pose next to the real dock would make the file invalid. Returns warnings. */
function clearDock(draft: Draft, robot: RobotEntry, dock: Pose): string[] {
  const example = exampleWaitingPose(robot.index);
  if (!draft.has(robot, null, example)) return [];
  const isInTheWay = metersBetween(example, dock) < CLEARANCE_METERS;
  if (isInTheWay) draft.set(robot, null, rounded(compose(dock, example)));
  const moved = isInTheWay ? ', which was moved away from the dock' : '';
  return [
    `the waitingPose of ${robot.id} is still an example${moved}; replace it with --record waitingPose`,
  ];
}

class Draft {
  readonly path: string;
  private readonly config: SwarmConfig;
  private readonly mark: string;
  private text: string;
  private value: unknown;

  constructor(config: SwarmConfig) {
    this.config = config;
    this.path = shownPath(config.file);
    const { mark, text } = readEditable(this.path);
    this.mark = mark;
    this.text = text;
    this.value = parsed(text, this.path);
  }

  /** The zone's ROS 2 robots. Identical robots share one entry, which gets `ownId`. */
  robots(ownId: string): RobotEntry[] {
    const inZone = ['zones', this.config.zone, 'robots'];
    const path = valueAt(this.value, inZone) === undefined ? ['robots'] : inZone;
    const list = valueAt(this.value, path);
    const all = Array.isArray(list)
      ? list.map(({ id }, index) => ({ id: String(id), index, board: [...path, index, 'board'] }))
      : [{ id: ownId, index: 0, board: [...path, 'board'] }];
    return all.filter(({ board }) => valueAt(this.value, [...board, 'ros2']) !== undefined);
  }

  get({ board }: RobotEntry, pad: string | null): unknown {
    return valueAt(this.value, [...board, ...settingOf(pad)]);
  }

  has(robot: RobotEntry, pad: string | null, pose: Pose): boolean {
    return isDeepStrictEqual(this.get(robot, pad), pose);
  }

  set(robot: RobotEntry, pad: string | null, pose: Pose): void {
    if (this.has(robot, pad, pose)) return;
    const docks = valueAt(this.value, [...robot.board, 'dockPoses']) as Ros2Board['dockPoses'];
    const at = [...robot.board, ...settingOf(pad)];
    const text = withNumbers(this.text, at, pose);
    if (text === null)
      throw configError(this.path, `cannot edit ${pathText(at)}`, 'enter the pose manually');
    this.text = text;
    this.value = parsed(text, this.path);
    // A new dockPoses hides the one that a merge key supplied.
    for (const [other, kept] of Object.entries(docks ?? {}))
      if (this.get(robot, other) === undefined) this.set(robot, other, kept);
  }

  save(): void {
    loadEdited(this.path, this.config, this.mark + this.text, 'the recorded pose');
    write(this.path, this.mark + this.text);
  }
}
