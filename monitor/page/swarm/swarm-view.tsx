/**
 * The main view, ordered by what an operator asks first: alarms, then pads and their
 * queues, then robots. Protocol internals have a separate view.
 */

import { useEffect, useState } from 'preact/hooks';
import { formatWholeSeconds, plural } from '../../view/format.ts';
import type { FiguresView } from '../../view/view.ts';
import { Lazy } from '../lazy.tsx';
import { store, useView, useViewEachSecond } from '../store.ts';
import { clock } from '../times.ts';
import { Alarms, Summary } from './alarms.tsx';
import { Facts } from './facts.tsx';
import { FilterBar } from './filter-bar.tsx';
import { Pads } from './pads.tsx';
import { NO_FILTER } from './robot-order.ts';
import { Robots } from './robots.tsx';
import { OutdatedNotice } from './software.tsx';
// The commands of alarms and of the robot table use the panel's styles.
import './member-panel.css';
import './swarm.css';

const loadPanel = async () => (await import('./member-panel.tsx')).MemberPanel;
const loadMap = async () => (await import('./map.tsx')).SwarmMap;

interface Props {
  /** The member whose panel is open. */
  readonly member: string | null;
  /** The key of the alarm to show first. */
  readonly alarm: string | undefined;
}

export function SwarmView({ member, alarm }: Props) {
  const there = useView((view) => view !== null);
  const [filter, setFilter] = useState(NO_FILTER);
  // Loaded after the first paint, so that a panel also opens while the monitor is unreachable.
  useEffect(() => void loadPanel().catch(() => {}), []);
  if (!there) return <p class="notice">Waiting for data from the monitor...</p>;
  return (
    <>
      <h1 class="visually-hidden">Swarm status</h1>
      <Summary />
      <Alarms linked={alarm} />
      <OutdatedNotice />
      <FilterBar filter={filter} onChange={setFilter} />
      <div class="ground">
        <Pads zone={filter.zone} text={filter.text} />
        <OptionalMap zone={filter.zone} />
      </div>
      <Robots filter={filter} />
      <Statistics />
      <p class="foot">
        <a href="manual/">Manual</a> · <a href="#protocol">Protocol diagnostics</a>
      </p>
      {member !== null && (
        <Lazy key={member} what="details" load={loadPanel} props={{ id: member }} />
      )}
    </>
  );
}

/** Most swarms report no positions, and never download the map. */
function OptionalMap(props: { readonly zone: string | null }) {
  const { robots = {}, pads = {} } = useViewEachSecond() ?? {};
  const hasPositions = [...Object.values(robots), ...Object.values(pads)].some(({ at }) => at);
  return hasPositions ? <Lazy what="map" load={loadMap} props={props} /> : null;
}

/** The period that the monitor's figures cover. */
const WINDOW_MS = 600_000;

/** Recent statistics for operators: charges, wait times, and the robots that are queued now. */
function Statistics() {
  const figures = useView((view) => view?.figures ?? null);
  const startedAtMs = useView((view) => view?.hub.startedAtMs ?? 0);
  const lost = useView((view) => view?.hub.lost ?? 0);
  const nowMs = store.nowMs.value;
  // The figures would count an outage as a time in which nothing happened.
  if (figures === null || !store.live.value.up) return null;
  return (
    <section aria-labelledby="figures-title">
      <h2 id="figures-title">
        {nowMs - startedAtMs < WINDOW_MS
          ? `Since the monitor started at ${clock(startedAtMs)}`
          : 'Last 10 minutes'}
      </h2>
      <Facts facts={factsOf(figures, nowMs)} />
      {lost > 0 && (
        <p class="lost-messages warn">
          The monitor has missed {plural(lost, 'event')} since it started, so its statistics and
          history may be incomplete.
        </p>
      )}
    </section>
  );
}

function factsOf({ entries, waitP50Ms, waitP99Ms, waiting }: FiguresView, nowMs: number) {
  const wait = (ms: number | null) => (ms === null ? 'no data' : formatWholeSeconds(ms));
  const longest =
    waiting?.sinceMs == null ? '' : `, longest ${formatWholeSeconds(nowMs - waiting.sinceMs)}`;
  return [
    ['Charges started', `${entries}`],
    ['Median wait', wait(waitP50Ms)],
    ['99th percentile wait', wait(waitP99Ms)],
    ['Waiting now', `${plural(waiting?.robots ?? 0, 'robot')}${longest}`],
  ] as const;
}
