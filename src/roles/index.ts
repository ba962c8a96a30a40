/**
 * The public API of the roles. Start reading at robot-state.ts and robot-state-machine.ts, or at
 * pad.ts. The settings have a lighter entry point, charging/index.ts.
 */
export * from './body.ts';
export { isSimulated, type Learned } from './charging/estimator.ts';
export type { MemberStatus, RosterStatus } from './describe.ts';
export type { MemberOrder } from './member-orders.ts';
export * from './orders.ts';
export { PadController, WAKE_MS } from './pad.ts';
export { Robot } from './robot.ts';
export { type Phase, TRANSITIONS } from './robot-state.ts';
export type * from './role.ts';
export * from './virtual-body.ts';
