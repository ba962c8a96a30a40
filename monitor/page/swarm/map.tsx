/** A map of the pads and robots with known positions. Renders nothing if there are none. */

import { useMemo } from 'preact/hooks';
import { plural } from '../../view/format.ts';
import { useViewEachSecond } from '../store.ts';
import { type MapScene, sceneOf } from './map-scene.ts';
import './map.css';

export function SwarmMap({ zone }: { readonly zone: string | null }) {
  // Once a second is enough to show movement.
  const view = useViewEachSecond();
  const shown = useMemo(() => new Map<string | null, MapScene['corners']>(), []);
  const scene = view === null ? null : sceneOf(view, zone, shown.get(zone));
  if (scene === null) return null;
  shown.set(zone, scene.corners);
  const { height, pads, robots, lanes, ways, scale, elsewhere } = scene;
  return (
    <section aria-labelledby="map-title">
      <h2 id="map-title">Map</h2>
      <svg class="map" viewBox={`0 0 100 ${height}`} aria-hidden="true">
        {lanes.map(({ pad, from, to, width }) => (
          <path key={pad} class="map-lane" d={`M${from}L${to}`} stroke-width={width} />
        ))}
        {ways.map(({ robot, from, to }) => (
          <line key={robot} class="map-way" x1={from[0]} y1={from[1]} x2={to[0]} y2={to[1]} />
        ))}
        {pads.map(({ id, name, x, y, look }) => (
          <g key={id} class="map-pad" data-look={look}>
            <rect x={x - 2} y={y - 2} width={4} height={4} rx={0.6} />
            <text x={x} y={y + 2} dy="1em">
              {name}
            </text>
          </g>
        ))}
        {robots.map(({ id, name, x, y, look }) => (
          <g
            key={id}
            class="map-robot"
            data-look={look}
            style={{ transform: `translate(${x}px, ${y}px)` }}
          >
            <circle r={1.6} />
            <text y={-2} dy="-0.35em">
              {name}
            </text>
          </g>
        ))}
        <path class="map-scale" d={`M2 ${height - 2}v1h${scale.length}v-1`} />
        <text class="map-metres" x={3 + scale.length} y={height - 1}>
          {scale.metres} m
        </text>
      </svg>
      <ul class="visually-hidden">
        {[...pads, ...robots].map(({ id, text }) => (
          <li key={id}>{text}</li>
        ))}
      </ul>
      {elsewhere > 0 && <p class="muted">{plural(elsewhere, 'robot')} not shown on the map</p>}
    </section>
  );
}
