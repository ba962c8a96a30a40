/** The table of compared mutual exclusion algorithms: the textbook ones and Roost. */

import { MAX_ROBOTS } from '../../../../src/protocol/index.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import { NO_TRAFFIC } from '../../../air/traffic.ts';
import { MAX_BASELINE_ROBOTS } from '../frame.ts';
import type { AnyMessage } from '../network.ts';
import { Processes, type World } from '../processes.ts';
import { centralised } from './centralised.ts';
import type { Exclusion, ExclusionAlgorithm, ExclusionGroup, PadListener } from './exclusion.ts';
import { lamport } from './lamport.ts';
import { maekawa } from './maekawa.ts';
import { raymond } from './raymond.ts';
import { ricartAgrawala } from './ricart-agrawala.ts';
import { type RoostOptions, roostGroup } from './roost-group.ts';
import { suzukiKasami } from './suzuki-kasami.ts';
import { tokenRing } from './token-ring.ts';

export interface Contender {
  readonly name: string;
  /** The largest supported group. */
  readonly maxRobots: number;
  readonly make: (world: World, listener: PadListener) => ExclusionGroup;
}

export function textbook<Message extends AnyMessage>(
  algorithm: ExclusionAlgorithm<Message>,
): Contender {
  return {
    name: algorithm.name,
    maxRobots: MAX_BASELINE_ROBOTS,
    make: (world, listener) => textbookGroup(algorithm, world, listener),
  };
}

export const TEXTBOOKS: readonly Contender[] = [
  textbook(centralised),
  textbook(tokenRing),
  textbook(lamport),
  textbook(ricartAgrawala),
  textbook(maekawa),
  textbook(raymond),
  textbook(suzukiKasami),
];

export function roost(crypto: Crypto, options?: RoostOptions): Contender {
  return {
    name: 'Roost',
    maxRobots: MAX_ROBOTS,
    make: (world, listener) => roostGroup(crypto, world, listener, options),
  };
}

export function contenders(crypto: Crypto): readonly Contender[] {
  return [...TEXTBOOKS, roost(crypto)];
}

/** A group that runs a textbook algorithm. A robot holds the pad until it leaves or crashes. */
function textbookGroup<Message extends AnyMessage>(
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
