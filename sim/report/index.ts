/** Entry point for the HTML report of a run. */

export { KeptRecords } from './kept.ts';
export { renderReport } from './report.ts';
export { pageScript } from './script.ts';
