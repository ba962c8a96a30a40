/** The legend: markers, colours, and the mouse and keyboard controls. */
import { GROUPS } from './kinds.ts';
import { MARKERS } from './markers.ts';
import type { Model } from './model.ts';

const BARS = [
  { look: 'inside', name: 'believes to be on the pad' },
  { look: 'waiting', name: 'waits' },
  { look: 'down', name: 'down' },
  { look: 'frozen', name: 'frozen' },
  { look: 'epoch', name: 'a colour for each epoch' },
] as const;

export function Legend({ known, sorts }: Pick<Model, 'known' | 'sorts'>) {
  const heard = known === 'heard';
  const signs = new Set(sorts.flatMap(({ sign }) => sign ?? []));
  return (
    <div class="v-legend">
      <ul aria-label="Signs and colours">
        {known !== 'lanes' && GROUPS.map(({ id, name }) => <Line key={id} look={id} name={name} />)}
        {heard && <Line look="lost" name="lost on the way" />}
        {heard && <Line look="refused" name="heard, but refused" />}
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
        Drag to move in time. Click the picture, then turn the wheel to zoom, or hold Ctrl; click
        twice to look closer. Keys: <kbd>+</kbd> <kbd>−</kbd> zoom, <kbd>←</kbd> <kbd>→</kbd> move,{' '}
        <kbd>n</kbd> <kbd>p</kbd> next and previous line, <kbd>Enter</kbd> closer, <kbd>f</kbd> what
        went wrong, <kbd>0</kbd> all of it. A click on the name of a lane folds it.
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
