/**
 * The layout around every view: swarm name, navigation, live status, access control and theme
 * switch. Views other than the swarm view are loaded on demand.
 */

import { type ReadonlySignal, useSignalEffect } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { formatWholeSeconds } from '../view/format.ts';
import { access } from './access.ts';
import { AccessControl, AccessNotice, SignIn } from './access-control.tsx';
import { Lazy } from './lazy.tsx';
import { CONNECTING, type LiveStatus, NO_BROKER } from './live.ts';
import type { Route, RouteName } from './route.ts';
import { store, useView, type ViewProps } from './store.ts';
import { Moment } from './swarm/ages.tsx';
import { SwarmView } from './swarm/swarm-view.tsx';
import { tabTitle } from './tab-title.ts';
import { cycleTheme, themeChoice } from './theme.ts';
import { clock } from './times.ts';

const TITLES: Readonly<Record<RouteName, string>> = {
  swarm: 'Swarm',
  timeline: 'Timeline',
  charts: 'Charts',
  history: 'History',
  protocol: 'Protocol',
  events: 'Protocol timeline',
};
/** The navigation tabs. The protocol views are for developers, and are linked below the swarm view. */
const SHOWN = ['swarm', 'timeline', 'charts', 'history'] as const satisfies readonly RouteName[];

type LazyRoute = Exclude<RouteName, 'swarm'>;

const LAZY: Readonly<Record<LazyRoute, () => Promise<ComponentType<ViewProps>>>> = {
  timeline: async () => (await import('./lanes/lanes-view.tsx')).LanesView,
  events: async () => (await import('./timeline/timeline-view.tsx')).TimelineView,
  charts: async () => (await import('./charts/charts-view.tsx')).ChartsView,
  history: async () => (await import('./history/history-view.tsx')).HistoryView,
  protocol: async () => (await import('./protocol/protocol-view.tsx')).ProtocolView,
};

export function Shell({ route }: { readonly route: ReadonlySignal<Route> }) {
  const { name, rest, query, alarm } = route.value;
  const swarm = useView((view) => view?.swarm ?? null);
  const main = useRef<HTMLElement>(null);
  // A signal effect also runs in a background tab, where the browser delays rendering.
  useSignalEffect(() => {
    document.title = access.isLocked.value
      ? '(!) Token required · Roost'
      : tabTitle(store.view.value, store.live.value, TITLES[route.value.name]);
  });
  if (access.isLocked.value) return <SignIn />;
  return (
    <>
      {/* A button, because a link's hash would change the route. */}
      <button type="button" class="skip" onClick={() => main.current?.focus()}>
        Skip to content
      </button>
      <header class="bar">
        <p class="brand">
          <span class="brand-mark">Roost</span>
          {swarm !== null && <span class="brand-swarm">{swarm}</span>}
        </p>
        <nav aria-label="Views">
          {SHOWN.map((key) => (
            <a
              key={key}
              href={`#${key}`}
              {...(key === name && { 'aria-current': 'page' as const })}
            >
              {TITLES[key]}
            </a>
          ))}
        </nav>
        <div class="bar-tools">
          <LiveMark />
          <AccessControl />
          <ThemeButton />
        </div>
      </header>
      <LiveBanner />
      <AccessNotice />
      <main id="main" ref={main} tabIndex={-1} data-live={store.live.value.up ? 'yes' : 'no'}>
        {name === 'swarm' ? (
          <SwarmView member={rest} alarm={alarm} />
        ) : (
          <Lazy key={name} what={TITLES[name].toLowerCase()} load={LAZY[name]} props={{ query }} />
        )}
      </main>
    </>
  );
}

function ThemeButton() {
  const word = themeChoice.value === 'system' ? 'auto' : themeChoice.value;
  return (
    <button type="button" class="quiet" onClick={cycleTheme}>
      Theme<span class="wide">: {word}</span>
    </button>
  );
}

/** Shows whether the page is live: a permanent indicator, plus a banner while it is not. */
function LiveMark() {
  const live = store.live.value;
  return (
    <p class="live" data-up={live.up ? 'yes' : 'no'}>
      <span class="live-dot" aria-hidden="true" />
      {live.up ? 'Live' : live.why === CONNECTING ? 'Connecting' : 'Not live'}
      {live.up && (
        <span class="live-clock">
          {' '}
          <Clock />
        </span>
      )}
    </p>
  );
}

function Clock() {
  return <span class="number">{clock(store.nowMs.value)}</span>;
}

/** Screen readers announce the banner's appearance and removal, but not its ticking age. */
function LiveBanner() {
  const live = store.live.value;
  const back = useBackAgain(live);
  const view = store.view.peek();
  const down = !live.up && live.why !== CONNECTING;
  return (
    <div role="status" class="live-banner" data-up={down ? 'no' : 'yes'}>
      {down && (
        <>
          <p>
            <strong>
              Not live since <Moment atMs={live.sinceMs} />:
            </strong>{' '}
            {live.why}.{view !== null && ' Robots and pads show their last known state.'}
            {view !== null &&
              live.why !== NO_BROKER &&
              ` ${view.hub.outageEffect ?? 'Charging does not depend on the monitor.'}`}
          </p>
          <Ago sinceMs={live.sinceMs} />
        </>
      )}
      {live.up && back && <p class="visually-hidden">Live again.</p>}
    </div>
  );
}

function Ago({ sinceMs }: { readonly sinceMs: number }) {
  return (
    <p class="live-ago number" aria-live="off">
      No updates for {formatWholeSeconds(store.nowMs.value - sinceMs)}
    </p>
  );
}

function useBackAgain(live: LiveStatus): boolean {
  const [wasDown, setWasDown] = useState(false);
  useEffect(() => {
    if (!live.up && live.why !== CONNECTING) setWasDown(true);
  }, [live]);
  return wasDown;
}
