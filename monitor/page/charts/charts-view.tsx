/**
 * The charts view: batteries and wait times, and on request frames per entry and radio usage.
 *
 * All charts share one time range. It follows the present in ten-second steps until the user zooms
 * or pans. Then only that range is fetched, in as much detail as the monitor has.
 */

import { useComputed } from '@preact/signals';
import { useMemo, useState } from 'preact/hooks';
import { namesOf } from '../../view/members.ts';
import { lengthOf, middleOf, panSpan, type Span, spanAround, zoomSpan } from '../../viewer/span.ts';
import { dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import { navigate } from '../route.ts';
import { store, useView, type ViewProps } from '../store.ts';
import { hashOf, parsePosition } from '../timeline/address.ts';
import { HistoryBegins } from '../timeline/history-notices.tsx';
import { endingAt, PRESETS, rounded, withinHistory } from '../timeline/span.ts';
import '../timeline/timeline.css';
import '../../viewer/colours.css';
import './charts.css';
import { RangeButtons } from '../range-buttons.tsx';
import { PlotCard } from './plot-card.tsx';
import { batteryPlot, framesPlot, radioPlot, waitPlot } from './plots.ts';
import { batteriesOf, lowestOf, MAX_LINES } from './robots.ts';
import { LIVE_EVERY_MS } from './use-series.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const RANGES = [...PRESETS, { name: '7 d', lengthMs: 7 * 24 * HOUR_MS }];
const SHORTEST_ZOOM_MS = 60_000;

export function ChartsView({ query = '' }: ViewProps) {
  const known = useView((view) => view !== null);
  const { span: fixed, lastMs } = useMemo(() => parsePosition(`?${query}`, RANGES), [query]);
  const usualMs = useMemo(() => usualLength(), [known]);
  const lengthMs = lastMs ?? usualMs;
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const [radio, setRadio] = useState(false);
  // Computed signals limit renders: the view changes ten times a second, and the time every second.
  const stepMs = useComputed(
    () => Math.ceil(store.nowMs.value / LIVE_EVERY_MS) * LIVE_EVERY_MS,
  ).value;
  const robotKey = useView((view) => Object.keys(view?.robots ?? {}).join(' '));
  const span = useMemo(() => fixed ?? endingAt(stepMs, lengthMs), [fixed, stepMs, lengthMs]);
  const following = fixed === null;

  const robots = useMemo(() => (robotKey === '' ? [] : robotKey.split(' ')), [robotKey]);
  const batteries = useMemo(() => batteriesOf(robots, chosen), [robots, chosen]);
  const note = batteries.spread ? spreadNote(batteries.members.length, robots.length) : '';

  const go = (next: Span | null, length = lastMs) =>
    navigate(hashOf({ span: next, lastMs: length, close: null, chosen: null }, 'charts'));
  const show = (next: Span) => {
    const length = Math.max(SHORTEST_ZOOM_MS, lengthOf(next));
    go(rounded(withinHistory(spanAround(middleOf(next), length), store.nowMs.peek())));
  };
  const zoom = (factor: number) => show(zoomSpan(span, factor, middleOf(span)));
  const shared = { known, span, following, onZoom: show };
  const offsetMs = localOffsetMs(span.toMs);
  return (
    <section class="ch" aria-labelledby="ch-heading">
      <h1 id="ch-heading" class="visually-hidden">
        Charts
      </h1>
      <div class="tl-tools" role="toolbar" aria-label="Charts">
        <span class="tl-group">
          <RangeButtons
            ranges={RANGES}
            chosenMs={following ? lengthMs : null}
            onChoose={(range) => go(null, range.lengthMs)}
          />
        </span>
        <span class="tl-group">
          <IconButton name="Earlier" sign="←" act={() => show(panSpan(span, -0.5))} />
          <IconButton name="Later" sign="→" act={() => show(panSpan(span, 0.5))} />
          <IconButton name="Zoom in" sign="+" act={() => zoom(0.5)} />
          <IconButton name="Zoom out" sign="−" act={() => zoom(2)} />
          <button type="button" disabled={following} onClick={() => go(null)}>
            Back to live
          </button>
        </span>
      </div>
      <p class="tl-range">
        {dayAndTime(span.fromMs, 'second', offsetMs)} to{' '}
        {following ? 'now' : dayAndTime(span.toMs, 'second', offsetMs)}. Drag across a chart to
        zoom.
        <HistoryBegins span={span} />
      </p>
      <PlotCard
        {...shared}
        name="battery"
        title="Batteries"
        members={batteries.members}
        plotOf={(columns) =>
          batteryPlot(columns, batteries.spread, note, namesOf(store.view.peek()))
        }
        key={`battery ${batteries.spread}`}
      >
        {robots.length > MAX_LINES && (
          <RobotPicker robots={robots} chosen={chosen} onChoose={setChosen} />
        )}
      </PlotCard>
      <PlotCard {...shared} name="wait" title="Wait times" plotOf={waitPlot} />
      <button type="button" aria-expanded={radio} onClick={() => setRadio(!radio)}>
        Radio diagnostics
      </button>
      {radio && (
        <>
          <PlotCard
            {...shared}
            name="frames-per-entry"
            title="Frames per admission"
            plotOf={framesPlot}
          />
          <PlotCard {...shared} name="radio-share" title="Radio usage" plotOf={radioPlot} />
        </>
      )}
    </section>
  );
}

/** One hour, or ten minutes if the history is so new that an hour would be mostly empty. */
function usualLength(): number {
  const sinceMs = store.view.peek()?.hub.historySinceMs ?? 0;
  return store.nowMs.peek() - sinceMs < 20 * MINUTE_MS ? 10 * MINUTE_MS : HOUR_MS;
}

function IconButton({ name, sign, act }: { name: string; sign: string; act: () => void }) {
  return (
    <button type="button" class="tl-press" aria-label={name} title={name} onClick={act}>
      {sign}
    </button>
  );
}

function spreadNote(asked: number, robots: number): string {
  return asked === robots
    ? `Lowest, median and highest of ${robots} robots.`
    : `Lowest, median and highest of ${asked} robots, sampled evenly from ${robots}.`;
}

interface Props {
  readonly robots: readonly string[];
  /** Empty selects the spread of all robots. */
  readonly chosen: readonly string[];
  onChoose(chosen: readonly string[]): void;
}

/** Selects the robots whose batteries get their own lines, when there are too many to draw all. */
function RobotPicker({ robots, chosen, onChoose }: Props) {
  const nameOf = namesOf(store.view.peek());
  const [text, setText] = useState('');
  const [problem, setProblem] = useState('');
  const add = () => {
    const typed = text.trim();
    const id = robots.find((one) => nameOf(one) === typed) ?? typed;
    if (!robots.includes(id)) setProblem(id === '' ? '' : `Unknown robot ${id}`);
    else if (chosen.length >= MAX_LINES && !chosen.includes(id)) {
      setProblem(`The chart shows at most ${MAX_LINES} robots. Remove one first.`);
    } else {
      setProblem('');
      setText('');
      if (!chosen.includes(id)) onChoose([...chosen, id]);
    }
  };
  return (
    <form
      class="ch-picker"
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      <button type="button" aria-pressed={chosen.length === 0} onClick={() => onChoose([])}>
        All robots
      </button>
      <button type="button" onClick={() => onChoose(lowestOf(store.view.peek()))}>
        Lowest {MAX_LINES}
      </button>
      <label>
        Robot{' '}
        <input
          value={text}
          size={8}
          list="ch-robots"
          autoComplete="off"
          onInput={({ currentTarget: { value } }) => setText(value)}
        />
      </label>
      <datalist id="ch-robots">
        {robots.slice(0, 500).map((id) => (
          <option key={id} value={nameOf(id)} />
        ))}
      </datalist>
      <button type="submit">Add</button>
      {chosen.map((id) => (
        <button
          key={id}
          type="button"
          aria-label={`Remove ${nameOf(id)}`}
          title={`Remove ${nameOf(id)}`}
          onClick={() => onChoose(chosen.filter((each) => each !== id))}
        >
          {nameOf(id)} ×
        </button>
      ))}
      <span role="status" class="tl-problem">
        {problem}
      </span>
    </form>
  );
}
