/** `roost bench --check` for a ROS 2 robot. */

import { setTimeout as sleep } from 'node:timers/promises';
import { openPadMemory, openRobot, usablePads } from '../../firmware/body/index.ts';
import { findMember, shownPath } from '../../firmware/config/index.ts';
import { monotonicClock, onFile } from '../../firmware/index.ts';
import type { Ros2Board } from '../../hardware/ros2/board.ts';
import type { BodyReport } from '../../src/roles/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say as notify, withInvokedCommand } from '../cli/say.ts';
import { type CheckResult, drivingNotice, printVerdict } from './program.ts';
import type { TestContext } from './request.ts';
import { checkRos2Robot } from './trial/ros2-check.ts';

/** The member must know if the bench has left the robot in a dock. */
export function openMemory({
  id,
  config,
  onEnd,
}: TestContext): NonNullable<ReturnType<typeof openPadMemory>> {
  const log = { info: notify, warn: notify, error: notify };
  const memory = openPadMemory(config, findMember(config, id), log, {}, () => {})!;
  onEnd(() => memory.store.close());
  return memory;
}

export async function benchRos2(options: TestContext): Promise<CheckResult> {
  const { id, config, json, operator, turns, onEnd } = options;
  const self = findMember(config, id);
  const clock = monotonicClock();
  const memory = openMemory(options);
  let isConnected = false;
  const report = ({ place, isPlaceGuessed, batteryPercent, fault }: BodyReport): void => {
    // Until it is connected, the driver assumes that the robot is docked.
    isConnected ||= fault === null;
    if (isConnected) turns.report({ place, isPlaceGuessed, batteryPercent });
  };
  const body = await openRobot({ config, self, clock, memory, onNotice: notify }, report);
  onEnd(() => body.close());
  const { fault } = body.report();
  if (fault !== null) throw new ExitError(`${id}: ${fault}`, EXIT.unreachable);
  report(body.report());
  const [padId] = usablePads(config, id);
  notify(drivingNotice(id, padId!));
  const pad = config.roster.pads.findIndex((one) => one.id === padId);
  const say = (text: string): void => void (json || operator.write(`${text}\n`));
  const board = config.boards.get(id) as Ros2Board;
  const usesDatabase = Object.hasOwn(board.docks, padId!);
  const record = `roost bench ${id} --record ${padId}${onFile(shownPath(config.file))}`;
  const recordCommand = usesDatabase ? null : withInvokedCommand(record);
  const takeTurn = (): Promise<void> => turns.take([padId!]);
  turns.onLost(() => body.command({ do: 'leave' }));
  const verdict = await checkRos2Robot({ body, pad, clock, sleep, say, recordCommand, takeTurn });
  report(body.report());
  return printVerdict(options, { subject: `the setup of ${id}`, leaveMs: body.undockMs }, verdict);
}
