/**
 * The public API of the roles. Start reading at robot/robot-state.ts, decisions/situation.ts or
 * pad/pad.ts. The settings have a lighter entry point, charging/index.ts.
 */

export { ActiveAlarms } from './active-alarms.ts';
export { ChargeDetector } from './battery/charge-detector.ts';
export type { BatteryFacts } from './battery/facts.ts';
export { isSimulated, type Learned } from './battery/learned.ts';
export * from './body.ts';
export { GAUGE_KINDS, type GaugeKindName, type StatedBattery } from './charging/levels.ts';
export * from './charging/requests.ts';
export { Docking, type Move, type Readings } from './docking/docking.ts';
export * from './docking/steps.ts';
export * from './member/describe.ts';
export type { MemberOrder } from './member/member-orders.ts';
export * from './member/orders.ts';
export { removalReply } from './member/removal-order.ts';
export { PadController, WAKE_MS } from './pad/pad.ts';
export { MIN_REAL_VISIT_SETTLES } from './queue/outlook.ts';
export { type Wait, type WaitReason, WaitStatus } from './queue/wait-status.ts';
export { MAX_CRASHES } from './robot/docking-alarms.ts';
export { Robot } from './robot/robot.ts';
export { TRANSITIONS } from './robot/robot-state.ts';
export type * from './role.ts';
export type * from './status.ts';
export * from './virtual-body.ts';
export { placeFrom } from './whereabouts.ts';
