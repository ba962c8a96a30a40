/**
 * The public API of the roles. Start reading at robot/robot-state.ts, decisions/situation.ts or
 * pad/pad.ts. The settings have a lighter entry point, charging/index.ts.
 */

export {
  type BatteryFacts,
  GAUGE_KINDS,
  type GaugeKindName,
  type StatedBattery,
} from './battery/facts.ts';
export { isSimulated, type Learned } from './battery/learned.ts';
export * from './body.ts';
export { ActiveAlarms } from './member/active-alarms.ts';
export * from './member/describe.ts';
export type { MemberOrder } from './member/member-orders.ts';
export * from './member/orders.ts';
export { removalReply } from './member/removal-order.ts';
export { PadController, WAKE_MS } from './pad/pad.ts';
export { MIN_REAL_VISIT_SETTLES } from './queue/outlook.ts';
export { WaitStatus } from './queue/wait-status.ts';
export { MAX_CRASHES } from './robot/docking-alarms.ts';
export { Robot } from './robot/robot.ts';
export { type Phase, TRANSITIONS } from './robot/robot-state.ts';
export type * from './role.ts';
export * from './virtual-body.ts';
export { placeFrom } from './whereabouts.ts';
