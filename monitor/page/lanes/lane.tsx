/** One robot's lane: its activities as colored bars, under a line for its battery level. */

import { formatWholeSeconds, isPartial, lengthText, missedMs } from '../../view/format.ts';
import { isCurrent } from '../../view/members.ts';
import type { Activity, HistoryActivity, SeriesAnswer } from '../../view/wire.ts';
import { lengthOf, type Span } from '../../viewer/span.ts';
import { joiner, NOTHING } from '../charts/columns.ts';
import { lookup } from '../lookup.ts';
import { MemberLink } from '../member-name.tsx';
import { store } from '../store.ts';
import { Battery } from '../swarm/battery.tsx';
import { batteryPath, levelsOf } from '../swarm/battery-chart.tsx';
import { clock } from '../times.ts';

export const ACTIVITY_LABELS: Readonly<Record<Activity, string>> = {
  working: 'Working',
  waiting: 'Waiting',
  charging: 'Charging',
  driving: 'Docking or undocking',
  parked: 'Parked',
  fault: 'Fault',
  offline: 'Offline',
};

interface Props {
  readonly id: string;
  readonly span: Span;
  readonly nowMs: number;
  /** The instant that a link refers to. */
  readonly markedMs: number | undefined;
  readonly activities: readonly HistoryActivity[];
  readonly levels: SeriesAnswer | null;
}

type Bar = Span & { readonly activity: Activity; readonly isCut: boolean };

export function percentOf(span: Span, atMs: number): number {
  return Math.round((10_000 * (atMs - span.fromMs)) / lengthOf(span)) / 100;
}

export function Lane({ id, span, nowMs, markedMs, activities, levels }: Props) {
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
    const totalMs = bars.reduce(
      (sum, bar) => sum + (bar.activity === activity ? lengthOf(bar) : 0),
      0,
    );
    return totalMs < 1000 || activity === 'driving'
      ? []
      : `${label} ${formatWholeSeconds(totalMs)}`;
  });
  if (unseenMs >= 1000) totals.push(`No data ${formatWholeSeconds(unseenMs)}`);
  return bars.length === 0 ? 'No data in this range' : totals.join(' · ');
}
