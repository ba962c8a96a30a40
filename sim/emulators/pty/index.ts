/** Entry point for the pseudo-terminals of emulated devices. */

export { PortError } from './port-path.ts';
