/** What the page shows of three days, compared with what happened in the simulator. */
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Queries } from '../../../monitor/history/queries.ts';
import { appendColumns, NOTHING, withBreaks } from '../../../monitor/page/charts/columns.ts';
import { batteryPlot, waitPlot } from '../../../monitor/page/charts/plots.ts';
import { isPartial } from '../../../monitor/view/format.ts';
import type { LogbookEntry } from '../../../monitor/view/logbook.ts';
import type { SeriesName, Uncertainty } from '../../../monitor/view/wire.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { RecordedRun, START_MS } from './recorded-run.ts';

const [SECOND, MINUTE, HOUR] = [1000, 60_000, 3_600_000];
/** The truth is sampled, and the monitor records, once a second. */
const TOLERANCE_MS = 3 * SECOND;
const ROBOTS = ['r1', 'r2', 'r3', 'r4'];

/** It begins at 18:00, so the hours 6, 30 and 54 are midnight. */
const DAYS = `
seed: ${SEED}
robots: 4
pads: 1
speed: 1
for: 61h
timing: { profile: wifi, beatMs: 1200 }
bodies: { work: 3h, charge: 50m }
script:
  - { at: 2h, hold-robot: r1, for: 10m }
  - { at: 350m, hold-robot: r2, for: 25m }
  - { at: 10h, break-pad: p1, for: 30m }
  - { at: 14h, break-pad: p1, for: 10m }
  - { at: 1205m, hold-robot: r3, for: 30m }
  - { at: 1795m, break-pad: p1, for: 50m }
  - { at: 40h, break-pad: p1, for: 20m }
  - { at: 2405m, hold-robot: r4, for: 30m }
  - { at: 50h, hold-robot: r1, for: 20m }
`;

interface Span {
  readonly fromMs: number;
  toMs: number;
}

const scratch = scratchFolder();
/** By member and kind, such as `r1 hold`. */
const truth = new Map<string, Span[]>();
const gaps: (Span & { readonly cause: string })[] = [];
/** The `sinceMs` of p1's fault on the page, by the true time of the reading. */
const shownSince: [atMs: number, sinceMs: number][] = [];
let run: RecordedRun;
let queries: Queries;
let all: Span;

function note(key: string, isSo: boolean): void {
  const spans = truth.get(key) ?? [];
  truth.set(key, spans);
  const isOpen = spans.at(-1)?.toMs === Number.POSITIVE_INFINITY;
  if (isSo && !isOpen) spans.push({ fromMs: run.nowMs, toMs: Number.POSITIVE_INFINITY });
  if (!isSo && isOpen) spans.at(-1)!.toMs = run.nowMs;
}

/** Reads the roles themselves, and not their telemetry. */
function sample(): void {
  for (const host of run.swarm.hosts) {
    const status: Record<string, unknown> = { ...host.role?.describe(host.localMs()) };
    const { phase, held, waiting, working, fault } = status;
    note(`${host.name} hold`, held === true);
    note(`${host.name} fault`, Boolean(fault));
    note(`${host.name} charging`, phase === 'charging');
    for (const isWorking of [true, false]) {
      const key = `${host.name} ${isWorking ? 'queued' : 'wait'}`;
      const { reason = null } = (waiting ?? {}) as { reason?: string };
      for (const one of ['queue', 'pad-fault'])
        note(`${key} ${one}`, reason === one && (working === true) === isWorking);
    }
  }
}

function until(atMs: number): void {
  while (run.nowMs < START_MS + atMs) {
    run.advance(SECOND);
    sample();
    if (run.nowMs % MINUTE !== 30 * SECOND || run.aheadMs !== 0) continue;
    const alarm = run.process?.monitor.view().alarms.find(({ id }) => id === 'member-alarm:p1');
    if (alarm) shownSince.push([run.nowMs, alarm.sinceMs]);
  }
}

async function restart(atMs: number, forMs: number, { isCrash = false, aheadMs = 0 } = {}) {
  until(atMs);
  await run.stopMonitor({ isCrash });
  until(atMs + forMs);
  gaps.push({ fromMs: START_MS + atMs, toMs: run.nowMs, cause: 'monitor' });
  run.aheadMs = aheadMs;
  run.startMonitor();
}

function outage(atMs: number, forMs: number, keepsRetained: boolean): void {
  until(atMs);
  run.stopBroker({ keepsRetained });
  until(atMs + forMs);
  gaps.push({ fromMs: START_MS + atMs, toMs: run.nowMs, cause: 'broker' });
  run.startBroker();
}

