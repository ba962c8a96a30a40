/**
 * The timeline's toolbar: range presets, live follow, zone, page of pads, link and trace export.
 */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { Span } from '../../viewer/span.ts';
import { RangeButtons } from '../range-buttons.tsx';
import { store } from '../store.ts';
import type { LaneFilter, LaneSelection } from './lane-selection.ts';
import { PRESETS, rounded } from './span.ts';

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

export function TimelineTools(props: ToolsProps) {
  const { view, followedMs, selection, choice, onFollow, onChoice } = props;
  const { allZones = [], pages = 1, page = 0, allPads = 0 } = selection ?? {};
  const { fromMs, toMs } = rounded(view);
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
          <button
            type="button"
            disabled={page === 0}
            onClick={() => onChoice({ ...choice, page: page - 1 })}
          >
            Previous pads
          </button>
          <span>
            page {page + 1} of {pages}, {allPads} pads
          </span>
          <button
            type="button"
            disabled={page >= pages - 1}
            onClick={() => onChoice({ ...choice, page: page + 1 })}
          >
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
