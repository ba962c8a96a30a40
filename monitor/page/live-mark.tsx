/** Shows whether the page is live: a permanent indicator, plus a banner while it is not. */
import { useEffect, useState } from 'preact/hooks';
import { formatWholeSeconds } from '../view/format.ts';
import { CONNECTING, type LiveStatus, NO_BROKER } from './live.ts';
import type { Store } from './store.ts';
import { Moment } from './swarm/ages.tsx';
import { clock } from './times.ts';

export function LiveMark({ store }: { readonly store: Store }) {
  const live = store.live.value;
  return (
    <p class="live" data-up={live.up ? 'yes' : 'no'}>
      <span class="live-dot" aria-hidden="true" />
      {live.up ? 'Live' : live.why === CONNECTING ? 'Connecting' : 'Not live'}
      {live.up && (
        <span class="live-clock">
          {' '}
          <Clock store={store} />
        </span>
      )}
    </p>
  );
}

function Clock({ store }: { readonly store: Store }) {
  return <span class="number">{clock(store.nowMs.value)}</span>;
}

/** Screen readers announce the banner's appearance and removal, but not its ticking age. */
export function LiveBanner({ store }: { readonly store: Store }) {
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
              Not live since <Moment store={store} atMs={live.sinceMs} />:
            </strong>{' '}
            {live.why}.{view !== null && ' Robots and pads show their last known state.'}
            {view !== null &&
              live.why !== NO_BROKER &&
              ` ${view.hub.outageEffect ?? 'Charging does not depend on the monitor.'}`}
          </p>
          <Ago store={store} sinceMs={live.sinceMs} />
        </>
      )}
      {live.up && back && <p class="visually-hidden">Live again.</p>}
    </div>
  );
}

function Ago({ store, sinceMs }: { readonly store: Store; readonly sinceMs: number }) {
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