beforeAll(async () => {
  run = new RecordedRun(parseScenario(DAYS, 'days'), join(scratch, 'days.sqlite'), {
    observer: {
      onEvent: ({ name }, { event }) => {
        if (event === 'enter' || event === 'exit') note(`${name} stay`, event === 'enter');
      },
    },
  });
  // A hold ends in the first gap, and another lasts through the second, at midnight.
  await restart(125 * MINUTE, 8 * MINUTE);
  await restart(358 * MINUTE, 5 * MINUTE);
  // One fault lasts through two restarts, and the next ends in a gap.
  await restart(605 * MINUTE, 15 * SECOND);
  await restart(615 * MINUTE, 3 * MINUTE, { isCrash: true });
  await restart(845 * MINUTE, 3 * HOUR);
  // A hold begins in the first outage.
  outage(20 * HOUR, 10 * MINUTE, true);
  outage(25 * HOUR, 2 * HOUR, false);
  // A board without a real-time clock starts at the time that it last saved, during a fault.
  await restart(1798 * MINUTE, 30 * MINUTE, { isCrash: true, aheadMs: -30 * MINUTE });
  until(1829 * MINUTE);
  run.aheadMs = 0;
  // A hold and a fault end in an outage, unlike their last retained states.
  outage(2410 * MINUTE, 40 * MINUTE, true);
  // The clock is wrong for a while, and a hold ends meanwhile.
  until(3010 * MINUTE);
  run.aheadMs = 5 * HOUR;
  until(3030 * MINUTE);
  run.aheadMs = 0;
  until(60 * HOUR);
  run.process!.history.flush();
  queries = run.process!.history.queries;
  all = { fromMs: START_MS, toMs: run.nowMs };
});

function isNear(one: number, other: number): boolean {
  return Math.abs(one - other) <= TOLERANCE_MS;
}

/** Known ends must be those of a true span, and unknown ones must lie within it. */
function expectTrue(key: string, fromMs: number, untilMs: number | null, marks: Uncertainty): void {
  const toMs = untilMs ?? all.toMs;
  const fits = (truth.get(key) ?? []).some(
    (span) =>
      (marks.isSinceUnknown ? fromMs >= span.fromMs - TOLERANCE_MS : isNear(fromMs, span.fromMs)) &&
      (marks.isEndUnknown || untilMs === null
        ? toMs <= span.toMs + TOLERANCE_MS
        : isNear(toMs, span.toMs)),
  );
  const times = `${(fromMs - START_MS) / MINUTE} to ${(toMs - START_MS) / MINUTE} min`;
  expect.soft(fits, `${key} from ${times}: ${JSON.stringify(marks)}`).toBe(true);
}

function logbookOf(member: string): readonly LogbookEntry[] {
  return queries.logbook(all, member, run.process!.monitor.view(), 5000).entries;
}

function columnsOf(name: SeriesName, span: Span) {
  const columns = appendColumns(NOTHING, queries.series(span, name, []), span.fromMs);
  return withBreaks(columns, span.toMs - span.fromMs, name === 'battery');
}

test('the timeline and every logbook list exactly the true gaps', () => {
  const listed = queries.timeline(all, null).gaps!;
  expect(listed.map(({ cause }) => cause)).toEqual(gaps.map(({ cause }) => cause));
  for (const [at, { fromMs, toMs }] of gaps.entries()) {
    // A crash loses the time since the last write.
    expect(fromMs - listed[at]!.fromMs).toBeGreaterThanOrEqual(0);
    expect(fromMs - listed[at]!.fromMs).toBeLessThanOrEqual(12 * SECOND);
    expect(listed[at]!.untilMs).toBe(toMs);
  }
  for (const member of [...ROBOTS, 'p1'])
    expect(logbookOf(member).filter(({ kind }) => kind === 'gap')).toHaveLength(gaps.length);
});

describe('in the charts', () => {
  const RANGES = [10 * MINUTE, HOUR, 24 * HOUR, 7 * 24 * HOUR];
  const spansOf = (lengthMs: number): Span[] =>
    gaps.flatMap((gap) =>
      [gap.fromMs, gap.toMs].map((atMs) => ({
        fromMs: atMs - lengthMs / 2 + 777,
        toMs: atMs + lengthMs / 2 + 777,
      })),
    );

  test.each(RANGES)('of %i ms, every battery level was measured', (lengthMs) => {
    const bucketMs = Math.max(10 * SECOND, Math.ceil((lengthMs + 1) / 2000));
    const levels = Map.groupBy(run.heard, ({ robot, level }) => `${robot} ${level}`);
    let points = 0;
    for (const span of spansOf(lengthMs)) {
      const plot = batteryPlot(columnsOf('battery', span), false, '', String);
      for (const { id, drawn } of plot.lines)
        for (const [column, level] of drawn.entries()) {
          if (level == null) continue;
          points += 1;
          const fromMs = plot.atMs[column]!;
          const isAt = ({ atMs }: { atMs: number }) => atMs >= fromMs && atMs < fromMs + bucketMs;
          if (!levels.get(`${id} ${level}`)?.some(isAt))
            expect.fail(`${id} did not have ${level} % at ${(fromMs - START_MS) / MINUTE} min`);
        }
    }
    expect(points).toBeGreaterThan(500);
  });

  test.each(RANGES)('of %i ms, no line enters a gap', (lengthMs) => {
    const bucketMs = Math.max(10 * SECOND, lengthMs / 2000);
    for (const span of spansOf(lengthMs))
      for (const plot of [
        batteryPlot(columnsOf('battery', span), false, '', String),
        waitPlot(columnsOf('wait', span)),
      ])
        for (const { id, drawn } of plot.lines) {
          const points = [...drawn.entries()].filter(([, value]) => value !== undefined);
          for (const [at, [column, value]] of points.entries()) {
            const [before, previous] = points[at - 1] ?? [column, null];
            if (value === null) continue;
            const fromMs = plot.atMs[previous === null ? column : before]!;
            const crossed = gaps.find(
              (gap) => fromMs < gap.toMs && gap.fromMs < plot.atMs[column]!,
            );
            if (crossed)
              expect.fail(`${id} enters ${JSON.stringify(crossed)} in steps of ${bucketMs}`);
          }
        }
  });

  test('Min and Max do not depend on the range, and are the extremes that were heard', () => {
    for (const lengthMs of [60 * HOUR, 7 * 24 * HOUR, 365 * 24 * HOUR]) {
      const span = { fromMs: all.toMs - lengthMs, toMs: all.toMs };
      const { lines } = batteryPlot(columnsOf('battery', span), false, '', String);
      expect(lines).toHaveLength(ROBOTS.length);
      for (const { id, figures } of lines) {
        const levels = run.heard.flatMap(({ robot, level }) => (robot === id ? level : []));
        expect([figures.lowest, figures.highest]).toEqual([
          Math.min(...levels),
          Math.max(...levels),
        ]);
      }
    }
  });
});

