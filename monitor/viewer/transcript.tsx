/**
 * The transcript beside the diagram: the same content as text, and details of the selected line.
 *
 * The list is virtualized. All rows have the same height, and only the visible ones of possibly
 * hundreds of thousands are in the DOM.
 */

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { lineAtOffset } from './actions.ts';
import { Causality, type Relation } from './causality.ts';
import type { FilteredModel, FilterState } from './filtered-model.ts';
import { LINE_TYPE, lowerBound, type ModelIndex } from './model-index.ts';
import { countOutcomes, deliveriesOf, shortSentenceOf, whenOf } from './sentences.ts';
import { tint } from './theme.ts';
import { timeText } from './times.ts';
import { useSize } from './use-size.ts';

const ROW_PX = 24;
/** Rows beyond the edges, so that scrolling does not show gaps. */
const SPARE_ROWS = 8;
/** The debounce delay of the search field. */
const TYPING_MS = 180;

interface Props {
  readonly data: ModelIndex;
  readonly shown: FilteredModel;
  /** The selected line, or -1. */
  readonly line: number;
  onChoice(choice: FilterState): void;
  onChoose(line: number): void;
}

export function Transcript({ data, shown, line, onChoice, onChoose }: Props) {
  const [list, , heightPx] = useSize<HTMLDivElement>();
  const [scrollPx, setScroll] = useState(0);
  const typing = useRef(0);
  const causes = useMemo(() => new Causality(data), [data]);
  const { lines, choice } = shown;
  // The search runs after a delay, and must not undo a filter that was changed in the meantime.
  const latestChoice = useRef(choice);
  latestChoice.current = choice;
  const chosen = useMemo(() => shown.rowOf(line), [shown, line]);
  // Scrolls to the selected line unless it is in view.
  useLayoutEffect(() => {
    const { current } = list;
    if (current === null || chosen < 0) return;
    const top = chosen * ROW_PX;
    if (top < current.scrollTop + ROW_PX || top > current.scrollTop + heightPx - 2 * ROW_PX)
      current.scrollTop = top - heightPx / 2;
  }, [chosen, lines, heightPx]);

  const first = Math.max(0, Math.floor(scrollPx / ROW_PX) - SPARE_ROWS);
  const count = Math.ceil(heightPx / ROW_PX) + 2 * SPARE_ROWS;
  const rows = lines.slice(first, first + count);
  const pageRows = Math.max(1, Math.floor(heightPx / ROW_PX) - 1);
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: pageRows,
    PageUp: -pageRows,
    Home: -lines.length,
    End: lines.length,
  };
  return (
    <aside class="v-transcript" aria-label="Event log">
      <div class="v-search">
        <label for="v-search">Search</label>
        <input
          id="v-search"
          type="search"
          autocomplete="off"
          spellcheck={false}
          placeholder="For example: r2 token"
          onInput={({ currentTarget: { value } }) => {
            window.clearTimeout(typing.current);
            const search = () => onChoice({ ...latestChoice.current, search: value });
            typing.current = window.setTimeout(search, TYPING_MS);
          }}
        />
        {data.model.known === 'heard' && (
          <label>
            <input
              type="checkbox"
              checked={choice.arrivals}
              onChange={({ currentTarget }) =>
                onChoice({ ...choice, arrivals: currentTarget.checked })
              }
            />{' '}
            Show deliveries
          </label>
        )}
        <span class="v-count" role="status">
          {lines.length} of {data.atMs.length} events
        </span>
      </div>
      <div
        id="lines"
        class="v-lines-list"
        ref={list}
        tabIndex={0}
        role="listbox"
        aria-label="Events"
        {...(rows.includes(lines[chosen] ?? -1) && { 'aria-activedescendant': `v-row-${chosen}` })}
        onScroll={({ currentTarget }) => setScroll(currentTarget.scrollTop)}
        onKeyDown={(event) => {
          const step = steps[event.key];
          if (step === undefined) return;
          event.preventDefault();
          onChoose(lineAtOffset(shown, line, step));
        }}
      >
        <div class="v-space" style={{ height: `${lines.length * ROW_PX}px` }}>
          {rows.map((each, index) => (
            <Row
              key={each}
              data={data}
              line={each}
              row={first + index}
              rows={lines.length}
              isChosen={first + index === chosen}
              relation={causes.relation(each, line)}
              onChoose={onChoose}
            />
          ))}
        </div>
      </div>
      {line >= 0 && (
        <Details
          data={data}
          causes={causes}
          line={line}
          lines={lines}
          onChoose={(next) => {
            onChoose(next);
            // The clicked button disappears with the old details, so move the focus to the list.
            list.current?.focus({ preventScroll: true });
          }}
        />
      )}
    </aside>
  );
}

interface RowProps extends Pick<Props, 'data' | 'line' | 'onChoose'> {
  readonly row: number;
  readonly rows: number;
  readonly isChosen: boolean;
  readonly relation: Relation | null;
}

