/** Extracts the injected faults and their durations from a trace. */

import { isOfWorld, numberOf, textOf, textsOf } from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord, WorldEvent } from '../../src/runtime/trace.ts';
import { lastsUntil } from '../faults/faults.ts';

export interface FaultSpan extends Span {
  readonly fault: string;
  readonly members: readonly string[];
  readonly what: string;
  /** Whether it lasts; if not, `toMs` is `fromMs`. */
  readonly lasts: boolean;
  /** Index of the fault's record. */
  readonly record: number;
}

/** In order of injection. */
export function faultsOf(records: readonly TraceRecord[], endMs: number): readonly FaultSpan[] {
  const heals = timesOf(records, 'heal');
  const starts = timesOf(records, 'start');
  const weathers = records.filter((record) => record.fault === 'weather');
  return records.flatMap((record, index): FaultSpan[] => {
    if (!isOfWorld(record, 'fault')) return [];
    const { mono: fromMs } = record;
    const fault = textOf(record, 'fault') ?? 'fault';
    const forMs = numberOf(record, 'forMs');
    const member = textOf(record, 'member');
    const members = member === null ? textsOf(record, 'members') : [member];
    const after = (times: readonly { readonly mono: number }[]): number =>
      times.find(({ mono }) => mono > fromMs)?.mono ?? endMs;
    const until = lastsUntil(fault);
    let toMs = fromMs;
    if (forMs !== null) toMs = Math.min(fromMs + forMs, endMs);
    else if (until === 'start')
      toMs = after(starts.filter((start) => members.includes(textOf(start, 'member') ?? '')));
    else if (until === 'heal') toMs = after(heals);
    // A heal ends all faults except downtime. Weather also ends with the next weather.
    if (until !== 'start') toMs = Math.min(toMs, Math.max(fromMs, after(heals)));
    if (fault === 'weather') toMs = Math.min(toMs, after(weathers));
    const what = textOf(record, 'what') ?? fault;
    return [{ fault, members, what, lasts: toMs > fromMs, fromMs, toMs, record: index }];
  });
}

export function timesOf(
  records: readonly TraceRecord[],
  event: WorldEvent['event'],
): readonly TraceRecord[] {
  return records.filter((record) => isOfWorld(record, event));
}
