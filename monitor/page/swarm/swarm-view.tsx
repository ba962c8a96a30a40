/**
 * The main view, ordered by what an operator asks first: critical alarms, then pads and their
 * queues, then robots. Protocol internals have a separate view.
 */

import { useSignal } from '@preact/signals';
import { formatDuration } from '../../view/format.ts';
import type { FiguresView } from '../../view/view.ts';
import type { Access } from '../access.ts';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { Alarms, Summary } from './alarms.tsx';
import { Facts } from './facts.tsx';
import { FilterBar } from './filter-bar.tsx';
import { SwarmMap } from './map.tsx';
import { MemberPanel } from './member-panel.tsx';
import { Pads } from './pads.tsx';
import { Robots } from './robots.tsx';
import './swarm.css';

interface Props {
  readonly store: Store;
  readonly access: Access;
  /** The member whose panel is open. */
  readonly member: string | null;
}

export function SwarmView({ store, access, member }: Props) {
  const there = useView(store, (view) => view !== null);
  const zone = useSignal<string | null>(null);
  const text = useSignal('');
  const phase = useSignal<string | null>(null);
  if (!there) return <p class="notice">Starting: nothing has been heard yet.</p>;
  return (
    <>
      <h1 class="visually-hidden">The swarm now</h1>
      <Summary store={store} />
      <Alarms store={store} severity="critical" />
      <FilterBar store={store} zone={zone} text={text} phase={phase} />
      <div class="ground">
        <Pads store={store} zone={zone.value} text={text.value} />
        <SwarmMap store={store} zone={zone.value} />
      </div>
      <Robots store={store} zone={zone.value} text={text.value} phase={phase.value} />
      <Alarms store={store} severity="warning" />
      <Figures store={store} />
      <p class="foot">
        <a href="#protocol">For developers: leaders, tokens and frames</a>
      </p>
      {member !== null && <MemberPanel key={member} id={member} store={store} access={access} />}
    </>
  );
}

/** Recent statistics for operators: the number of charging sessions, and wait times. */
function Figures({ store }: { readonly store: Store }) {
  const figures = useView(store, (view) => view?.figures ?? null);
  if (figures === null) return null;
  return (
    <section aria-labelledby="figures-title">
      <h2 id="figures-title">Last ten minutes</h2>
      <Facts class="facts" facts={factsOf(figures)} />
    </section>
  );
}

function factsOf({ entries, waitP50Ms, waitP99Ms }: FiguresView) {
  const wait = (ms: number | null) => (ms === null ? 'nobody waited' : formatDuration(ms));
  return [
    ['Charges begun', `${entries}`],
    ['Half of them waited less than', wait(waitP50Ms)],
    ['99 % waited less than', wait(waitP99Ms)],
  ] as const;
}
