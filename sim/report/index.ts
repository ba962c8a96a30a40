/** Entry point for the HTML report of a run. */

export { columns } from './columns.ts';
export type { FleetInput } from './input.ts';
export { KeptRecords } from './kept.ts';
export { renderReport } from './report.ts';
export { pageScript } from './script.ts';
export { quantile } from './statistics.ts';
