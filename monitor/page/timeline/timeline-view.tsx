/**
 * The protocol timeline: stays, leaders and alarms from the monitor's history, and for short ranges all
 * frames and events.
 *
 * It follows the present, merging in live events, until the user navigates. Only the displayed
 * range is fetched, and the position is stored in the URL.
 */

import { useComputed } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { AroundAnswer, HistoryEvent, TimelineAnswer } from '../../view/wire.ts';
import type { ViewState } from '../../viewer/actions.ts';
import { ModelIndex } from '../../viewer/model-index.ts';
import { lengthOf, middleOf, type Span } from '../../viewer/span.ts';
import { localOffsetMs } from '../../viewer/times.ts';
import { Viewer } from '../../viewer/viewer.tsx';
import { RangeButtons } from '../range-buttons.tsx';
import { routeOf } from '../route.ts';
import { store, useView } from '../store.ts';
import { hashOf, parsePosition, positionFor, type TimelinePosition } from './address.ts';
import { HistoryBegins, Pending } from './history-notices.tsx';
import { type LaneFilter, type LaneSelection, selectLanes } from './lane-selection.ts';
import { withAlarms, withEvents } from './live.ts';
import { modelOf } from './model.ts';
import { endingAt, PRESETS, rounded, withinHistory } from './span.ts';
import '../../viewer/colours.css';
import '../../viewer/viewer.css';
import '../../viewer/transcript.css';
import './timeline.css';
import { type HistoryQuery, useHistoryQuery } from './use-history-query.ts';

/** Frames are fetched only for ranges up to this length. */
const CLOSE_MS = 60_000;

/** Events and frames are deleted long before the charges and alarms of the same time. */
type Detail = AroundAnswer & { readonly detailSinceMs?: number | null };

export function TimelineView() {
  const [position, setPosition] = usePosition();
  const lengthMs = position.lastMs ?? PRESETS[0]!.lengthMs;
  const [choice, setChoice] = useState<LaneFilter>({ zone: null, page: 0 });

  // Advance in visible steps: a 24 h range moves less than a pixel per second.
  const stepMs = Math.min(5000, Math.max(1000, Math.round(lengthMs / 2000)));
  const nowMs = useComputed(() => Math.floor(store.nowMs.value / stepMs) * stepMs).value;
  // The view changes ten times a second. Peek at it, and re-render only as time advances and when
  // the first view arrives.
  const swarm = store.view.peek();
  const known = useView((view) => view !== null);
  const following = position.span === null;
  const span = useMemo(
    () => position.span ?? endingAt(nowMs + lengthMs / 40, lengthMs),
    [position.span, lengthMs, following ? nowMs : 0],
  );
  const view = position.close ?? span;
  const { zone } = choice;
  const asked = useHistoryQuery<TimelineAnswer>(timelinePath(span, following, zone));
  const isClose = lengthOf(view) <= CLOSE_MS;
  const askedClose = useHistoryQuery<Detail>(isClose ? aroundPath(view, zone) : null);
  const close = isClose ? askedClose.answer : null;
  const live = useLiveEvents();
  // Open intervals extend to now while following, and otherwise to the time of the response.
  const answeredAtMs = useMemo(() => store.nowMs.peek(), [asked.answer]);
  const endMs = following ? nowMs : answeredAtMs;
  const picture = useMemo(() => {
    if (asked.answer === null) return null;
    const within = live.current.filter(({ atMs }) => atMs >= span.fromMs && atMs <= span.toMs);
    const merged = withEvents(asked.answer, within);
    const alarms = withAlarms(merged.alarms, span.toMs >= endMs ? (swarm?.alarms ?? []) : []);
    const ofZone = alarms.filter(
      (alarm) => zone === null || alarm.zone === null || alarm.zone === zone,
    );
    const answer = { ...merged, alarms: ofZone };
    const pads = merged.stays.map(({ pad }) => pad);
    const selection = selectLanes(swarm, pads, choice);
    const offsetMs = localOffsetMs(span.toMs);
    const model = modelOf({ answer, close, view: swarm, selection, span, nowMs: endMs, offsetMs });
    return { ground: selection, data: new ModelIndex(model) };
  }, [known, asked.answer, close, endMs, choice]);

  const look = (next: ViewState) => {
    // Selecting a line does not stop following.
    if (next.view === view) setPosition({ ...position, chosen: next.chosen });
    else setPosition(positionFor(span, { ...next, view: withinHistory(next.view, nowMs) }));
  };
  const follow = (length: number | null) => {
    const range = length === null ? { span } : { span: null, lastMs: length };
    setPosition({ ...range, close: null, chosen: position.chosen });
  };
  const link = () =>
    new URL(hashOf({ ...position, span: rounded(span) }), window.location.href).href;
  return (
    <section class="tl" aria-labelledby="tl-heading">
      <h1 id="tl-heading" class="visually-hidden">
        Protocol timeline
      </h1>
      <TimelineTools
        view={view}
        followedMs={following ? lengthMs : null}
        selection={picture?.ground ?? null}
        choice={choice}
        link={link}
        onFollow={follow}
        onChoice={setChoice}
      />
      <p class="tl-range">
        {!isClose && 'Zoom in to a minute or less to see individual messages.'}
        <HistoryBegins span={span} />
        <State asked={asked} />
        {isClose && <State asked={askedClose} />}
        {close?.detailSinceMs != null && close.detailSinceMs > view.toMs && (
          <span class="tl-note">The history has no events or frames from this time.</span>
        )}
      </p>
      {picture !== null && (
        <Viewer
          data={picture.data}
          whole={span}
          look={{ view, chosen: position.chosen }}
          onLook={look}
        />
      )}
    </section>
  );
}

