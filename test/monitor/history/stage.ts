/** A history for a test: in a file of its own, with a clock that is moved by hand. */

import { History, type HistoryOptions } from '../../../monitor/history/history.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { HistoryEvent } from '../../../monitor/view/wire.ts';
import { receivedWord } from '../../../src/runtime/received.ts';

export const START_MS = 1_800_000_000_000;

export interface Stage {
  readonly history: History;
  readonly warnings: string[];
  /** The true time. */
  nowMs: number;
  /** The error of the wall clock. */
  aheadMs: number;
}

export function stage(
  path: string,
  options: Partial<HistoryOptions> = {},
  { nowMs = START_MS, aheadMs = 0 } = {},
): Stage {
  const warnings: string[] = [];
  const it = { nowMs, aheadMs, warnings } as unknown as { -readonly [K in keyof Stage]: Stage[K] };
  it.history = new History({
    path,
    keepMs: 86_400_000,
    maxBytes: 64 * 1024 * 1024,
    wallMs: () => it.nowMs + it.aheadMs,
    monoMs: () => it.nowMs - nowMs,
    onWarning: (text) => warnings.push(text),
    ...options,
  });
  return it;
}

/** An event as the monitor gives it; `what` goes over the usual fields. */
export function event(
  atMs: number,
  from: string,
  name: string,
  what: Record<string, unknown> = {},
): Omit<HistoryEvent, 'id'> {
  const pad = typeof what.pad === 'string' ? what.pad : null;
  const record = {
    v: 1,
    t: atMs,
    mono: atMs - START_MS,
    from,
    boot: 1,
    seq: 1,
    event: receivedWord(name),
  } as const;
  return { atMs, from, event: record.event, pad, what: { ...record, ...what } };
}

export function anAlarm(id: string, sinceMs: number): AlarmView {
  return {
    ...{
      id,
      kind: 'member-silent',
      code: 'member-offline',
      severity: 'warning',
      sinceMs,
      zone: 'east',
      member: 'r3',
    },
    ...{ pad: null, text: 'r3 is silent', mend: 'look at r3' },
  };
}
