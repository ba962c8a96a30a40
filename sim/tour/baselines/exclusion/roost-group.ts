/** Roost as one of the compared mutual exclusion algorithms. */

import type { Crypto } from '../../../../src/wire/crypto.ts';
import type { Traffic } from '../../../air/traffic.ts';
import { Tally } from '../../../run/tally.ts';
import type { Host } from '../../../world/host.ts';
import type { Observer } from '../../../world/observer.ts';
import type { Swarm } from '../../../world/swarm.ts';
import type { SwarmOptions } from '../../../world/swarm-options.ts';
import type { World } from '../processes.ts';
import { FULL, roostSwarm } from '../roost-swarm.ts';
import type { ExclusionGroup, PadListener } from './exclusion.ts';

const EMPTY = 10;

export interface RoostOptions {
  /** What admits robots to the pad: its controller, or a majority of the robots. */
  readonly guard?: SwarmOptions['guard'];
  /** Called with the swarm before any member starts. */
  readonly prepare?: (swarm: Swarm) => void;
}

export function roostGroup(
  crypto: Crypto,
  world: World,
  listener: PadListener,
  { guard = 'controller', prepare = () => {} }: RoostOptions = {},
): ExclusionGroup {
  const { swarm, stations, setBattery, copies } = roostSwarm(crypto, world, guard);
  const tally = new Tally(swarm);
  let leader: number | null = null;
  swarm.observers.push(tally, beliefsOf(swarm, listener), {
    onEvent: (_, event) => {
      if (event.event === 'leader') leader = event.leader;
    },
  });
  prepare(swarm);
  swarm.startAll(0);
  const toEach = ({ frames, bytes, airMs }: Traffic): Traffic => ({
    frames: copies * frames,
    bytes: copies * bytes,
    airMs: copies * airMs,
  });
  return {
    ...stations,
    get traffic() {
      return toEach(tally.forEntries);
    },
    get upkeep() {
      return toEach(tally.upkeep);
    },
    get coordinator() {
      return leader;
    },
    request: (robot) => setBattery(robot, EMPTY),
    release: (robot) => setBattery(robot, FULL),
    reportMoved: (robot) =>
      swarm.hosts[world.robots]!.command('release', undefined, { moved: swarm.hosts[robot]!.name }),
  };
}

/** Tracks which robots believe that they hold the pad: from `enter` until `exit` or lease expiry. */
function beliefsOf({ schedule }: Swarm, listener: PadListener): Observer {
  /** By robot: when its lease ends, by its own clock. */
  const endsMs = new Map<number, number>();
  const end = ({ index }: Host): void => {
    if (endsMs.delete(index)) listener.onExit(index);
  };
  return {
    onDown: end,
    onEvent(host, event) {
      if (event.event === 'exit') end(host);
      if (event.event !== 'enter' && event.event !== 'renew') return;
      const { untilMs } = event;
      endsMs.set(host.index, untilMs);
      if (event.event === 'enter') listener.onEnter(host.index);
      schedule.at(host.clock.trueMs(untilMs), () => {
        if (endsMs.get(host.index) === untilMs) end(host);
      });
    },
  };
}
