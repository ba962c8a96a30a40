import { channel } from 'node:diagnostics_channel';

/** Gets an `Error` whenever a board has stopped the motors by itself. */
export const disturbances = channel('roost:disturbance');
