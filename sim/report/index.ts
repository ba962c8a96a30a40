/** Entry point for the HTML report of a run. */

export { columns } from './columns.ts';
export type { FleetInput, ZoneCapacity } from './input.ts';
export { KeptRecords } from './kept.ts';
export { renderReport, renderTrace } from './report.ts';
export { pageScript } from './script.ts';
export { quantile } from './statistics.ts';
export { isVirtual, TraceReader } from './trace-reader.ts';
