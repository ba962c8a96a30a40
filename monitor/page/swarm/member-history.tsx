/** The history in a member's panel: its logbook, battery levels and number of charges. */
import { useState } from 'preact/hooks';
import type { ChargesAnswer } from '../../view/charges.ts';
import type { LogbookAnswer } from '../../view/logbook.ts';
import type { SeriesAnswer } from '../../view/wire.ts';
import { useName } from '../member-name.tsx';
import { RangeButtons } from '../range-buttons.tsx';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { BatteryChart } from './battery-chart.tsx';
import { ChargeCount } from './charges.tsx';
import { Logbook } from './logbook.tsx';
import { DAY_MS, useRecent } from './use-recent.ts';

const RANGES = [
  { name: '1 h', lengthMs: DAY_MS / 24 },
  { name: '24 h', lengthMs: DAY_MS },
  { name: '7 d', lengthMs: 7 * DAY_MS },
  { name: '30 d', lengthMs: 30 * DAY_MS },
] as const;
type Range = (typeof RANGES)[number];

interface Props {
  readonly store: Store;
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
          <RangeButtons
            ranges={RANGES}
            chosenMs={range.lengthMs}
            onChoose={(one) => setRange(one)}
          />
        </p>
      </div>
      {/* The key discards the previous range's data, which would appear under the new label. */}
      <Records key={range.name} {...props} range={range} />
    </section>
  );
}

function Records({
  store,
  kind,
  id,
  range: { name, lengthMs },
}: Props & { readonly range: Range }) {
  const memberName = useName(store, id);
  const member = encodeURIComponent(id);
  const logbook = useRecent<LogbookAnswer>(store, `logbook?member=${member}`, lengthMs);
  const charges = useRecent<ChargesAnswer>(store, `charges?${kind}=${member}`, lengthMs);
  const series = kind === 'robot' ? `series?name=battery&member=${member}` : null;
  const sinceMs = useView(store, (view) => view?.hub.historySinceMs ?? 0);
  const levels = useRecent<SeriesAnswer>(store, series, lengthMs, sinceMs);
  const problem = logbook.problem ?? charges.problem ?? levels.problem;
  if (problem !== null) return <p class="muted">Not available: {problem}.</p>;
  if (logbook.answer === null || charges.answer === null) return <p class="muted">Loading...</p>;
  const { pads, fromMs } = charges.answer;
  return (
    <>
      <Logbook store={store} answer={logbook.answer} />
      {levels.answer !== null && (
        <BatteryChart
          robot={memberName}
          answer={levels.answer}
          lengthMs={Math.min(lengthMs, store.nowMs.peek() - sinceMs)}
          nowMs={store.nowMs.peek()}
        />
      )}
      <ChargeCount store={store} counts={Object.values(pads)} fromMs={fromMs} period={name} />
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
