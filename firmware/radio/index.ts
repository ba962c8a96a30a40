/** Entry point for opening and describing the transports that carry frames. */

export { longestSilenceMs } from '../config/defaults.ts';
export { openRadio } from './open-radio.ts';
export { radioWarnings, sharedProfile } from './radio-fit.ts';
export type { SerialConfig } from './serial/config.ts';
export { portConflictOf } from './serial/silence-watch.ts';
export { radioBrokerUrl, radioDevice, transportOf } from './transports.ts';
