/**
 * The timeline: one lane per robot, with what it did and its battery level. Only one page of robots
 * is fetched, so the monitor's work does not depend on the size of the swarm.
 */

import { useMemo, useState } from 'preact/hooks';
import { formatWholeSeconds, isPartial, lengthText, missedMs } from '../../view/format.ts';
import { isCurrent } from '../../view/members.ts';
import type { ActivitiesAnswer, Activity, HistoryActivity, SeriesAnswer } from '../../view/wire.ts';
import { lengthOf, type Span } from '../../viewer/span.ts';
import { localOffsetMs, spanText, ticksOf } from '../../viewer/times.ts';
import { joiner, NOTHING } from '../charts/columns.ts';
import { lookup } from '../lookup.ts';
import { MemberLink } from '../member-name.tsx';
import { RangeButtons } from '../range-buttons.tsx';
import { navigate } from '../route.ts';
import { store, useView, type ViewProps } from '../store.ts';
import { Battery } from '../swarm/battery.tsx';
import { batteryPath, levelsOf } from '../swarm/battery-chart.tsx';
import { FilterBar } from '../swarm/filter-bar.tsx';
import { Pager } from '../swarm/pager.tsx';
import { NO_FILTER, orderRobots, pageOf } from '../swarm/robot-order.ts';
import { hashOf, parsePosition } from '../timeline/address.ts';
import { HistoryBegins, Pending } from '../timeline/history-notices.tsx';
import { endingAt, PRESETS, rounded, withinHistory } from '../timeline/span.ts';
import { useHistoryQuery } from '../timeline/use-history-query.ts';
import { clock } from '../times.ts';
import '../timeline/timeline.css';
import './lanes.css';

const PER_PAGE = 20;
const MINUTE_MS = 60_000;
/** As many labels as fit on a phone. */
const MAX_TICKS = 6;

export function LanesView({ query = '' }: ViewProps) {
  const [filter, setFilter] = useState(NO_FILTER);
  const [turned, turn] = useState(0);
  const sinceMs = useView((view) => view && (view.hub.historySinceMs ?? view.hub.startedAtMs));
  const live = store.live.value;
  const nowMs = live.up ? store.nowMs.value : live.sinceMs;
  const position = useMemo(() => parsePosition(`?${query}`), [query]);
  const lastMs = position.lastMs ?? PRESETS.at(-1)!.lengthMs;
  // A young history is not squeezed into a corner.
  const recentMs = Math.min(lastMs, Math.max(MINUTE_MS, nowMs - (sinceMs ?? 0)));
  const span = position.span
    ? withinHistory(position.span, Number.POSITIVE_INFINITY)
    : endingAt(nowMs, recentMs);

  const view = store.view.peek();
  const ids = view ? orderRobots(view, filter, { by: 'id', descending: false }) : [];
  const page = pageOf(ids, turned, PER_PAGE);
  const range = rangeQuery(span, nowMs, page.items);
  const asked = useHistoryQuery<ActivitiesAnswer>(range && `api/history/activities?${range}`);
  const levels = useHistoryQuery<SeriesAnswer>(range && `api/history/series?name=battery&${range}`);
  if (view === null) return <p class="notice">Waiting for data from the monitor...</p>;

  const show = (toMs: number, lengthMs: number): void => {
    const next = toMs >= nowMs - MINUTE_MS ? null : rounded(endingAt(toMs, lengthMs));
    const lastMs = next === null ? lengthMs : undefined;
    navigate(hashOf({ span: next, lastMs, close: null, chosen: null }, 'timeline'));
  };
  const lengthMs = position.span ? lengthOf(span) : lastMs;
  const step = (name: string, toMs: number, isDisabled: boolean) => (
    <button type="button" disabled={isDisabled} onClick={() => show(toMs, lengthMs)}>
      {name}
    </button>
  );
  return (
    <section class="tl" aria-labelledby="lanes-title">
      <h1 id="lanes-title" class="visually-hidden">
        Timeline
      </h1>
      <div class="tl-tools" role="toolbar" aria-label="Timeline">
        <span class="tl-group">
          <RangeButtons
            ranges={PRESETS}
            chosenMs={lengthMs}
            onChoose={(range) => show(span.toMs, range.lengthMs)}
          />
        </span>
        <span class="tl-group">
          {step('Earlier', span.fromMs, span.fromMs <= (sinceMs ?? 0))}
          {step('Later', span.toMs + lengthMs, !position.span)}
          {step('Now', nowMs, !position.span)}
        </span>
      </div>
      <FilterBar filter={filter} onChange={setFilter} />
      <p class="tl-range">
        <span>{spanText(span, localOffsetMs(span.toMs))}</span>
        <HistoryBegins span={span} />
        {range ? (
          <Pending asked={asked.problem === null && levels.problem ? levels : asked} />
        ) : (
          <span>No robots to show.</span>
        )}
        {asked.answer?.truncated && (
          <span class="tl-note">Some records are not shown. Select a shorter range.</span>
        )}
      </p>
      <Legend />
      <Pager what="robots" at="top" page={page} turn={turn} />
      <Axis span={span} />
      <ul class="lanes">
        {asked.answer &&
          page.items.map((id) => (
            <Lane
              key={id}
              id={id}
              span={span}
              nowMs={nowMs}
              markedMs={position.chosen?.atMs}
              activities={lookup(asked.answer?.robots, id) ?? []}
              levels={levels.answer}
            />
          ))}
      </ul>
      <p class="foot">
        <a href={hashOf(position)}>Protocol diagnostics</a>
      </p>
    </section>
  );
}

