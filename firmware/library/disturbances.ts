import { channel } from 'node:diagnostics_channel';

/** Carries an `Error` whenever something other than the program has stopped the motors. */
export const disturbances = channel('roost:disturbance');
