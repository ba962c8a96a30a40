/**
 * Typed accessors for the fields of a trace record. A field of the wrong type counts as missing.
 */
import type { TraceRecord, WorldEvent } from '../../src/runtime/trace.ts';

/** The `from` of records written by the simulated world. */
export const WORLD = 'world';

export function textOf(record: TraceRecord, field: keyof TraceRecord): string | null {
  const value = record[field];
  return typeof value === 'string' ? value : null;
}

export function numberOf(record: TraceRecord, field: keyof TraceRecord): number | null {
  const value = record[field];
  return typeof value === 'number' && Number.isFinite(value) ? value : null;
}

export function textsOf(record: TraceRecord, field: keyof TraceRecord): string[] {
  const value = record[field];
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
}

/** Formatted as `(3,7)`; null if the record has no fence. */
export function fenceOf(record: TraceRecord): string | null {
  const { fence } = record;
  return Array.isArray(fence) && fence.length === 2 ? `(${fence[0]},${fence[1]})` : null;
}

/** Whether the record is the given event of the simulated world. */
export function isOfWorld(record: TraceRecord, event: WorldEvent['event']): boolean {
  return record.from === WORLD && record.event === event;
}