/** Says if the data is still loading, failed to load, is truncated or is empty. */
function State({ asked }: { readonly asked: HistoryQuery<TimelineAnswer | AroundAnswer> }) {
  const { answer, problem, loading } = asked;
  if (problem !== null || answer === null) return <Pending asked={asked} />;
  const isEmpty =
    'stays' in answer && answer.stays.length + answer.marks.length + answer.alarms.length === 0;
  return (
    <span class="tl-note" role="status">
      {answer.truncated && 'Some records are not shown. Select a shorter range.'}
      {isEmpty && !loading && 'Nothing was recorded in this range.'}
    </span>
  );
}

/** While following, the range is rounded so that the query changes only every few seconds. */
function timelinePath(span: Span, following: boolean, zone: string | null): string {
  let { fromMs, toMs } = rounded(span);
  if (following) {
    const stepMs = Math.min(60_000, Math.max(5000, Math.round(lengthOf(span) / 60)));
    toMs = Math.ceil(toMs / stepMs) * stepMs;
    fromMs = Math.floor(fromMs / stepMs) * stepMs;
  }
  return `api/history/timeline?from=${fromMs}&to=${toMs}${zoneQuery(zone)}`;
}

/** The monitor applies `window` both before and after `at`. */
function aroundPath(view: Span, zone: string | null): string {
  const [atMs, windowMs] = [Math.round(middleOf(view)), Math.ceil(lengthOf(view) / 2)];
  return `api/history/around?at=${atMs}&window=${windowMs}${zoneQuery(zone)}`;
}

function zoneQuery(zone: string | null): string {
  return zone === null ? '' : `&zone=${encodeURIComponent(zone)}`;
}

/** Debounces URL updates: browsers rate-limit them, and a drag causes many. */
const ADDRESS_MS = 150;

/** The position, kept in sync with the URL, which links on the page can also change. */
function usePosition(): [TimelinePosition, (next: TimelinePosition) => void] {
  const [position, setPosition] = useState(() => parsePosition(window.location.hash));
  useLayoutEffect(() => {
    const look = () => {
      if (routeOf(window.location.hash).name === 'events')
        setPosition(parsePosition(window.location.hash));
    };
    window.addEventListener('hashchange', look);
    return () => window.removeEventListener('hashchange', look);
  }, []);
  useLayoutEffect(() => {
    const { hash } = window.location;
    const write = () => {
      // The address has changed and its `hashchange` event is still queued: keep that navigation.
      if (window.location.hash !== hash) return;
      // Replace the history entry, or each drag would add one.
      window.history.replaceState(null, '', hashOf(position));
    };
    const timer = window.setTimeout(write, ADDRESS_MS);
    return () => window.clearTimeout(timer);
  }, [position]);
  return [position, setPosition];
}

