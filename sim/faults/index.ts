/** Entry point for the table of faults. */

export { ALL_FAULTS, faultNames } from './faults.ts';
