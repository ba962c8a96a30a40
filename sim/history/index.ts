/** Entry point for the history of a zone: battery curves, waits and pad occupancy over time. */

export type { PadHistory, Point, RobotHistory, Spans, ZoneHistory } from './history.ts';
export { HistoryRecorder } from './recorder.ts';