const MAX_LIVE_EVENTS = 2000;
/** Longer than the timeline's longest polling interval. */
const KEEP_LIVE_EVENTS_MS = 90_000;

/**
 * Buffers recent live events, which the monitor's last response may not include yet.
 *
 * New events do not trigger a render: a busy swarm has hundreds a second, and the timeline
 * re-renders every second anyway.
 */
function useLiveEvents(): { readonly current: readonly HistoryEvent[] } {
  const events = useRef<readonly HistoryEvent[]>([]);
  useEffect(
    () =>
      store.onEvents((came) => {
        const oldestMs = (came.at(-1)?.atMs ?? 0) - KEEP_LIVE_EVENTS_MS;
        const kept = [...events.current, ...came].filter(({ atMs }) => atMs >= oldestMs);
        events.current = kept.slice(-MAX_LIVE_EVENTS);
      }),
    [],
  );
  return events;
}

interface ToolsProps {
  /** The visible range. */
  readonly view: Span;
  /** The length of the range that follows the present; null while paused. */
  readonly followedMs: number | null;
  readonly selection: LaneSelection | null;
  readonly choice: LaneFilter;
  /** The URL of the current view. */
  link(): string;
  /** Null pauses. */
  onFollow(lengthMs: number | null): void;
  onChoice(choice: LaneFilter): void;
}

/** The toolbar: range presets, live follow, zone, page of pads, link and trace export. */
function TimelineTools(props: ToolsProps) {
  const { view, followedMs, selection, choice, onFollow, onChoice } = props;
  const { allZones = [], pages = 1, page = 0, allPads = 0 } = selection ?? {};
  const { fromMs, toMs } = rounded(view);
  const turn = (next: number) => onChoice({ ...choice, page: next });
  return (
    <div class="tl-tools" role="toolbar" aria-label="Timeline">
      <span class="tl-group">
        <RangeButtons
          ranges={PRESETS}
          chosenMs={followedMs}
          onChoose={({ lengthMs }) => onFollow(lengthMs)}
        />
        <button
          type="button"
          aria-pressed={followedMs !== null}
          onClick={() => onFollow(followedMs === null ? PRESETS[0]!.lengthMs : null)}
        >
          Follow live
        </button>
      </span>
      {allZones.length > 1 && (
        <label class="tl-group">
          Zone{' '}
          <select
            value={choice.zone ?? ''}
            onChange={({ currentTarget: { value } }) =>
              onChoice({ zone: value === '' ? null : value, page: 0 })
            }
          >
            <option value="">all</option>
            {allZones.map((zone) => (
              <option key={zone} value={zone}>
                {zone}
              </option>
            ))}
          </select>
        </label>
      )}
      {pages > 1 && (
        <span class="tl-group">
          <button type="button" disabled={page === 0} onClick={() => turn(page - 1)}>
            Previous pads
          </button>
          <span>
            page {page + 1} of {pages}, {allPads} pads
          </span>
          <button type="button" disabled={page >= pages - 1} onClick={() => turn(page + 1)}>
            Next pads
          </button>
        </span>
      )}
      <span class="tl-group tl-take">
        <CopyLink link={props.link} />
        <a
          class="tl-export"
          href={`api/history/trace?from=${fromMs}&to=${toMs}`}
          download={`${store.view.peek()?.swarm ?? 'swarm'}-${fromMs}.ndjson`}
          title="Download the events in this range. Open the file with roost view."
        >
          Export as trace
        </a>
      </span>
    </div>
  );
}

/** The clipboard API needs https or localhost. Elsewhere the link is shown and selected. */
function CopyLink({ link }: { link(): string }) {
  const [copied, setCopied] = useState(false);
  const [shown, setShown] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (shown === null) return;
    input.current?.focus();
    input.current?.select();
  }, [shown]);
  const copy = async () => {
    const text = link();
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
      window.setTimeout(() => setCopied(false), 2000);
    } catch {
      setShown(text);
    }
  };
  return (
    <>
      <button type="button" onClick={() => void copy()}>
        Copy link
      </button>
      <span role="status">{copied ? 'Copied' : ''}</span>
      {shown !== null && (
        <input
          ref={input}
          class="tl-link"
          readOnly
          value={shown}
          aria-label="Link to this view"
          onBlur={() => setShown(null)}
        />
      )}
    </>
  );
}
