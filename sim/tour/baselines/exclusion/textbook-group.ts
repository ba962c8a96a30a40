/** A group that runs a textbook algorithm. A robot holds the pad until it leaves or crashes. */

import { NO_TRAFFIC } from '../../../air/traffic.ts';
import type { AnyMessage } from '../network.ts';
import { Processes, type World } from '../processes.ts';
import type { Exclusion, ExclusionAlgorithm, ExclusionGroup, PadListener } from './exclusion.ts';

export function textbookGroup<Message extends AnyMessage>(
  { kinds, answered, start, startPad }: ExclusionAlgorithm<Message>,
  options: World,
  listener: PadListener,
): ExclusionGroup {
  const inside = new Set<number>();
  const leave = (robot: number): void => {
    if (inside.delete(robot)) listener.onExit(robot);
  };
  const processes = new Processes<Message, Exclusion<Message>>({
    ...options,
    kinds,
    answered,
    start: (network) =>
      start(network, () => {
        inside.add(network.self);
        listener.onEnter(network.self);
      }),
    startPad,
  });
  return {
    air: processes.air,
    get traffic() {
      return processes.traffic;
    },
    upkeep: NO_TRAFFIC,
    coordinator: startPad ? options.robots : null,
    request: (robot) => processes.act(robot, () => processes.robot(robot)!.request()),
    release: (robot) =>
      processes.act(robot, () => {
        leave(robot);
        processes.robot(robot)!.release();
      }),
    crash(station) {
      processes.crash(station);
      leave(station);
    },
    start: (station) => processes.start(station),
    freeze: (station) => processes.freeze(station),
    thaw: (station) => processes.thaw(station),
  };
}
