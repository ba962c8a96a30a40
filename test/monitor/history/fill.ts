/**
 * Fills a history with weeks of a swarm's charges and alarms, through the monitor's recorder and in
 * virtual time. Each robot works for 90 minutes and charges for 30, and tops up once in between.
 *
 * Frames, renewals and battery samples are thinned, because a month of them is billions of rows. The detail that is
 * written still exceeds the size limit several times over, so trimming runs throughout.
 */

import { statSync } from 'node:fs';
import { History } from '../../../monitor/history/history.ts';
import { Recorder } from '../../../monitor/server/recorder.ts';
import type { Telemetry } from '../../../monitor/view/telemetry.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { EventName } from '../../../src/runtime/trace.ts';
import { alarm } from '../../support/fake-swarm.ts';
import { ingested } from '../../support/states.ts';
import { newFold } from './stage.ts';

interface FillOptions {
  readonly path: string;
  readonly robots: number;
  readonly days: number;
  readonly maxBytes: number;
  /** The time at which the filled range ends. */
  readonly endMs: number;
}

interface Counts {
  readonly charges: number;
  readonly alarms: number;
}

export interface FilledHistory {
  readonly written: Counts;
  /** What the history's queries return afterwards. */
  readonly kept: Counts;
  /** Events and frames that were written. */
  readonly detailRows: number;
  /** How far back events or frames still reach. */
  readonly detailMs: number;
  /** The largest size on disk, including the write-ahead log. */
  readonly peakBytes: number;
  readonly lostRows: number;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const FRAMES_MS = 2 * DAY_MS;
const CYCLE_MINUTES = 120;
/** The minutes of a robot's cycle at which it is admitted and at which it leaves. */
const VISITS = [
  { from: 45, until: 50, before: 55, after: 65 },
  { from: 89, until: 119, before: 20, after: 90 },
] as const;
/** Each robot raises two alarms a day. */
const ALARM_EVERY_MINUTES = 720;
const ROBOTS_A_ZONE = 50;
const NO_FIGURES = { entries: 0, entriesInAll: 0, framesPerSecond: null, framesPerEntry: 11.5 };
const RADIO_SHARE = { beat: 0.412, hold: 0.205, enter: 0.187, admit: 0.171, token: 0.025 };

export function fillHistory({ path, robots, days, maxBytes, endMs }: FillOptions): FilledHistory {
  const startMs = endMs - days * DAY_MS;
  let nowMs = startMs;
  const history = new History({
    ...{ path, maxBytes, keepMs: null, wallMs: () => nowMs, monoMs: () => nowMs },
    onWarning(text) {
      throw new Error(text);
    },
  });
  const swarm = Array.from({ length: robots }, (_, index) => ({
    id: `robot-${index + 1}`,
    pad: `pad-${Math.floor(index / 3) + 1}`,
    zone: `zone-${Math.floor(index / ROBOTS_A_ZONE) + 1}`,
    // The three robots of a pad take turns.
    shift: (index % 3) * 40 + Math.floor(index / 3),
    ...{ seq: 0, counter: 0 },
  }));
  const zones = new Map(swarm.map(({ id, zone }) => [id, zone]));
  const recorder = new Recorder({ history, zones, onEvent() {} });
  const fold = newFold(startMs);
  const take = (telemetry: Telemetry) => {
    fold.take(telemetry, nowMs);
    recorder.take(telemetry, nowMs);
  };
  const written = { charges: 0, alarms: 0 };
  let [detailRows, peakBytes] = [0, 0];

  const emit = (robot: (typeof swarm)[number], event: EventName, fields: object) => {
    const { id, pad, zone } = robot;
    robot.seq += 1;
    const stamp = {
      v: 1,
      t: nowMs,
      mono: nowMs - startMs,
      from: id,
      boot: 1,
      seq: robot.seq,
    } as const;
    take({ what: 'event', kind: 'robots', id, event: { ...stamp, event, ...fields } });
    detailRows += 1;
    // Frames are trimmed first, so older ones would only cost time.
    if (event === 'body' || endMs - nowMs > FRAMES_MS) return;
    history.frame({ atMs: nowMs, zone, from: id, kind: event, to: pad, pad, bytes: 40 });
    detailRows += 1;
  };

  const visit = (robot: (typeof swarm)[number], minute: number) => {
    for (const { from, until, before, after } of VISITS) {
      if (minute === from) robot.counter += 1;
      else if (minute !== until || robot.counter === 0) continue;
      const entry = { pad: robot.pad, epoch: 3, fence: [3, robot.counter] };
      const leased = { ...entry, until: nowMs - startMs + 180_000 };
      if (minute === from) {
        emit(robot, 'enter', leased);
        emit(robot, 'body', { phase: 'approaching', battery: before });
        emit(robot, 'body', { phase: 'charging', battery: before });
        written.charges += 1;
        continue;
      }
      emit(robot, 'renew', leased);
      const state = { zone: robot.zone, phase: 'leaving', battery: after };
      take({
        what: 'state',
        kind: 'robots',
        id: robot.id,
        state: ingested(state),
        retained: false,
      });
      emit(robot, 'exit', { ...entry, reason: robot.counter % 20 === 0 ? 'not-renewed' : 'done' });
    }
  };

  for (let minute = 0; nowMs < endMs; minute += 1) {
    const alarms: AlarmView[] = [];
    for (const robot of swarm) {
      visit(robot, (minute + robot.shift) % CYCLE_MINUTES);
      if ((minute + robot.shift) % ALARM_EVERY_MINUTES === 0) alarms.push(alarmOf(robot, nowMs));
    }
    history.updateStays(fold.records().stays);
    history.updateAlarms(alarms, nowMs);
    written.alarms += alarms.length;
    history.figures(
      { ...NO_FIGURES, waitP50Ms: 0, waitP99Ms: 9e4, radioShare: RADIO_SHARE },
      nowMs,
    );
    nowMs += MINUTE_MS;
    // Commits take most of the time. Larger batches would overshoot the size limit.
    if (minute % 4 !== 0 && nowMs < endMs) continue;
    history.flush();
    while (history.trim());
    peakBytes = Math.max(peakBytes, statSync(path).size + statSync(`${path}-wal`).size);
  }

  const kept = countKept(history, startMs, endMs);
  const { detailSinceMs } = history.queries.around({ fromMs: endMs, toMs: endMs }, null);
  const lostRows = history.status().lost;
  history.close();
  return {
    written,
    kept,
    detailRows,
    detailMs: endMs - (detailSinceMs ?? endMs),
    peakBytes,
    lostRows,
  };
}

function alarmOf({ id, zone }: { id: string; zone: string }, sinceMs: number): AlarmView {
  return alarm(`member-silent:${id}`, {
    ...{ sinceMs, zone, member: id },
    text: `${id} has sent no data for 2 minutes and may be offline`,
    mend: `Check that ${id} has power and can reach the broker. If you switched it off on purpose, acknowledge this alarm.`,
  });
}

/** Queries an hour at a time, so that no list is truncated. */
function countKept({ queries }: History, startMs: number, endMs: number): Counts {
  const kept = { charges: 0, alarms: 0 };
  for (let fromMs = startMs; fromMs < endMs; fromMs += 60 * MINUTE_MS) {
    const span = { fromMs, toMs: fromMs + 60 * MINUTE_MS - 1 };
    for (const counts of Object.values(queries.charges(span).pads))
      kept.charges += Object.values(counts).reduce((sum, count) => sum + count);
    const { alarms } = queries.timeline(span, null);
    kept.alarms += alarms.filter(({ sinceMs }) => sinceMs >= fromMs).length;
  }
  return kept;
}
