/** Entry point for opening and describing the hardware of a robot or a pad. */

export { bodyOf } from './bodies.ts';
export { dataFolder } from './data-folder.ts';
export { GPIO_DEVICE } from './johnny-five.ts';
export { withKeysHidden } from './key-variables.ts';
export { connectionOf } from './open-body.ts';
