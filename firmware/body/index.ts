/** Entry point for opening and describing the hardware of a robot or a pad. */

export type { AllowConfig, DeviceName } from '../config/swarm-config.ts';
export { bodyOf } from './bodies.ts';
export { configuredLeaveMs, usablePads } from './context.ts';
export { dataFolder, programFolders } from './data-folder.ts';
export {
  connectionOf,
  GPIO_DEVICE,
  isSharingShuttle,
  OWN_PAD_FIX,
  requireOwnPad,
} from './johnny-five.ts';
export { withKeysHidden } from './key-variables.ts';
export { openRobot } from './open-body.ts';
export { openPadMemory } from './pad-memory.ts';
