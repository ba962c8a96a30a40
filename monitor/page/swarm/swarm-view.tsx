/**
 * The main view, ordered by what an operator asks first: alarms, then pads and their
 * queues, then robots. Protocol internals have a separate view.
 */

import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { formatWholeSeconds, plural } from '../../view/format.ts';
import type { FiguresView } from '../../view/view.ts';
import type { Access } from '../access.ts';
import { Lazy } from '../lazy.tsx';
import type { Store } from '../store.ts';
import { clock } from '../times.ts';
import { useView } from '../use-view.ts';
import { Alarms, Summary } from './alarms.tsx';
import { Facts } from './facts.tsx';
import { FilterBar } from './filter-bar.tsx';
import { Pads } from './pads.tsx';
import { Robots } from './robots.tsx';
import { OutdatedNotice } from './software.tsx';
// The commands of alarms and of the robot table use the panel's styles.
import './member-panel.css';
import './swarm.css';

const loadPanel = async () => (await import('./member-panel.tsx')).MemberPanel;
const loadMap = async () => (await import('./map.tsx')).SwarmMap;

interface Props {
  readonly store: Store;
  readonly access: Access;
  /** The member whose panel is open. */
  readonly member: string | null;
  /** The key of the alarm to show first. */
  readonly alarm: string | undefined;
}

export function SwarmView({ store, access, member, alarm }: Props) {
  const there = useView(store, (view) => view !== null);
  const zone = useSignal<string | null>(null);
  const text = useSignal('');
  const phase = useSignal<string | null>(null);
  // Loaded after the first paint, so that a panel also opens while the monitor is unreachable.
  useEffect(() => void loadPanel().catch(() => {}), []);
  if (!there) return <p class="notice">Waiting for data from the monitor...</p>;
  return (
    <>
      <h1 class="visually-hidden">Swarm status</h1>
      <Summary store={store} />
      <Alarms linked={alarm} store={store} access={access} />
      <OutdatedNotice store={store} />
      <FilterBar store={store} zone={zone} text={text} phase={phase} />
      <div class="ground">
        <Pads store={store} zone={zone.value} text={text.value} />
        <OptionalMap store={store} zone={zone.value} />
      </div>
      <Robots
        store={store}
        access={access}
        zone={zone.value}
        text={text.value}
        phase={phase.value}
      />
      <Statistics store={store} />
      <p class="foot">
        <a href="manual/">Manual</a> · <a href="#protocol">Protocol diagnostics</a>
      </p>
      {member !== null && (
        <Lazy key={member} what="details" load={loadPanel} props={{ id: member, store, access }} />
      )}
    </>
  );
}

/** Most swarms report no positions, and never download the map. */
function OptionalMap(props: { readonly store: Store; readonly zone: string | null }) {
  // Checking all members once a second costs less than on every delta.
  void props.store.nowMs.value;
  const { robots = {}, pads = {} } = props.store.view.peek() ?? {};
  const hasPositions = [...Object.values(robots), ...Object.values(pads)].some(({ at }) => at);
  return hasPositions ? <Lazy what="map" load={loadMap} props={props} /> : null;
}

/** The period that the monitor's figures cover. */
const WINDOW_MS = 600_000;

/** Recent statistics for operators: charges, wait times, and the robots that are queued now. */
function Statistics({ store }: { readonly store: Store }) {
  const figures = useView(store, (view) => view?.figures ?? null);
  const startedAtMs = useView(store, (view) => view?.hub.startedAtMs ?? 0);
  const lost = useView(store, (view) => view?.hub.lost ?? 0);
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
      <Facts class="facts" facts={factsOf(figures, nowMs)} />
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
