/** `roost bench --check` for a ROS 2 robot. */

import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { openPadMemory, openRobot, usablePads } from '../../../firmware/body/index.ts';
import { findMember, type SwarmConfig, shownPath } from '../../../firmware/config/index.ts';
import { monotonicClock } from '../../../firmware/index.ts';
import type { Ros2Board } from '../../../hardware/ros2/board.ts';
import { exampleDockPose } from '../../../tools/bench/record/example-poses.ts';
import { checkRos2Robot } from '../../../tools/bench/trial/ros2-check.ts';
import { EXIT, type ExitCode, ExitError } from '../../errors.ts';
import { say as notify } from '../../terminal/say.ts';
import { onFile, withInvokedCommand } from '../../terminal/shell.ts';
import { drivingNotice, printVerdict } from './program.ts';

export interface Ros2Options {
  readonly id: string;
  readonly config: SwarmConfig;
  readonly json: boolean;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => unknown): void;
}

/** The member must know if the bench has left the robot in a dock. */
export function openMemory({
  id,
  config,
  onEnd,
}: Ros2Options): NonNullable<ReturnType<typeof openPadMemory>> {
  const log = { info: notify, warn: notify, error: notify };
  const memory = openPadMemory(config, findMember(config, id), log, {}, () => {})!;
  onEnd(() => memory.store.close());
  return memory;
}

export async function benchRos2(options: Ros2Options): Promise<ExitCode> {
  const { id, config, json, onEnd } = options;
  const self = findMember(config, id);
  const clock = monotonicClock();
  const memory = openMemory(options);
  const body = await openRobot({ config, self, clock, memory, onNotice: notify }, () => {});
  onEnd(() => body.close());
  const { fault } = body.report();
  if (fault !== null) throw new ExitError(`${id}: ${fault}`, EXIT.unreachable);
  const [padId] = usablePads(config, id);
  notify(drivingNotice(id, padId!));
  const pad = config.roster.pads.findIndex((one) => one.id === padId);
  const say = (text: string): void => void (json || process.stdout.write(`${text}\n`));
  const board = config.boards.get(id) as Ros2Board;
  const usesDatabase = Object.hasOwn(board.docks, padId!);
  const record = `roost bench ${id} --record ${padId}${onFile(shownPath(config.file))}`;
  const recordCommand = usesDatabase ? null : withInvokedCommand(record);
  if (isDeepStrictEqual(board.dockPoses?.[padId!], exampleDockPose(pad)))
    notify(`warning: ${padId} has the example pose of roost init; to replace it, run ${record}`);
  return printVerdict(
    { id, subject: `the setup of ${id}`, leaveMs: body.undockMs },
    await checkRos2Robot({ body, pad, clock, sleep, say, recordCommand }),
    json,
  );
}
