/** The history in a member's panel: its logbook, battery levels and number of charges. */
import { useState } from 'preact/hooks';
import type { ChargesAnswer } from '../../view/charges.ts';
import type { LogbookAnswer, LogbookEntry } from '../../view/logbook.ts';
import type { SeriesAnswer } from '../../view/wire.ts';
import { AlarmHelp } from '../manual-link.tsx';
import { MemberLink } from '../member-name.tsx';
import { type Range, RangeButtons } from '../range-buttons.tsx';
import { store, useView } from '../store.ts';
import { DAY_MS, useRecent } from '../timeline/use-history-query.ts';
import { Age, Moment } from './ages.tsx';
import { BatteryChart } from './battery-chart.tsx';
import { ChargeCount } from './charges.tsx';

const RANGES = [
  { name: '1 h', lengthMs: DAY_MS / 24 },
  { name: '24 h', lengthMs: DAY_MS },
  { name: '7 d', lengthMs: 7 * DAY_MS },
  { name: '30 d', lengthMs: 30 * DAY_MS },
] as const;

interface Props {
  readonly kind: 'robot' | 'pad';
  readonly id: string;
}

export function MemberHistory(props: Props) {
  const [range, setRange] = useState<Range>(RANGES[1]);
  return (
    <section class="member-history" aria-labelledby="member-history-title">
      <div class="section-head">
        <h3 id="member-history-title">Logbook</h3>
        <p class="buttons">
          <RangeButtons ranges={RANGES} chosenMs={range.lengthMs} onChoose={setRange} />
        </p>
      </div>
      {/* The key discards the previous range's data, which would appear under the new label. */}
      <Records key={range.name} {...props} range={range} />
    </section>
  );
}

function Records({ kind, id, range: { name, lengthMs } }: Props & { readonly range: Range }) {
  const member = encodeURIComponent(id);
  const logbook = useRecent<LogbookAnswer>(`logbook?member=${member}`, lengthMs);
  const charges = useRecent<ChargesAnswer>(`charges?${kind}=${member}`, lengthMs);
  const series = kind === 'robot' ? `series?name=battery&member=${member}` : null;
  const sinceMs = useView((view) => view?.hub.historySinceMs ?? 0);
  const levels = useRecent<SeriesAnswer>(series, lengthMs, sinceMs);
  const problem = logbook.problem ?? charges.problem ?? levels.problem;
  if (problem !== null) return <p class="muted">Not available: {problem}.</p>;
  if (logbook.answer === null || charges.answer === null) return <p class="muted">Loading...</p>;
  const { pads, fromMs } = charges.answer;
  return (
    <>
      <Logbook {...logbook.answer} />
      {levels.answer !== null && (
        <BatteryChart
          robot={id}
          answer={levels.answer}
          lengthMs={Math.min(lengthMs, store.nowMs.peek() - sinceMs)}
          nowMs={store.nowMs.peek()}
        />
      )}
      <ChargeCount counts={Object.values(pads)} fromMs={fromMs} period={name} />
      {kind === 'robot' && (
        <p>
          <a
            href={`api/history/battery?robot=${member}&from=${Math.max(0, fromMs)}`}
            download
            title="Download this period as CSV, for roost sim --battery and roost plan --battery"
          >
            Export battery log
          </a>
        </p>
      )}
    </>
  );
}

const SHOWN = 8;

/** What is going on now, and then the newest entries first. */
function Logbook({ entries, truncated }: LogbookAnswer) {
  const [isExpanded, setExpanded] = useState(false);
  if (entries.length === 0) return <p class="muted">Nothing was recorded in this period.</p>;
  const isWhole = isExpanded || entries.length <= SHOWN;
  return (
    <>
      <ul class="logbook" aria-label="Entries, newest first">
        {(isWhole ? entries : entries.slice(0, SHOWN)).map((entry) => (
          <Entry key={entry.id} entry={entry} />
        ))}
      </ul>
      {!isWhole && (
        <button type="button" onClick={() => setExpanded(true)}>
          Show {entries.length - SHOWN} more
        </button>
      )}
      {isWhole && truncated && <p class="muted">Only the newest {entries.length} are listed.</p>}
    </>
  );
}

function Entry({ entry }: { readonly entry: LogbookEntry }) {
  const { kind, severity, atMs, untilMs, text, code, other } = entry;
  return (
    <li data-kind={kind} data-level={severity} data-ongoing={untilMs === null ? 'yes' : 'no'}>
      <span class="logbook-time">
        {untilMs === null ? (
          <>
            Now, for {entry.isSinceUnknown && 'at least '}
            <Age sinceMs={atMs} />
          </>
        ) : (
          <Moment atMs={atMs} />
        )}
      </span>
      <span class="logbook-text">{text}</span>
      <span class="logbook-links">
        {other !== null && <MemberLink id={other} />}
        {kind === 'alarm' && code !== null && <AlarmHelp code={code} />}
      </span>
    </li>
  );
}
