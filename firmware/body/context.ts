/** What a member provides to its body, and the ports that the drivers in hardware/ take. */

import type { BodyPorts } from '../../hardware/link/connection.ts';
import type { ProgramLinkPorts } from '../../hardware/program/link.ts';
import type { Spot } from '../../hardware/program/messages.ts';
import type { PadMemory } from '../../hardware/program/own-robot.ts';
import {
  isCorridor,
  type KeptCharge,
  type MemberIndex,
  memberId,
} from '../../src/protocol/index.ts';
import type { BodyReport } from '../../src/roles/index.ts';
import type { Clock, TimePorts } from '../../src/runtime/ports.ts';
import { clockTimer, type Timers } from '../platform/timer.ts';
import { robotCharging } from '../settings/defaults.ts';
import type { BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';

/** A body gets these unchanged. A real board's `onBoard` is also called before it first responds. */
type Listeners = Omit<ProgramLinkPorts, keyof TimePorts | 'openLink'>;

export interface BodyContext extends Listeners {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly clock: Clock;
  readonly timers?: Timers;
  /** Receives the position of a robot that reports one. */
  onSpot?(spot: Spot): void;
  /** Stores whether the robot may be on a pad, for a program that cannot tell. */
  readonly memory?: PadMemory;
  /** Set if the previous incarnation left the robot docked, to continue its charge. */
  readonly keptCharge?: KeptCharge | undefined;
  /** Resolves after the role's first decision. */
  readonly roleStarted?: Promise<void>;
  /** Loads the GPIO driver, and rejects with a hint if it is missing. Tests replace it. */
  readonly needGpio?: () => Promise<unknown>;
}

const NO_MEMORY: PadMemory = { remembered: null, store: { save: async () => {} } };

export function boardOf({ config, self }: BodyContext): BoardConfig {
  return config.boards.get(memberId(config.roster, self))!;
}

/** The ids of the pads on which a robot may charge. */
export function usablePads(config: SwarmConfig, id: string): string[] {
  const { roster } = config;
  const fitting = robotCharging(config, id).pads;
  return roster.pads
    .filter((_, pad) => fitting?.includes(pad) ?? !isCorridor(roster, pad))
    .map((pad) => pad.id);
}

/** Null if the swarm file has none for this robot. */
export function configuredLeaveMs({ boards }: SwarmConfig, id: string): number | null {
  const board = boards.get(id)!;
  return 'leaveMs' in board ? board.leaveMs : null;
}

export function portsOf<Report>(
  context: BodyContext,
  onReport: (report: Report) => void,
): BodyPorts<Report> & ProgramLinkPorts {
  const { clock, timers, onNotice, onStderr, onOutput, onBoard, onCloseRequest, endReason } =
    context;
  const listeners = { onNotice, onStderr, onOutput, onBoard, onCloseRequest, endReason };
  return { ...listeners, clock, makeTimer: (fire) => clockTimer(clock, fire, timers), onReport };
}

/** The ports of a robot that the user's own software drives. */
export function ownRobotPorts(context: BodyContext, onReport: (report: BodyReport) => void) {
  const { config, memory = NO_MEMORY } = context;
  const leaveMs = configuredLeaveMs(config, memberId(config.roster, context.self));
  const pads = config.roster.pads.map(({ id }) => id);
  // A lease must be longer than twice the time to leave (`isTooShort`).
  const maxLeaveMs = Math.ceil(config.timing.leaseMs / 2) - 1;
  const onSpot = (spot: Spot) => context.onSpot?.(spot);
  return {
    ...portsOf(context, onReport),
    onSpot,
    pads,
    memory,
    leaveMs,
    maxLeaveMs,
    roleStarted: context.roleStarted,
    startsDocked: context.keptCharge !== undefined,
  };
}