test('every duration in a logbook is true, or is called unknown', () => {
  const checked: string[] = [];
  for (const member of [...ROBOTS, 'p1'])
    for (const entry of logbookOf(member)) {
      const { kind, code, text, atMs, untilMs } = entry;
      const isKnownWait = kind === 'wait' && (code === 'queue' || code === 'pad-fault');
      const what =
        (kind === 'charge' && member !== 'p1' && 'stay') ||
        (kind === 'hold' && 'hold') ||
        (isKnownWait && `${/^(kept )?working/.test(text) ? 'queued' : 'wait'} ${code}`);
      expect(/duration is unknown/.test(text), text).toBe(isPartial(entry));
      if (!what) continue;
      expectTrue(`${member} ${what}`, atMs, untilMs, entry);
      checked.push(
        `${kind}${entry.isSinceUnknown ? ' start' : ''}${entry.isEndUnknown ? ' end' : ''}`,
      );
    }
  // Each case has occurred, and most durations are known.
  expect(checked).toEqual(
    expect.arrayContaining([
      'charge',
      'charge end',
      'hold',
      'hold start',
      'hold end',
      'wait',
      'wait start',
      'wait end',
    ]),
  );
  expect(checked.filter((one) => !one.includes(' ')).length).toBeGreaterThan(0.75 * checked.length);
});

test('every stay that the monitor could see is listed once, also on the timeline', () => {
  const { stays } = queries.timeline(all, null);
  for (const stay of stays) expectTrue(`${stay.robot} stay`, stay.fromMs, stay.untilMs, stay);
  for (const robot of ROBOTS) {
    const isHidden = ({ fromMs, toMs }: Span) =>
      gaps.some((gap) => gap.fromMs <= fromMs && toMs <= gap.toMs);
    const visible = truth.get(`${robot} stay`)!.filter((span) => !isHidden(span));
    expect(visible.length).toBeGreaterThan(8);
    expect(stays.filter((stay) => stay.robot === robot)).toHaveLength(visible.length);
  }
});

test('the lanes show true charges, and nothing in a gap', () => {
  for (const [robot, bars] of Object.entries(queries.activities(all, ROBOTS).robots)) {
    expect(bars.length).toBeGreaterThan(30);
    for (const bar of bars) {
      const toMs = bar.untilMs ?? all.toMs;
      expect(gaps.filter((gap) => bar.fromMs < gap.toMs && gap.fromMs < toMs)).toEqual([]);
      // Within the phase, a robot without a current counts as waiting.
      if (bar.activity === 'charging')
        expectTrue(`${robot} charging`, bar.fromMs, toMs, {
          isSinceUnknown: true,
          isEndUnknown: true,
        });
    }
  }
});

test('each fault is one alarm with its true start, on the page and in the history', () => {
  const faults = truth.get('p1 fault')!;
  const alarms = queries.timeline(all, null).alarms.filter(({ id }) => id === 'member-alarm:p1');
  expect(faults).toHaveLength(4);
  expect(alarms.map(isPartial)).toEqual([false, true, false, true]);
  // An alarm is held for 2 s after its condition.
  for (const alarm of alarms)
    expectTrue('p1 fault', alarm.sinceMs, alarm.untilMs! - 2 * SECOND, alarm);
  expect(shownSince.length).toBeGreaterThan(50);
  for (const [atMs, sinceMs] of shownSince)
    expectTrue('p1 fault', sinceMs, Math.min(atMs, sinceMs), { isEndUnknown: true });
});
