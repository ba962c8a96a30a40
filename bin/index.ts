/**
 * What programs can import from the package: how a robot or a pad of one's own joins a swarm (docs/start/own-robot.md), the version, and
 * the types of the documents that Roost publishes and prints (docs/start/install.md). They are as stable as the documents themselves.
 */

import type { JoinRobotOptions } from '../firmware/library/join-swarm.ts';
import type { SwarmPad } from '../firmware/library/join-swarm-as-pad.ts';
import type { JoinOptions } from '../firmware/library/member.ts';
import type { SwarmRobot } from '../firmware/library/robot.ts';
import { needNode } from './need-node.ts';

export type { JoinRobotOptions } from '../firmware/library/join-swarm.ts';
export type { Power, SwarmPad } from '../firmware/library/join-swarm-as-pad.ts';
export type { JoinEnd, JoinOptions } from '../firmware/library/member.ts';
export type { RobotStop, RobotTask, SwarmRobot, Turn } from '../firmware/library/robot.ts';
export { version } from '../firmware/platform/manifest.ts';
/** Published at `roost/SWARM/robots/ID/cmd/VERB/reply`, and the same of pads. */
export type { CommandReply } from '../firmware/telemetry/command.ts';
/** Published at `roost/SWARM/robots/ID/state`, and the same of pads. Not every member says everything. */
export type { MemberState } from '../monitor/view/told.ts';
/** Printed by `roost top --json`; answer of `GET /api/state` of a monitor. */
export type { SwarmView } from '../monitor/view/view.ts';
/** Printed by `roost sim --json`. */
export type { Summary as SimulationSummary } from '../sim/campaign/summary.ts';
/** The VERB of a command. */
export type { OrderName as CommandVerb } from '../src/roles/orders.ts';
/** Published at `roost/SWARM/robots/ID/event`, and the same of pads; a line of a trace. */
export type { TraceRecord as MemberEvent } from '../src/runtime/trace.ts';

/** This process becomes the robot `id` of the swarm file, as `roost robot ID` would be. */
export async function joinSwarm(options: JoinRobotOptions): Promise<SwarmRobot> {
  needNode();
  return (await import('../firmware/library/join-swarm.ts')).joinSwarm(options);
}

/** This process becomes the controller of the pad `id` of the swarm file, as `roost pad ID` would be. */
export async function joinSwarmAsPad(options: JoinOptions): Promise<SwarmPad> {
  needNode();
  return (await import('../firmware/library/join-swarm-as-pad.ts')).joinSwarmAsPad(options);
}
