/** The legend: markers, colours, and the mouse and keyboard controls. */
import { GROUPS } from './kinds.ts';
import { MARKERS } from './markers.ts';
import type { Model } from './model.ts';

const BARS = [
  { look: 'inside', name: 'Holds a lease' },
  { look: 'waiting', name: 'Waiting' },
  { look: 'down', name: 'Down' },
  { look: 'frozen', name: 'Frozen' },
  { look: 'epoch', name: 'Epoch (one color each)' },
] as const;

export function Legend({ known, sorts }: Pick<Model, 'known' | 'sorts'>) {
  const heard = known === 'heard';
  const signs = new Set(sorts.flatMap(({ sign }) => sign ?? []));
  return (
    <div class="v-legend">
      <ul aria-label="Legend">
        {known !== 'lanes' && GROUPS.map(({ id, name }) => <Line key={id} look={id} name={name} />)}
        {heard && <Line look="lost" name="Lost in transit" />}
        {heard && <Line look="refused" name="Received but rejected" />}
        {heard && BARS.map(({ look, name }) => <Line key={look} look={look} name={name} />)}
        {[...signs].map((id) => (
          <li key={id}>
            <svg width={16} height={16} viewBox="-8 -8 16 16" aria-hidden="true">
              <path
                class={`v-${MARKERS[id].colour}${MARKERS[id].filled ? ' v-filled' : ''}`}
                d={MARKERS[id].outline}
              />
            </svg>
            {MARKERS[id].name}
          </li>
        ))}
      </ul>
      <p id="v-keys">
        Drag to pan. To zoom, click the timeline or hold Ctrl, then scroll. Double-click to zoom in
        on an event. Click a lane's name to collapse it. Keys: <kbd>+</kbd> <kbd>−</kbd> zoom,{' '}
        <kbd>←</kbd> <kbd>→</kbd> pan, <kbd>n</kbd> <kbd>p</kbd> next or previous event,{' '}
        <kbd>Enter</kbd> zoom to selection, <kbd>f</kbd> go to problem, <kbd>0</kbd> show all.
      </p>
    </div>
  );
}

function Line({ look, name }: { readonly look: string; readonly name: string }) {
  return (
    <li>
      <span class={`v-line v-${look}`} aria-hidden="true" />
      {name}
    </li>
  );
}
