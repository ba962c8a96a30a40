/** Entry point for emulated serial radios. */

export { EtherBench } from './bench.ts';
export { type EtherBenchEvent, jsonLine, type Port, textLine } from './events.ts';
export { type Commands, ptyCommandsOf } from './modules/make.ts';