function Row({ data, line, row, rows, isChosen, relation, onChoose }: RowProps) {
  const { model } = data;
  const member = data.memberOf(line);
  const { kinds, frames, sorts, happenings } = model;
  const kind = kinds[frames.kind[data.frameOf(line)] ?? -1];
  const look = kind
    ? data.what[line] === LINE_TYPE.arrival && 'v-arrival'
    : `is-${sorts[happenings.sort[data.ref[line]!]!]!.name}`;
  const isFrame = data.what[line] === LINE_TYPE.frame && model.known === 'heard';
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list around it has the keys
    <div
      id={`v-row-${row}`}
      class={look ? `v-row ${look}` : 'v-row'}
      style={{ top: `${row * ROW_PX}px`, ...(kind && tint(kind.group)) }}
      role="option"
      tabIndex={-1}
      aria-selected={isChosen}
      aria-posinset={row + 1}
      aria-setsize={rows}
      onClick={() => onChoose(line)}
    >
      {model.known === 'heard' && <RelationSymbol relation={relation} />}
      <span class="v-when">{whenOf(data, line).replace(/ s$/, '')}</span>
      <span class="v-who">{member < 0 ? '' : data.nameOf(member)}</span>
      <span class="v-what">{shortSentenceOf(data, line)}</span>
      {isFrame && <OutcomeCounts data={data} frame={data.ref[line]!} />}
    </div>
  );
}

function OutcomeCounts({ data, frame }: { readonly data: ModelIndex; readonly frame: number }) {
  const { heard, refused, lost } = countOutcomes(data, frame);
  return (
    <span class="v-fates" title={`Received by ${heard}, rejected by ${refused}, missed by ${lost}`}>
      {heard > 0 && `✓${heard}`}
      {refused > 0 && <b>□{refused}</b>}
      {lost > 0 && <b>×{lost}</b>}
    </span>
  );
}

/** How many of the nearest concurrent lines are listed. */
const NAMED = 4;

interface DetailsProps extends Pick<Props, 'data' | 'line' | 'onChoose'> {
  readonly causes: Causality;
  /** The lines that pass the filters. */
  readonly lines: readonly number[];
}

/** The details panel for the selected line: its causal relations and its frame's deliveries. */
function Details(props: DetailsProps) {
  const { data, line } = props;
  const { model } = data;
  const frame = data.frameOf(line);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so it must take the focus
    <section class="v-details" tabIndex={0} aria-label="Selected event" aria-live="polite">
      <p>
        <strong>
          {whenOf(data, line)} {data.nameOf(data.memberOf(line))}
        </strong>{' '}
        {shortSentenceOf(data, line)}
      </p>
      {model.known === 'heard' && <Related {...props} />}
      {frame >= 0 && <Frame data={data} frame={frame} />}
    </section>
  );
}

const RELATION_SYMBOLS: Readonly<Record<Relation, string>> = {
  before: '◂',
  after: '▸',
  concurrent: '∥',
};

/** A symbol for a line's causal relation to the selected line. */
function RelationSymbol({ relation }: { readonly relation: Relation | null }) {
  if (relation === null) return <span class="v-cause" />;
  return (
    <span class={`v-cause v-${relation}`} role="img" aria-label={relation} title={relation}>
      {RELATION_SYMBOLS[relation]}
    </span>
  );
}

const MEANINGS: Readonly<Record<Relation, string>> = {
  before: 'may have caused this event.',
  after: 'may have been caused by this event.',
  concurrent: 'causally unrelated to this event.',
};

/**
 * Counts the lines before, after and concurrent with the selected one, and lists the nearest
 * concurrent lines.
 */
function Related({ data, causes, line, lines, onChoose }: DetailsProps) {
  if (causes.timeOf(line) === null) {
    return (
      <p class="v-facts">
        This is a simulator event, which no member can observe. Select a member's event to see its
        possible causes and effects.
      </p>
    );
  }
  const found = Map.groupBy(lines, (other) => causes.relation(other, line));
  const concurrent = found.get('concurrent') ?? [];
  const middle = lowerBound(concurrent, line) - NAMED / 2;
  const first = Math.max(0, Math.min(middle, concurrent.length - NAMED));
  return (
    <>
      {(Object.keys(MEANINGS) as Relation[]).map((relation) => (
        <p key={relation} class="v-causes">
          <RelationSymbol relation={relation} />
          {found.get(relation)?.length ?? 0} {relation}: {MEANINGS[relation]}
        </p>
      ))}
      <ul>
        {concurrent.slice(first, first + NAMED).map((other) => (
          <li key={other}>
            <button type="button" class="v-time" onClick={() => onChoose(other)}>
              {whenOf(data, other)}
            </button>{' '}
            {data.nameOf(data.memberOf(other))} {shortSentenceOf(data, other)}
          </li>
        ))}
      </ul>
    </>
  );
}

function Frame({ data, frame }: { readonly data: ModelIndex; readonly frame: number }) {
  const { frames, known, offsetMs } = data.model;
  const size = `${frames.bytes[frame]} bytes`;
  if (known !== 'heard') {
    return <p class="v-facts">{size}. The time shown is when the monitor received the frame.</p>;
  }
  const sent =
    frames.seenSent[frame] === 1
      ? `sent at ${timeText(frames.sentMs[frame]!, offsetMs)}`
      : 'send time not recorded';
  return (
    <>
      <p class="v-facts">
        Frame {frames.name[frame]}, {size}, {sent}.
      </p>
      <table>
        <tbody>
          {deliveriesOf(data, frame).map(({ to, after, outcome }, index) => (
            <tr key={index}>
              <th scope="row">{to}</th>
              <td>+{after}</td>
              <td>{outcome}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
