/** `roost bench --record`: measures a pose of a ROS 2 robot, and writes it into the swarm file. */

import { setTimeout as sleep } from 'node:timers/promises';
import { usablePads } from '../../firmware/body/index.ts';
import { type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import { TCP_OPTIONS } from '../../firmware/mqtt/index.ts';
import type { Ros2Board } from '../../hardware/ros2/board.ts';
import { SAVED_ZONES } from '../../hardware/ros2/ros2-body.ts';
import { openWebSocket } from '../../hardware/ros2/web-socket.ts';
import { errorMessage } from '../../src/common/format.ts';
import { EXIT, type ExitCode, ExitError, usageError } from '../cli/errors.ts';
import { say, warn } from '../cli/say.ts';
import { flowText } from '../swarm-file/yaml-text.ts';
import { type Measurement, measureDock, measureWaitingPose, type Place } from './record/measure.ts';
import { RecordingError, RobotLink } from './record/robot-link.ts';
import { type SavedPose, settingOf } from './record/save-pose.ts';
import type { TestContext } from './request.ts';
import { openMemory } from './ros2.ts';

interface Target {
  readonly board: Ros2Board;
  /** Null for the waiting pose. */
  readonly pad: string | null;
}

type Options = TestContext & Target;

const WAITING_POSE = 'waitingPose';
const PLACES = {
  perhaps: 'may be partly in the dock; put it on the dock',
  inside: 'is on the dock',
  staging: 'is in front of the dock, and not charging; put it on the dock',
} as const;

/** `given` is the option's value, or true without one. Throws ExitError. */
export function recordingTarget(config: SwarmConfig, id: string, given: string | true): Target {
  const board = config.boards.get(id)!;
  if (board.kind !== 'ros2')
    throw usageError(`--record applies only to ROS 2 robots; omit it for ${id}`);
  const pads = usablePads(config, id);
  const pad = given === true && pads.length === 1 ? pads[0] : pads.find((one) => one === given);
  if (pad === undefined && given !== WAITING_POSE) {
    const what = given === true ? `${id} can use several pads` : `${id} has no pad '${given}'`;
    throw usageError(`${what}; use --record with one of: ${[...pads, WAITING_POSE].join(', ')}`);
  }
  if (pad !== undefined && Object.hasOwn(board.docks, pad))
    throw new ExitError(
      `${id} takes the pose of ${pad} from Nav2's dock database; to record it, remove ${pad} from docks in ${shownPath(config.file)}`,
      EXIT.config,
    );
  return { board, pad: pad ?? null };
}

export async function recordPose(options: Options): Promise<ExitCode> {
  const { id, pad, json, operator } = options;
  const setting = settingOf(pad).join('.');
  const print = (text: string): void => void (json || operator.write(`${text}\n`));
  let measured: Measurement | undefined;
  let saved: SavedPose = { robots: [], warnings: [] };
  const mistakes: string[] = [];
  try {
    measured = await measure(options);
    const pose = flowText(measured.pose);
    print(pad === null ? `${WAITING_POSE}: ${pose}` : `dockPoses:\n  ${flowText(pad)}: ${pose}`);
    saved = await operator.savePose(pad, measured.pose);
    return EXIT.done;
  } catch (error) {
    mistakes.push(errorMessage(error));
    throw error;
  } finally {
    const warnings = [...(measured?.warnings ?? []), ...saved.warnings];
    const { pose = null, method = null } = measured ?? {};
    const ok = mistakes.length === 0;
    const result = {
      schemaVersion: 1,
      ok,
      id,
      setting,
      pose,
      method,
      savedFor: saved.robots,
      mistakes,
      warnings,
    };
    if (json) operator.write(`${JSON.stringify(result)}\n`);
    else for (const warning of warnings) warn(warning);
  }
}

async function measure(options: Options): Promise<Measurement> {
  const { id, board, pad, docked, turns, onEnd } = options;
  const { store } = openMemory(options);
  const clock = monotonicClock();
  const link = new RobotLink(board, {
    clock,
    sleep,
    makeTimer: (fire) => clockTimer(clock, fire),
    openSocket: (url, listener) => openWebSocket(url, listener, TCP_OPTIONS),
  });
  let place: Place | null = null;
  onEnd(() => place !== null && say(`${id} ${PLACES[place]}`));
  onEnd(() => link.close());
  const remember = async (now: Place): Promise<void> => {
    place = now;
    turns.report({ place: now === 'inside' ? 'docked' : 'leaving', pad, batteryPercent: null });
    await store.save(Uint8Array.of(SAVED_ZONES.indexOf(now)));
  };
  const recording = { link, isSure: docked !== undefined, remember, say };
  try {
    if (pad === null)
      return await measureWaitingPose({ ...recording, configured: board.waitingPose });
    say(`${id} may undock, turn and dock; press Ctrl-C to stop it`);
    return await measureDock({
      ...recording,
      takeTurn: () => turns.take([pad]),
      configured: board.dockPoses?.[pad],
    });
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    throw new ExitError(
      `${id}: ${error.message}`,
      link.lost === null ? EXIT.timeout : EXIT.unreachable,
    );
  }
}
