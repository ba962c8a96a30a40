/** A map of the pads and robots with known positions. Renders nothing if there are none. */
import { plural } from '../../view/format.ts';
import type { Store } from '../store.ts';
import { type MapItem, type MapScene, sceneOf } from './map-scene.ts';
import './map.css';

interface Props {
  readonly store: Store;
  readonly zone: string | null;
}

export function SwarmMap({ store, zone }: Props) {
  // Re-render once a second, which is enough to show movement.
  void store.nowMs.value;
  const view = store.view.peek();
  const scene = view === null ? null : sceneOf(view, zone);
  if (scene === null) return null;
  return (
    <section aria-labelledby="map-title">
      <h2 id="map-title">Map</h2>
      <Drawing scene={scene} />
      <ul class="visually-hidden">
        {[...scene.pads, ...scene.robots].map(({ id, text }) => (
          <li key={id}>{text}</li>
        ))}
      </ul>
      {scene.elsewhere > 0 && (
        <p class="muted">{plural(scene.elsewhere, 'robot')} not shown on the map</p>
      )}
    </section>
  );
}

function Drawing({ scene }: { readonly scene: MapScene }) {
  const { height, pads, robots, ways, scale } = scene;
  const onPads = new Set(pads.map(({ x, y }) => `${x} ${y}`));
  return (
    <svg class="map" viewBox={`0 0 100 ${height}`} aria-hidden="true">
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
      {robots.map((robot) => (
        <Robot key={robot.id} robot={robot} isOnPad={onPads.has(`${robot.x} ${robot.y}`)} />
      ))}
      <path class="map-scale" d={`M2 ${height - 2}v1h${scale.length}v-1`} />
      <text class="map-metres" x={3 + scale.length} y={height - 1}>
        {scale.metres} m
      </text>
    </svg>
  );
}

function Robot({ robot, isOnPad }: { readonly robot: MapItem; readonly isOnPad: boolean }) {
  const { name, x, y, look } = robot;
  return (
    <g class="map-robot" data-look={look}>
      <circle cx={x} cy={y} r={1.2} />
      <text x={x} y={y - (isOnPad ? 2 : 1.2)} dy="-0.35em">
        {name}
      </text>
    </g>
  );
}