/** The range is rounded, so that a long one is fetched again only once a minute. */
function rangeQuery(span: Span, nowMs: number, ids: readonly string[]): string | null {
  if (ids.length === 0) return null;
  const stepMs = lengthOf(span) > 60 * MINUTE_MS ? MINUTE_MS : 5000;
  const fromMs = Math.max(0, Math.floor(span.fromMs / stepMs) * stepMs);
  const toMs = Math.max(fromMs, (Math.floor(Math.min(span.toMs, nowMs) / stepMs) + 1) * stepMs);
  return `from=${fromMs}&to=${toMs}${ids.map((id) => `&member=${encodeURIComponent(id)}`).join('')}`;
}

function Legend() {
  return (
    <ul class="lane-legend" aria-label="Legend">
      {Object.entries({ ...ACTIVITY_LABELS, unknown: 'No data' }).map(([activity, label]) => (
        <li key={activity}>
          <span class="swatch" data-activity={activity} />
          {label}
        </li>
      ))}
      <li>
        <span class="swatch line" />
        Battery, 0 to 100 %
      </li>
    </ul>
  );
}

function Axis({ span }: { readonly span: Span }) {
  return (
    <svg class="lane-axis" aria-hidden="true">
      {ticksOf(span, MAX_TICKS, 1, localOffsetMs(span.toMs)).map(({ atMs, label }) => {
        const x = percentOf(span, atMs);
        return (
          <g key={atMs}>
            {x > 7 && x < 93 && (
              <text x={`${x}%`} y="12" text-anchor="middle">
                {label}
              </text>
            )}
            <line x1={`${x}%`} x2={`${x}%`} y1="16" y2="22" />
          </g>
        );
      })}
    </svg>
  );
}

const ACTIVITY_LABELS: Readonly<Record<Activity, string>> = {
  working: 'Working',
  waiting: 'Waiting',
  charging: 'Charging',
  driving: 'Docking or undocking',
  parked: 'Parked',
  fault: 'Fault',
  offline: 'Offline',
};

interface LaneProps {
  readonly id: string;
  readonly span: Span;
  readonly nowMs: number;
  /** The instant that a link refers to. */
  readonly markedMs: number | undefined;
  readonly activities: readonly HistoryActivity[];
  readonly levels: SeriesAnswer | null;
}

type Bar = Span & { readonly activity: Activity; readonly isCut: boolean };

function percentOf(span: Span, atMs: number): number {
  return Math.round((10_000 * (atMs - span.fromMs)) / lengthOf(span)) / 100;
}

/** One robot's lane: its activities as colored bars, under a line for its battery level. */
function Lane({ id, span, nowMs, markedMs, activities, levels }: LaneProps) {
  const x = (atMs: number): number => percentOf(span, atMs);
  const bars = activities
    .map(
      ({ activity, fromMs, untilMs, ...uncertainty }): Bar => ({
        activity,
        isCut: isPartial(uncertainty) || fromMs < span.fromMs || (untilMs ?? nowMs) > span.toMs,
        fromMs: Math.max(fromMs, span.fromMs),
        toMs: Math.min(untilMs ?? nowMs, span.toMs),
      }),
    )
    .filter((bar) => lengthOf(bar) > 0);
  const points = levels ? levelsOf(levels, id) : [];
  const robot = span.toMs >= nowMs ? lookup(store.view.peek()?.robots, id) : null;
  if (robot?.battery != null && isCurrent(robot))
    points.push({ atMs: nowMs, level: robot.battery });
  const unseenMs = missedMs(levels?.gaps ?? [], span.fromMs, Math.min(span.toMs, nowMs));
  const line = batteryPath(
    points,
    joiner(levels ?? NOTHING, lengthOf(span)),
    ({ atMs, level }) => `${x(atMs)} ${100 - level}`,
  );
  return (
    <li class="lane">
      <p>
        <MemberLink id={id} />
        <Battery percent={points.at(-1)?.level ?? null} />
        <span class="muted">{totalsText(bars, unseenMs)}</span>
      </p>
      <svg viewBox="0 -3 100 106" preserveAspectRatio="none" aria-hidden="true">
        {bars.map((bar) => (
          <rect
            key={bar.fromMs}
            data-activity={bar.activity}
            x={x(bar.fromMs)}
            width={x(bar.toMs) - x(bar.fromMs)}
            y="-3"
            height="106"
          >
            <title>{`${ACTIVITY_LABELS[bar.activity]} from ${clock(bar.fromMs)} for ${lengthText(lengthOf(bar), bar.isCut)}`}</title>
          </rect>
        ))}
        <path class="lane-level" d={line} />
        {markedMs !== undefined && <path class="lane-mark" d={`M${x(markedMs)} -3v106`} />}
      </svg>
    </li>
  );
}

/** The lane in words, which need no colors: `Working 5 h 10 min · Waiting 12 min`. */
function totalsText(bars: readonly Bar[], unseenMs: number): string {
  const totals = Object.entries(ACTIVITY_LABELS).flatMap(([activity, label]) => {
    const ofActivity = bars.filter((bar) => bar.activity === activity);
    const totalMs = ofActivity.reduce((sum, bar) => sum + lengthOf(bar), 0);
    return totalMs < 1000 || activity === 'driving'
      ? []
      : `${label} ${formatWholeSeconds(totalMs)}`;
  });
  if (unseenMs >= 1000) totals.push(`No data ${formatWholeSeconds(unseenMs)}`);
  return bars.length === 0 ? 'No data in this range' : totals.join(' · ');
}
