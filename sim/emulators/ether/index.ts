/** Entry point for emulated serial radios. */

export { EtherEmulator } from './emulator.ts';
export { type EtherEmulatorEvent, jsonLine, type Port, textLine } from './events.ts';
export { type Commands, ptyCommandsOf } from './modules/make.ts';
