/**
 * Markers for instantaneous events: a shape, and a colour name from colours.css.
 *
 * The shapes differ, so the markers also work without colour. Each is an SVG path about 12 px wide,
 * centred on (0, 0).
 */

import type { RecordName } from '../../src/runtime/trace.ts';

interface Marker {
  readonly outline: string;
  /** Whether the shape is filled or only outlined. */
  readonly filled: boolean;
  readonly colour: string;
}

export const MARKERS = {
  request: { outline: 'M-4,0 a4,4 0 1 0 8,0 a4,4 0 1 0 -8,0 z', filled: false, colour: 'asking' },
  enter: { outline: 'M-3,-5 L5,0 L-3,5 z', filled: true, colour: 'well' },
  exit: { outline: 'M3,-5 L-5,0 L3,5 z', filled: true, colour: 'quiet' },
  mint: { outline: star(5, 6.5, 2.8), filled: true, colour: 'token' },
  election: { outline: 'M0,-6 L5.5,4 L-5.5,4 z', filled: true, colour: 'election' },
  leader: { outline: 'M0,-6 L5.5,0 L0,6 L-5.5,0 z', filled: false, colour: 'election' },
  suspect: { outline: 'M-4,-4 L4,4 M4,-4 L-4,4', filled: false, colour: 'quiet' },
  refuse: { outline: 'M-4,-4 H4 V4 H-4 z', filled: false, colour: 'wrong' },
  alarm: { outline: 'M-2,-7 H2 L1,2 L2,4 L1,6 H-1 L-2,4 L-1,2 z', filled: true, colour: 'wrong' },
  command: { outline: 'M-5,-5 H5 V2 H0 L-4,6 V2 H-5 z', filled: true, colour: 'accent' },
} as const satisfies Partial<Record<RecordName, Marker>>;

export type MarkerId = keyof typeof MARKERS;

/** The marker for an event name; null if the event has none. */
export function markerOf(event: string): MarkerId | null {
  return Object.hasOwn(MARKERS, event) ? (event as MarkerId) : null;
}

function star(points: number, outer: number, inner: number): string {
  const corners = Array.from({ length: 2 * points }, (_, corner) => {
    const radius = corner % 2 === 0 ? outer : inner;
    const angle = (corner * Math.PI) / points - Math.PI / 2;
    return `${(radius * Math.cos(angle)).toFixed(1)},${(radius * Math.sin(angle)).toFixed(1)}`;
  });
  return `M${corners.join(' L')} z`;
}
