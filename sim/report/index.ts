/** Entry point for the HTML report of a run. */

export type { FleetInput } from './input.ts';
export { KeptRecords } from './kept.ts';
export { renderReport } from './report.ts';
export { pageScript } from './script.ts';
