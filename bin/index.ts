/**
 * The public API of the package: functions that join a robot or pad to a swarm
 * (docs/start/own-robot.md), the version, and the types of the documents that Roost publishes and
 * prints (docs/start/install.md). The types are as stable as the documents.
 */

import { join } from 'node:path';
import type {
  JoinOptions,
  JoinRobotOptions,
  SwarmPad,
  SwarmRobot,
} from '../firmware/library/index.ts';
import { pinnedRuntime, tooOld } from './runtime.js';

export { version } from '../firmware/index.ts';
export type {
  JoinEnd,
  JoinOptions,
  JoinRobotOptions,
  Power,
  RobotStop,
  RobotTask,
  SwarmPad,
  SwarmRobot,
  Turn,
} from '../firmware/library/index.ts';
/** Published at `roost/SWARM/robots/ID/cmd/VERB/reply`, and likewise for pads. */
export type { CommandReply } from '../firmware/telemetry/index.ts';
/** Published at `roost/SWARM/robots/ID/state`, and likewise for pads. Fields may be missing. */
export type { MemberState } from '../monitor/view/telemetry.ts';
/** Printed by `roost top --json`, and returned by a monitor for `GET /api/state`. */
export type { SwarmView } from '../monitor/view/view.ts';
/** Printed by `roost sim --json`. */
export type { Summary as SimulationSummary } from '../sim/campaign/index.ts';
/** The VERB of a command. */
export type { OrderName as CommandVerb } from '../src/roles/orders.ts';
/** Published at `roost/SWARM/robots/ID/event`, and likewise for pads. Also a line of a trace. */
export type { TraceRecord as MemberEvent } from '../src/runtime/trace.ts';

/** Runs the robot `id` of the swarm file in this process, like `roost robot ID`. */
export async function joinSwarm(options: JoinRobotOptions): Promise<SwarmRobot> {
  requireSupportedNode();
  return (await import('../firmware/library/index.ts')).joinSwarm(options);
}

/** Runs the controller of the pad `id` of the swarm file in this process, like `roost pad ID`. */
export async function joinSwarmAsPad(options: JoinOptions): Promise<SwarmPad> {
  requireSupportedNode();
  return (await import('../firmware/library/index.ts')).joinSwarmAsPad(options);
}

/**
 * A program that joins a swarm runs on its own Node.js. If that is too old, throws an error that
 * says where to find a newer one.
 */
function requireSupportedNode(): void {
  const { node } = process.versions;
  const problem = tooOld(node, process);
  if (problem === null) return;
  const pinned = pinnedRuntime(join(process.cwd(), 'package.json'), process);
  if (pinned === null) throw new Error(problem);
  throw new Error(`this is Node.js ${node}, which is too old: start your program with ${pinned}`);
}
