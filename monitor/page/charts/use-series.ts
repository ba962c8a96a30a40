/**
 * Fetches a series from the monitor's history. While the chart follows the present, only new points are
 * fetched, every ten seconds: a large swarm has hundreds of thousands of values a day.
 */

import { useEffect, useMemo, useState } from 'preact/hooks';
import { errorMessage } from '../../view/format.ts';
import type { SeriesAnswer, SeriesName } from '../../view/wire.ts';
import type { Span } from '../../viewer/span.ts';
import { store } from '../store.ts';
import { appendColumns, type Columns, NOTHING, withBreaks } from './columns.ts';

interface Series {
  /** Null before the first response. */
  readonly columns: Columns | null;
  readonly problem: string | null;
}

/** The polling interval for new points. */
export const LIVE_EVERY_MS = 10_000;
/** The monitor writes values with a delay, so consecutive requests overlap by this much. */
const OVERLAP_MS = 30_000;
/** Appended points are finer than the rest, so refetch everything after this many appends. */
const MAX_APPENDS = 90;

interface Kept {
  /** The cache key. Different members or a different span start over. */
  readonly of: string;
  readonly raw: Columns;
  readonly additions: number;
  readonly untilMs: number;
}

/** @param members null while the members are unknown; nothing is fetched then */
export function useSeries(
  name: SeriesName,
  members: readonly string[] | null,
  span: Span,
  following: boolean,
): Series {
  const lengthMs = span.toMs - span.fromMs;
  const who = members?.map((id) => `&member=${encodeURIComponent(id)}`).join('');
  const of = `${who} ${following ? lengthMs : `${span.fromMs} ${span.toMs}`}`;
  const [kept, setKept] = useState<Kept | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const { fromMs, toMs } = span;

  useEffect(() => {
    if (who === undefined) return;
    let dropped = false;
    const goesOn = kept?.of === of && following && kept.additions < MAX_APPENDS;
    if (kept?.of === of && !following) return;
    const askFromMs = goesOn ? Math.max(fromMs, kept.untilMs - OVERLAP_MS) : fromMs;
    const path = `api/history/series?from=${askFromMs}&to=${toMs}&name=${name}${who}`;
    store.get<SeriesAnswer>(path).then(
      (answer) => {
        if (dropped) return;
        const raw = appendColumns(goesOn ? kept.raw : NOTHING, answer, fromMs);
        setKept({ of, raw, additions: goesOn ? kept.additions + 1 : 0, untilMs: toMs });
        setProblem(null);
      },
      (error: unknown) => {
        if (!dropped) setProblem(errorMessage(error));
      },
    );
    return () => {
      dropped = true;
    };
    // `kept` is omitted on purpose: fetch when the time or the query changes, not on each response.
  }, [name, of, fromMs, toMs, following, store.reconnects.value]);

  const columns = useMemo(
    () => (kept === null ? null : withBreaks(kept.raw, lengthMs, name === 'battery')),
    [kept, lengthMs, name],
  );
  return { columns, problem };
}
