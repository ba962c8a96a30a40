/** Entry point for opening and describing the hardware of a robot or a pad. */

export type { AllowConfig, DeviceName } from '../settings/swarm-config.ts';
export { bodyOf } from './bodies.ts';
export { configuredLeaveMs, usablePads } from './context.ts';
export { connectionOf, GPIO_DEVICE } from './johnny-five.ts';
export { openRobot, requireNoHazard } from './open-body.ts';
export { openPadMemory } from './pad-memory.ts';
export { programFolders, withKeysHidden } from './program-environment.ts';
