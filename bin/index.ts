/**
 * The public API of the package: functions that join a robot or pad to a swarm
 * (docs/reference/program.md), the version, and the types of the documents that Roost publishes and
 * prints (docs/reference/program.md). The types are as stable as the documents.
 */

import { oldestNode } from '../firmware/index.ts';
import type {
  JoinOptions,
  JoinRobotOptions,
  Motors,
  ProgramMotors,
  RunningRobot,
  SwarmPad,
  SwarmRobot,
} from '../firmware/library/index.ts';
import type { BoardOptions } from '../firmware/library/open-board.ts';
import { claimStandardStreams } from '../firmware/library/started-by.ts';
import { recentLevels } from '../firmware/library/voltage.ts';
import type { MemberState as ReceivedState } from '../monitor/view/telemetry.ts';
import type { SwarmView as FoldedView } from '../monitor/view/view.ts';
import type { WithOpenWords } from '../src/runtime/received.ts';
import type { RecordHeader } from '../src/runtime/trace.ts';

export { version } from '../firmware/index.ts';
export type {
  JoinEnd,
  JoinOptions,
  JoinRobotOptions,
  Motion,
  Motors,
  Power,
  ProgramMotors,
  RobotStop,
  RobotTask,
  RunningRobot,
  Status,
  SwarmPad,
  SwarmRobot,
  Turn,
  WayMotion,
  Work,
} from '../firmware/library/index.ts';
export type { BoardOptions } from '../firmware/library/open-board.ts';
export { background, uninterrupted } from '../firmware/library/scope.ts';
export { type Chemistry, percentOfVolts } from '../firmware/library/voltage.ts';
/** Published at `roost/SWARM/robots/ID/cmd/VERB/reply`, and likewise for pads. */
export type { CommandReply } from '../firmware/telemetry/index.ts';
/** The keys of a robot's `report`. */
export type { RobotFields as RobotReport } from '../hardware/program/messages.ts';
/** Printed by `roost sim --json`. */
export type { Summary as SimulationSummary } from '../sim/campaign/index.ts';
/** The VERB of a command. */
export type { OrderName as CommandVerb } from '../src/roles/index.ts';

/** Published at `roost/SWARM/robots/ID/state`, and likewise for pads. Fields may be missing. */
export interface MemberState extends WithOpenWords<ReceivedState> {}
/** Printed by `roost top --json`, and returned by a monitor for `GET /api/state`. */
export interface SwarmView extends WithOpenWords<FoldedView> {}
/** Published at `roost/SWARM/robots/ID/event`, and likewise for pads. Also a line of a trace. */
export interface MemberEvent extends RecordHeader {
  readonly event: string;
  readonly [field: string]: unknown;
}

const isStartedByRoost = claimStandardStreams();

/** Makes this program the robot of the member that has started it. */
export async function joinSwarm(options: JoinRobotOptions = {}): Promise<SwarmRobot> {
  return (await loadLibrary('joinSwarm')).joinSwarm(options).catch(rethrow);
}

/** Like `joinSwarm`, but Roost calls the functions of `motors`, and handles errors and signals. */
export async function runRobot(
  motors: Motors | ProgramMotors,
  _options: JoinOptions = {},
): Promise<RunningRobot> {
  return (await loadLibrary('runRobot')).runRobot(motors, recentLevels).catch(rethrow);
}

/**
 * Resolves with a ready Board of `five`, the johnny-five module, for an Arduino that runs RoostFirmata.
 * Its dead-man switch guards each drive that the program creates, and the constructor of one that it cannot
 * stop throws. If the board is lost or reset, an uncaught error ends the program, so that it can be restarted.
 */
export async function openBoard<Board>(
  five: { readonly Board: new (options: never) => Board },
  options: BoardOptions,
): Promise<Board> {
  requireSupportedNode();
  const { openBoard } = await import('../firmware/library/open-board.ts');
  return openBoard(five, options).catch(rethrow);
}

/** Makes this program the charger switch of the pad member that has started it. */
export async function joinSwarmAsPad(_options: JoinOptions = {}): Promise<SwarmPad> {
  return (await loadLibrary('joinSwarmAsPad')).joinSwarmAsPad().catch(rethrow);
}

function loadLibrary(name: string) {
  requireSupportedNode();
  if (isStartedByRoost) return import('../firmware/library/index.ts');
  const message =
    `${name} works only in a program that Roost has started; set board: { program: [node, ./SCRIPT] } ` +
    `in the swarm file, where SCRIPT imports ${name} from 'roost', and run roost up`;
  throw Object.assign(new Error(message), { code: 'ERR_ROOST_NOT_STARTED' });
}

function requireSupportedNode(): void {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) >= oldestNode) return;
  const message = `Roost requires Node.js ${oldestNode} or later (found ${node}); install a newer version from https://nodejs.org`;
  throw new Error(message);
}

/**
 * For an uncaught error, Node.js prints the line that created it. A copy created here keeps the
 * library's minified source out of that output.
 */
function rethrow(error: Error): never {
  const copy = new Error(error.message);
  Object.setPrototypeOf(copy, Object.getPrototypeOf(error));
  throw Object.defineProperties(copy, {
    ...Object.getOwnPropertyDescriptors(error),
    stack: { value: error.stack },
  });
}
