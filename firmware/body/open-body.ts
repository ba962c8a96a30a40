/**
 * From what the swarm file says of a member's board to its body.
 *
 * What drives real boards is loaded when there is one: a virtual member needs none of it installed.
 */

import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { BodyPorts, Connection } from '../../hardware/link/connection.ts';
import type { ProgramLinkPorts } from '../../hardware/program/link.ts';
import type { PadMemory } from '../../hardware/program/own-robot.ts';
import { SocketPathError } from '../../hardware/program/socket-path.ts';
import type { Spot } from '../../hardware/program/words.ts';
import { openVirtualBody, openVirtualPad } from '../../hardware/virtual.ts';
import { isRobot, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import type { BodyReport, PadReport } from '../../src/roles/body.ts';
import type { RoleInput } from '../../src/roles/role.ts';
import type { VirtualBodyOptions } from '../../src/roles/virtual-body.ts';
import type { Body, Clock, PadBody } from '../../src/runtime/ports.ts';
import type {
  BoardConfig,
  SwarmConfig,
  VirtualBoardConfig,
  WiredBoardConfig,
} from '../config/swarm-config.ts';
import { clockAlarm, type Timers } from '../platform/alarm.ts';
import { BoardError } from '../platform/board-error.ts';
import type { MonotonicClock } from '../platform/clock.ts';
import { Trouble } from '../platform/trouble.ts';
import { withKeysHidden } from './key-variables.ts';

export interface BodyGround {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly clock: Clock;
  readonly timers?: Timers;
  /** Something about the board that a person should know, in plain words. */
  onNotice(text: string): void;
  /** A real board began to answer, or does not (yet). */
  onBoard?(answers: boolean): void;
  /** Hears where a robot is that knows it. */
  onSpot?(spot: Spot): void;
  /** A line that a program of the user's own has written to stderr. */
  onStderr?(line: string): void;
  /** Whether a robot may stand on a pad, for a program that does not know; nothing without it. */
  readonly memory?: PadMemory;
  /** Loads what drives the pins of a Raspberry Pi; rejects with the mend when it isn't there. Given by tests. */
  readonly needGpio?: () => Promise<unknown>;
}

const NO_MEMORY: PadMemory = { remembered: null, store: { save: async () => {} } };

/** Another body in place of the configured one. */
export type MakeBody = (ground: BodyGround, feed: (input: RoleInput) => void) => Body | PadBody;

export interface MemberGround extends BodyGround {
  readonly clock: MonotonicClock;
  readonly makeBody?: MakeBody | undefined;
}

/** The body of a member, whose reports become inputs of its role. Rejects as openRobot does. */
export function openBody(
  ground: MemberGround,
  feed: (input: RoleInput) => void,
): Promise<Body | PadBody> {
  const { config, self, makeBody } = ground;
  if (makeBody) return Promise.resolve(makeBody(ground, feed));
  if (!isRobot(config.roster, self)) {
    return openPad(ground, (report) => feed({ type: 'pad-body', report }));
  }
  return openRobot(ground, (report) => feed({ type: 'body', report }));
}

/** Rejects with BoardError when this machine lacks what the board needs. `onReport` hears each change. */
export async function openRobot(
  ground: BodyGround,
  onReport: (report: BodyReport) => void,
): Promise<Body> {
  const board = boardOf(ground);
  const ports = portsOf(ground, onReport);
  switch (board.kind) {
    case 'virtual':
      return openVirtualBody(virtualLife(board, ground), ports.clock, ports.makeAlarm, onReport);
    case 'firmata':
    case 'gpio': {
      const connection = await connectionOf(board, ground);
      ground.onBoard?.(false);
      const { openRobotBody } = await import('../../hardware/robot-body.ts');
      // The configuration takes the file of a pad for no robot.
      return openRobotBody(connection, board.board as RobotBoard, ports);
    }
    case 'ros2': {
      ground.onBoard?.(false);
      const { openRos2Body } = await import('../../hardware/ros2/ros2-body.ts');
      return openRos2Body(board, ownRobotPorts(ground, onReport));
    }
    case 'program':
    case 'socket': {
      const { openProgramRobot } = await import('../../hardware/program/program-robot.ts');
      return opened(
        openProgramRobot(
          await withKeysHidden(board, ground.config),
          ownRobotPorts(ground, onReport),
        ),
      );
    }
    case 'own':
      throw joinsByItself(ground);
    case 'plug':
      // The configuration takes it for no robot.
      throw new BoardError('a plug drives no robot');
  }
}

/** As `openRobot`, for a pad. */
export async function openPad(
  ground: BodyGround,
  onReport: (report: PadReport) => void,
): Promise<PadBody> {
  const board = boardOf(ground);
  switch (board.kind) {
    case 'virtual':
      return openVirtualPad();
    case 'firmata':
    case 'gpio': {
      const connection = await connectionOf(board, ground);
      ground.onBoard?.(false);
      const { openPadBody } = await import('../../hardware/pad-body.ts');
      return openPadBody(connection, board.board as PadBoard, portsOf(ground, onReport));
    }
    case 'program':
    case 'socket': {
      const { openProgramPad } = await import('../../hardware/program/program-pad.ts');
      return opened(
        openProgramPad(await withKeysHidden(board, ground.config), portsOf(ground, onReport)),
      );
    }
    case 'plug':
      return (await import('./open-plug.ts')).openPlug(board, ground, onReport);
    case 'own':
      throw joinsByItself(ground);
    case 'ros2':
      // The configuration takes it for no pad.
      throw new BoardError('ROS 2 switches no pad');
  }
}

function joinsByItself({ config, self }: BodyGround): BoardError {
  const id = memberId(config.roster, self);
  return new BoardError(
    `${id} takes part from a program of its own (board: own): start that, or write board: { program: [...] }`,
  );
}

/** What can't be opened today can't be opened tomorrow either. */
async function opened<Opened>(opening: Promise<Opened>): Promise<Opened> {
  try {
    return await opening;
  } catch (error) {
    if (error instanceof SocketPathError) throw new Trouble(error.message, 'config');
    throw new BoardError((error as Error).message, { cause: error });
  }
}

/** What the body of a robot is given that a program of the user's own drives. */
export function ownRobotPorts(ground: BodyGround, onReport: (report: BodyReport) => void) {
  const { config, memory = NO_MEMORY } = ground;
  const board = boardOf(ground);
  const leaveMs = 'leaveMs' in board ? board.leaveMs : null;
  const pads = config.roster.pads.map(({ id }) => id);
  // A lease is longer than twice the time to leave (config/sense.ts).
  const mostLeaveMs = Math.ceil(config.timing.leaseMs / 2) - 1;
  const onSpot = (spot: Spot) => ground.onSpot?.(spot);
  return { ...portsOf(ground, onReport), onSpot, pads, memory, leaveMs, mostLeaveMs };
}

function boardOf({ config, self }: BodyGround): BoardConfig {
  return config.boards.get(memberId(config.roster, self))!;
}

export function portsOf<Report>(
  { clock, timers, onNotice, onStderr = () => {}, onBoard = () => {} }: BodyGround,
  onReport: (report: Report) => void,
): BodyPorts<Report> & ProgramLinkPorts {
  const makeAlarm = (ring: () => void) => clockAlarm(clock, ring, timers);
  return { clock, makeAlarm, onReport, onNotice, onStderr, onBoard };
}

/** Without a given charge, robots begin at different ones, as they would in life. */
function virtualLife(
  { speed, batteryPercent }: VirtualBoardConfig,
  { config, self }: BodyGround,
): VirtualBodyOptions {
  const { requestBelow, chargeTo } = config.charging;
  const corridors = config.roster.pads.some(({ corridor }) => corridor);
  const spread = requestBelow + 5 + ((self * 37) % Math.max(1, chargeTo - requestBelow - 5));
  return { speed, batteryPercent: batteryPercent ?? spread, requestBelow, chargeTo, corridors };
}

/**
 * An Arduino may be plugged in later. A package that is missing stays so, and nobody would look for that: rejects with
 * BoardError.
 */
export async function connectionOf(
  board: WiredBoardConfig,
  { needGpio = loadGpio }: Pick<BodyGround, 'needGpio'> = {},
): Promise<Connection> {
  if (board.kind === 'firmata') return { kind: 'firmata', port: board.port };
  try {
    await needGpio();
  } catch (error) {
    throw new BoardError((error as Error).message, { cause: error });
  }
  return { kind: 'gpio' };
}

async function loadGpio(): Promise<void> {
  const { loadGpioBinding } = await import('../../hardware/gpio/binding.ts');
  await loadGpioBinding();
}
