/** A history for a test: in a file of its own, with a clock that is moved by hand. */

import { DatabaseSync } from 'node:sqlite';
import { History, type HistoryOptions } from '../../../monitor/history/history.ts';
import { Recorder } from '../../../monitor/server/recorder.ts';
import { SteadyFold } from '../../../monitor/server/steady-fold.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { MemberState, Telemetry } from '../../../monitor/view/telemetry.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { HistoryEvent } from '../../../monitor/view/wire.ts';
import { receivedWord } from '../../../src/runtime/received.ts';
import type { EventRecord } from '../../../src/runtime/trace.ts';
import { alarm } from '../../support/fake-swarm.ts';

export const START_MS = 1_800_000_000_000;

export interface Stage {
  readonly history: History;
  readonly warnings: string[];
  /** The true time. */
  nowMs: number;
  /** The error of the wall clock. */
  aheadMs: number;
  readonly fold: SteadyFold;
  /** Passes a message through the fold, which follows the stays. */
  take(telemetry: Telemetry): void;
  hear(event: Omit<HistoryEvent, 'id'>): void;
  /** Passes on a live state of r1. */
  state(state: MemberState): void;
}

export function newFold(startedAtMs: number, corridors: Iterable<string> = []): SwarmFold {
  const fold = new SwarmFold({
    ...{ swarm: 'orchard', version: '1.2.3', startedAtMs, criticalBelow: 10 },
    ...{ silentAfterMs: 105_000, tokenBoundMs: 30_000, driftBoundPpm: 200 },
    expected: [...corridors].map((id) => ({ kind: 'pads', id, zone: 'east', corridor: true })),
  });
  fold.setBroker(true, null, startedAtMs);
  return fold;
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
  const { history } = it;
  const recorder = new Recorder({ history, zones: new Map(), onEvent() {} });
  it.fold = new SteadyFold(newFold(nowMs + aheadMs, options.corridors), () => it.nowMs);
  it.take = (telemetry) => {
    it.fold.take(telemetry, it.nowMs + it.aheadMs);
    recorder.take(telemetry, it.nowMs + it.aheadMs);
    history.updateStays(it.fold.records(it.nowMs + it.aheadMs).stays);
  };
  it.hear = ({ from, what }) =>
    it.take({ what: 'event', kind: 'robots', id: from, event: what as EventRecord });
  it.state = (state) =>
    it.take({ what: 'state', kind: 'robots', id: 'r1', state, retained: false });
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
  return alarm(id, {
    sinceMs,
    zone: 'east',
    member: 'r3',
    text: 'r3 is silent',
    mend: 'look at r3',
  });
}

/** Writes what is queued, and deletes what is over the limits. */
export function settle({ history }: Stage): void {
  history.flush();
  while (history.trim());
}

/** Runs SQL on a file that no history has open. */
export function change(path: string, sql: string): string {
  const database = new DatabaseSync(path);
  database.exec(sql);
  database.close();
  return path;
}
