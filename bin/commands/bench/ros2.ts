/** `roost bench --check` for a ROS 2 robot. */

import { setTimeout as sleep } from 'node:timers/promises';
import { openPadMemory, openRobot, usablePads } from '../../../firmware/body/index.ts';
import { findMember, type SwarmConfig } from '../../../firmware/config/index.ts';
import { monotonicClock } from '../../../firmware/index.ts';
import { checkRos2Robot } from '../../../tools/bench/trial/ros2-check.ts';
import { EXIT, type ExitCode, ExitError } from '../../errors.ts';
import { say as notify } from '../../terminal/say.ts';
import { printVerdict } from './program.ts';

interface Options {
  readonly id: string;
  readonly config: SwarmConfig;
  readonly json: boolean;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => unknown): void;
}

export async function benchRos2({ id, config, json, onEnd }: Options): Promise<ExitCode> {
  const self = findMember(config, id);
  const clock = monotonicClock();
  // The member must know if an interrupted check has left the robot in a dock.
  const log = { info: notify, warn: notify, error: notify };
  const memory = openPadMemory(config, self, log, {}, () => {})!;
  onEnd(() => memory.store.close());
  const body = await openRobot({ config, self, clock, memory, onNotice: notify }, () => {});
  onEnd(() => body.close());
  const { fault } = body.report();
  if (fault !== null) throw new ExitError(`${id}: ${fault}`, EXIT.unreachable);
  const [padId] = usablePads(config, id);
  notify(`${id} will drive to ${padId} without waiting for a turn; press Ctrl-C to stop it`);
  const pad = config.roster.pads.findIndex((one) => one.id === padId);
  const say = (text: string): void => void (json || process.stdout.write(`${text}\n`));
  return printVerdict(
    { id, subject: `the setup of ${id}`, leaveMs: body.undockMs },
    await checkRos2Robot({ body, pad, clock, sleep, say }),
    json,
  );
}
