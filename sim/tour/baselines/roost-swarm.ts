/**
 * Runs Roost's real code in the simulator for comparison with the baselines. Setting a robot's
 * battery level makes it request or leave the pad.
 */

import { robotsAccept } from '../../../src/protocol/index.ts';
import type { BodyReport } from '../../../src/roles/index.ts';
import { frameNameOf } from '../../../src/runtime/frame-name.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import type { Frame } from '../../../src/wire/frame.ts';
import { scenarioWith } from '../../scenario/defaults.ts';
import type { BodyOwner, SimulatedBody } from '../../world/body.ts';
import { Swarm } from '../../world/swarm.ts';
import type { SwarmOptions } from '../../world/swarm-options.ts';
import type { MessageObserver } from './network.ts';
import type { Stations, World } from './processes.ts';

/** A body that moves instantly and whose battery level is set from outside. */
interface ScriptedBody extends SimulatedBody {
  setBattery(batteryPercent: number): void;
}

interface RoostSwarm {
  /** No member has started yet. */
  readonly swarm: Swarm;
  readonly stations: Stations;
  /** Sets a robot's battery level, which is initially full. */
  setBattery(robot: number, batteryPercent: number): void;
  /** Frames on the air per frame that a member sends: every frame goes to all members. */
  readonly copies: number;
}

export const FULL = 100;

export function roostSwarm(crypto: Crypto, world: World, guard: SwarmOptions['guard']): RoostSwarm {
  const { schedule, seed, robots, radio, timing, medium, decisions, observer } = world;
  const { charging, maxOvertakes } = scenarioWith();
  const members = { robots, pads: 1, guard } as const;
  const bodies = new Map<string, ScriptedBody>();
  const swarm = new Swarm(schedule, crypto, decisions, {
    anonymous: false,
    ...members,
    seed,
    zone: 'compared',
    radio,
    // These bodies do not charge: they hold the pad as briefly as the other algorithms hold their lock.
    timing: { ...timing, dockedLeaseMs: timing.leaseMs },
    drift: 0,
    speed: 1,
    bodies: null,
    charging,
    maxOvertakes,
    diskMs: 0,
    traceFrames: false,
    version: 'compared',
    makeBody: (host) => {
      const body = scriptedBody(host);
      bodies.set(host.name, body);
      return body;
    },
  });
  swarm.observers.push({
    // A crash in Roost's code must not be mistaken for a property of the algorithm. Healthy members
    // keep sending heartbeats, so this check runs regularly.
    onSay: () => {
      const { failure } = swarm;
      if (failure)
        throw new Error(
          `the simulated Roost swarm failed after ${Math.round(failure.atMs)} ms: ${failure.what}`,
        );
    },
  });
  if (observer) watchMessages(swarm, observer);
  return {
    swarm,
    stations: {
      air: swarm.air,
      crash: (station) => swarm.hosts[station]!.crash('compared', false),
      start: (station) => swarm.hosts[station]!.start(),
      freeze: (station) => swarm.hosts[station]!.freeze(),
      thaw: (station) => swarm.hosts[station]!.thaw(),
    },
    setBattery: (robot, percent) => bodies.get(swarm.hosts[robot]!.name)?.setBattery(percent),
    copies: medium === 'broadcast' ? 1 : swarm.hosts.length - 1,
  };
}

function scriptedBody(carrier: BodyOwner): ScriptedBody {
  let report: BodyReport = {
    place: 'away',
    batteryPercent: FULL,
    charging: null,
    fault: null,
    alarm: null,
  };
  const become = (next: Partial<BodyReport>): void => {
    report = { ...report, ...next };
    carrier.schedule.after(0, () => carrier.onBody(report));
  };
  return {
    undockMs: 0,
    onPad: null,
    report: () => report,
    setBattery: (batteryPercent) => become({ batteryPercent }),
    command(command) {
      if (command.do === 'approach') become({ place: 'docked' });
      if (command.do === 'leave') become({ place: 'away' });
    },
    halt() {
      report = { ...report, place: 'away' };
    },
  };
}

/** Reports the messages of Roost's members to a `MessageObserver`. */
function watchMessages(swarm: Swarm, observer: MessageObserver): void {
  swarm.observers.push({
    onSay: ({ index }, { kind }, frame) =>
      observer.onSend(index, kind, frameNameOf(`${index}`, frame)),
    onTake: ({ index }, frame) => {
      if (isFor(frame.message, index, swarm.options))
        observer.onDeliver(index, frameNameOf(`${frame.source}`, frame));
    },
  });
}

/** All members overhear every frame, but most messages are addressed to one of them. */
function isFor(
  message: Frame['message'],
  station: number,
  { robots, guard }: SwarmOptions,
): boolean {
  switch (message.kind) {
    case 'token':
      return station === message.to;
    case 'vote':
      return station === message.candidate;
    case 'admit':
    case 'refuse':
      return station === message.robot;
    case 'enter':
    case 'exit':
      return robotsAccept({ guard }) || station === robots + message.pad;
    default:
      return station < robots;
  }
}
