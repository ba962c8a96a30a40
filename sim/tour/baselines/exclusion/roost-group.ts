/** Roost as one of the compared mutual exclusion algorithms. */

import type { TraceEvent } from '../../../../src/runtime/trace.ts';
import type { Crypto } from '../../../../src/wire/crypto.ts';
import type { Traffic } from '../../../air/traffic.ts';
import { Tally } from '../../../run/tally.ts';
import type { Host } from '../../../world/host.ts';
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
  const { swarm, setBattery, copies } = roostSwarm(crypto, world, guard);
  const tally = new Tally(swarm);
  const beliefs = new Beliefs(swarm, listener);
  let leader: number | null = null;
  swarm.observers.push(tally, beliefs, {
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
  const host = (station: number): Host => swarm.hosts[station]!;
  return {
    air: swarm.air,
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
    crash: (station) => host(station).crash('compared', false),
    reportMoved: (robot) =>
      host(world.robots).command('release', undefined, { moved: host(robot).name }),
    start: (station) => host(station).start(),
    freeze: (station) => host(station).freeze(),
    thaw: (station) => host(station).thaw(),
  };
}

/**
 * Tracks which robots believe that they hold the pad: from `enter` until `exit` or lease expiry.
 */
class Beliefs {
  private readonly swarm: Swarm;
  private readonly listener: PadListener;
  /** By robot: when its lease ends, by its own clock. */
  private readonly untilMs = new Map<number, number>();

  constructor(swarm: Swarm, listener: PadListener) {
    this.swarm = swarm;
    this.listener = listener;
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.end(host);
    if (event.event !== 'enter' && event.event !== 'renew') return;
    const { untilMs } = event;
    this.untilMs.set(host.index, untilMs);
    if (event.event === 'enter') this.listener.onEnter(host.index);
    this.swarm.schedule.at(host.clock.trueMs(untilMs), () => {
      if (this.untilMs.get(host.index) === untilMs) this.end(host);
    });
  }

  onDown(host: Host): void {
    this.end(host);
  }

  private end({ index }: Host): void {
    if (this.untilMs.delete(index)) this.listener.onExit(index);
  }
}
