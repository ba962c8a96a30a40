/**
 * The transcript beside the diagram: the same content as text, and details of the selected line.
 *
 * The list is virtualized. All rows have the same height, and only the visible ones of possibly
 * hundreds of thousands are in the DOM.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { lineAtOffset } from './actions.ts';
import { Causality, type Relation } from './causality.ts';
import { Details, RelationSymbol } from './details.tsx';
import type { FilteredModel, FilterState } from './filtered-model.ts';
import { LINE_TYPE, type ModelIndex } from './model-index.ts';
import { countOutcomes, shortSentenceOf, whenOf } from './sentences.ts';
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

interface RowProps {
  readonly data: ModelIndex;
  readonly line: number;
  readonly row: number;
  readonly rows: number;
  readonly isChosen: boolean;
  readonly relation: Relation | null;
  onChoose(line: number): void;
}

function Row({ data, line, row, rows, isChosen, relation, onChoose }: RowProps) {
  const { model } = data;
  const member = data.memberOf(line);
  const isFrame = data.what[line] === LINE_TYPE.frame && model.known === 'heard';
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list around it has the keys
    <div
      id={`v-row-${row}`}
      class={`v-row ${classOf(data, line)}`}
      style={{ top: `${row * ROW_PX}px` }}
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

function classOf(data: ModelIndex, line: number): string {
  const { kinds, frames, sorts, happenings } = data.model;
  const frame = data.frameOf(line);
  if (frame < 0) return `is-${sorts[happenings.sort[data.ref[line]!]!]!.name}`;
  const { group } = kinds[frames.kind[frame]!]!;
  return `v-${group}${data.what[line] === LINE_TYPE.arrival ? ' v-arrival' : ''}`;
}
